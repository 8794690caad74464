// Gives some alerts other settings. A route that other alerts can reach gets a child for them, so that they keep
// theirs.

import { Document, visit } from 'yaml'
import { indexRoutes, type Route } from '../../../alerting/routing/route.ts'
import { originOf } from '../../../model/config-origin.ts'
import { formatMatchers, type Matcher } from '../../../model/matchers/matcher.ts'
import { hour } from '../../../model/time/instant.ts'
import { secretMark } from '../../../platform/schema/secret.ts'
import { lineEdit } from '../edit-routes.ts'
import type { WireRouteEdit } from '../schema.ts'

export type RouteSetting = Pick<Route, 'repeatInterval'> | Pick<Route, 'groupBy' | 'groupByAll'>

export interface RouteChange {
  readonly matchers: readonly Matcher[]
  readonly settings: ReadonlyMap<Route, RouteSetting>
}

/** Returns the tree with the change. */
export function changeRoutes(root: Route, { matchers, settings }: RouteChange): Route {
  const text = formatMatchers(matchers)
  let index = 0
  const numbered = (route: Route, routes: readonly Route[]): Route => ({
    ...route,
    routes,
    routeIndex: indexRoutes(routes),
    index: index++,
  })
  function change(route: Route): Route {
    const setting = settings.get(route)
    const routes = route.routes.map(change)
    if (setting === undefined || isOnlyFor(route, matchers)) return numbered({ ...route, ...setting }, routes)
    const names = { id: `${route.id}/${text}/${routes.length}`, key: `${route.key}/${text}` }
    return numbered(route, [...routes, numbered({ ...route, ...setting, ...names, matchers, continue: false }, [])])
  }
  return change(root)
}

/**
 * Returns what to write into the configuration for the same change, from the bottom of the file to its top.
 * @param text that of the main file
 */
export function routeEdits({ matchers, settings }: RouteChange, text: string): readonly WireRouteEdit[] {
  const edits = Array.from(settings, ([route, setting]) => {
    const { muteTimeIntervals, activeTimeIntervals, notifyResolvedWhenMuted } = route
    const child = {
      matchers: matchers.map(String),
      ...keysOf(setting),
      // A child inherits neither time intervals nor the default of a shift.
      ...(muteTimeIntervals.length > 0 && { mute_time_intervals: muteTimeIntervals }),
      ...(activeTimeIntervals.length > 0 && { active_time_intervals: activeTimeIntervals }),
      ...(notifyResolvedWhenMuted && { notify_resolved_when_muted: true }),
    }
    const edit = {
      ...originOf(route),
      yaml: toYaml(isOnlyFor(route, matchers) ? keysOf(setting) : { routes: [child] }),
    }
    const paste = route.part === undefined ? lineEdit(text, edit) : undefined
    // A line that also has a secret would replace it by its mask.
    return { ...edit, ...(paste && !paste.lines.includes(secretMark) && { paste }) }
  })
  // Pasted in this order, no edit moves the lines of the next.
  return edits.sort((a, b) => (b.paste?.after ?? 0) - (a.paste?.after ?? 0))
}

/** Returns a line such as `repeat_interval: 24h`. */
export function formatSetting(setting: RouteSetting): string {
  return toYaml(keysOf(setting))
}

function keysOf(setting: RouteSetting): object {
  return 'groupBy' in setting ? { group_by: setting.groupBy } : { repeat_interval: `${setting.repeatInterval / hour}h` }
}

function toYaml(keys: object): string {
  const document = new Document(keys)
  visit(document, {
    Seq(_, list) {
      list.flow = list !== document.get('routes')
    },
  })
  return document.toString({ flowCollectionPadding: false, lineWidth: 0 }).trimEnd()
}

function isOnlyFor({ matchers, routes }: Route, wanted: readonly Matcher[]): boolean {
  return routes.length === 0 && wanted.every((matcher) => matchers.map(String).includes(String(matcher)))
}
