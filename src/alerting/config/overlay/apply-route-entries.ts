// Adds the keys in `routes` of an overlay to the routes of the main file. Both were decoded with one context, so each
// key keeps its position, and all later checks apply to the result.

import type { DecodeContext } from '../../../platform/schema/decode-context.ts'
import { camelCase } from '../../../platform/schema/fields/object.ts'
import type { RouteConfig } from '../../routing/route-schema.ts'
import type { ConfigFile } from '../schema/config-schema.ts'
import { reportSetTwice, reportUnused } from './overlay-problems.ts'
import { extensions, type OverlayFile } from './overlay-schema.ts'

type RouteEntry = OverlayFile['routes'][number]

/** Returns the file with the keys of the entries. Reports entries that select nothing, and keys that are set twice. */
export function applyRouteEntries(
  file: ConfigFile,
  entries: readonly RouteEntry[],
  context: DecodeContext,
): ConfigFile {
  const result = { ...file, route: file.route && withRouteEntries(file.route, entries, context) }
  context.extendOrigin(result, file, [])
  return result
}

function withRouteEntries(root: RouteConfig, all: readonly RouteEntry[], context: DecodeContext): RouteConfig {
  const unused = new Set(all)
  const visit = (route: RouteConfig): RouteConfig => {
    const entries = all.filter((entry) => selects(entry, route, route === root))
    for (const entry of entries) unused.delete(entry)
    const routes = route.routes.map(visit)
    const added = addedValues(route, entries, context)
    const result = { ...route, ...added.values, routes, written: { ...route.written, ...added.values, routes } }
    context.extendOrigin(result, route, added.keys)
    return result
  }
  const result = all.length === 0 ? root : visit(root)
  for (const entry of unused) {
    const hint = 'A route is selected by its own receiver and matchers, not by those it inherits from its parents.'
    const message = 'this entry selects no route of the main file'
    reportUnused({ range: context.positionOf(entry).range, message, hint }, entry.receiver, context.diagnostics)
  }
  return result
}

function selects({ receiver, matchers }: RouteEntry, route: RouteConfig, isRoot: boolean): boolean {
  if (receiver === '' && matchers.length === 0) return isRoot
  const hasMatchers = matchers.every((wanted) => route.matchers.some((matcher) => `${matcher}` === `${wanted}`))
  return hasMatchers && (receiver === '' || receiver === route.receiver)
}

function addedValues(route: RouteConfig, entries: readonly RouteEntry[], context: DecodeContext) {
  const keys: { readonly key: string; readonly from: object }[] = []
  const values: Record<string, unknown> = {}
  for (const key of Object.keys(extensions.route)) {
    for (const from of entries.filter((entry) => context.hasKey(entry, key))) {
      const other = context.hasKey(route, key) ? route : keys.find((each) => each.key === key)?.from
      if (other === undefined) {
        keys.push({ key, from })
        values[camelCase(key)] = (from as Record<string, unknown>)[camelCase(key)]
        continue
      }
      const positions = { at: context.positionOfKey(from, key), other: context.positionOfKey(other, key) }
      reportSetTwice(key, positions, context.diagnostics)
    }
  }
  return { keys, values }
}
