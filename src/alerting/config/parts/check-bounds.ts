// Checks that a bounded part keeps to its own names and files.

import { resolve, sep } from 'node:path'
import type { SnsConfig } from '../../../integrations/sns/schema.ts'
import { second } from '../../../model/time/instant.ts'
import type { DecodeContext } from '../../../platform/schema/decode-context.ts'
import type { Bounds } from './part.ts'
import type { PartFile } from './part-schema.ts'

const maxRoutes = 500
const maxRouteLength = 8000
const maxFallbacks = 5

/** Reports what the bounds do not allow. Does not look at any file. */
export function checkBounds(part: PartFile, { namePrefix, secretsDirectory }: Bounds, context: DecodeContext): void {
  for (const named of [...part.receivers, ...part.timeIntervals]) {
    if (named.name.startsWith(namePrefix)) continue
    context.reportAt(
      named,
      'name',
      `the names in this part must begin with "${namePrefix}"`,
      `Use "${namePrefix}${named.name}".`,
    )
  }
  for (const file of context.files) {
    if (secretsDirectory !== '' && isInside(file.path, secretsDirectory)) continue
    const hint =
      secretsDirectory === ''
        ? 'Write the value inline, or ask for secrets_directory to be set under include in the main file.'
        : `Use a file in ${resolve(secretsDirectory)}.`
    context.diagnostics.report(file, 'this part may not read this file', hint)
  }
  checkRoutes(part, context)
  checkFallbacks(part, context)
  // The type of receivers lacks the keys of the integrations, which come from the registry.
  for (const entry of part.receivers.flatMap(({ snsConfigs }) => snsConfigs as readonly (SnsConfig | undefined)[]))
    if (entry !== undefined) checkAwsIdentity(entry, context)
}

/**
 * Whether a path is below a folder. A `..` after another name is not accepted, because that name may be a symbolic
 * link.
 */
export function isInside(path: string, folder: string): boolean {
  const climbs = path
    .replace(/^(\.\.\/)+/, '')
    .split('/')
    .includes('..')
  return !climbs && resolve(path).startsWith(resolve(folder) + sep)
}

/**
 * Limits what each alert can cost: it may get a group in every route, whose key repeats the matchers and receivers
 * above it.
 */
function checkRoutes(part: PartFile, context: DecodeContext): void {
  const routes = part.routes.map((route) => ({ route, inherited: 0 }))
  for (const { route, inherited } of routes) {
    const length = inherited + [route.receiver, ...route.matchers, ...(route.groupBy ?? []), route.labels].join().length
    if (length > maxRouteLength)
      context.reportAt(
        route,
        undefined,
        `this route and its parents have more than ${maxRouteLength} characters`,
        'Shorten their matchers.',
      )
    else routes.push(...route.routes.map((child) => ({ route: child, inherited: length })))
    if (route.groupInterval !== undefined && route.groupInterval < second)
      context.reportAt(route, 'group_interval', 'this group interval is too short', 'Use 1s or more.')
  }
  if (routes.length > maxRoutes)
    context.reportAt(part, 'routes', `this part has more than ${maxRoutes} routes`, 'Split it into several parts.')
}

/** A group has a key at each fallback of a chain, which repeats the names of all receivers before it. */
function checkFallbacks({ receivers }: PartFile, context: DecodeContext): void {
  const fallbacks = new Map(receivers.map(({ name, fallback }) => [name, fallback]))
  for (const receiver of receivers) {
    const chain = new Set<string>()
    for (let name = receiver.fallback; name !== '' && !chain.has(name); name = fallbacks.get(name) ?? '') {
      if (chain.add(name).size <= maxFallbacks) continue
      context.reportAt(receiver, 'fallback', `this chain has more than ${maxFallbacks} fallbacks`, 'Shorten it.')
      return
    }
  }
}

/**
 * Without keys of its own, an entry uses the server's credentials, which only AWS may see. The region becomes a part of
 * host names.
 */
function checkAwsIdentity(entry: SnsConfig, context: DecodeContext): void {
  const { accessKey, profile, region } = entry.sigv4
  if (profile !== '')
    context.reportAt(entry.sigv4, 'profile', "this part may not use the server's profiles", 'Remove the profile.')
  const isAws = entry.apiUrl === '' && entry.httpConfig === undefined && /^([a-z]+(-[a-z]+)+-\d+)?$/.test(region)
  if (accessKey !== '' || isAws) return
  context.reportAt(
    entry,
    undefined,
    "the server's credentials may be sent only to AWS",
    'Add keys to sigv4. Or specify an AWS region, with no URL or HTTP settings.',
  )
}
