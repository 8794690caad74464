// The output of `config routes`: route trees in amtool's format (cli/routing.go). Commands load this file on demand,
// because it needs the whole schema of the configuration.

import { type AlertRules, decodeAlertRules } from '../../../alerting/config/alert-rules.ts'
import { decodeConfig } from '../../../alerting/config/config.ts'
import { readOverlay, withValidParts } from '../../../alerting/config/load-config.ts'
import { type Activity, activityOf } from '../../../alerting/pipeline/time-intervals.ts'
import { matchRoutes, type Route } from '../../../alerting/routing/route.ts'
import { shiftSetsOf } from '../../../alerting/routing/shift-routes.ts'
import { readTimeIntervals } from '../../../api/tocsin/read-time-intervals.ts'
import type { WireRoutes } from '../../../api/tocsin/schema.ts'
import type { WireStatus } from '../../../api/v2/schema.ts'
import { LabelSet } from '../../../model/labels/label-set.ts'
import { formatMatchers, matchAll } from '../../../model/matchers/matcher.ts'
import type { Instant } from '../../../model/time/instant.ts'
import { runSync } from '../../../platform/event-loop/chunked.ts'
import { readConfigText } from '../../../platform/schema/decode-text.ts'
import { connect } from '../client/api-client.ts'
import type { Invocation } from '../command.ts'
import { matcherMode, wireTime } from '../read-arguments.ts'

type Labels = Readonly<Record<string, string>>

/**
 * Returns the rules of --config.file or, without that flag, of the running server.
 * @throws a ConfigError if the configuration is invalid
 */
export async function loadRoutes({
  flags,
  io,
}: Pick<Invocation, 'flags' | 'io'> & {
  readonly flags: Readonly<Record<'config.file' | 'config.overlay', string>>
}): Promise<AlertRules> {
  const file = flags['config.file']
  const { text, ...served } =
    file === '' ? await requestConfig({ flags, io }) : { text: readConfigText(file, '--config.file') }
  const overlay = await readOverlay(flags['config.overlay'])
  const options = { file: file || withoutCredentials(flags['alertmanager.url']), mode: matcherMode(flags) }
  // A server hides its secrets, so its other sections may be invalid.
  const hasOnlyRules = file === '' && overlay === undefined
  const rules = hasOnlyRules ? runSync(decodeAlertRules(text, { ...options, environment: undefined })) : undefined
  if (rules !== undefined) return { ...rules, ...served }
  const main = runSync(decodeConfig(text, { ...options, overlay }))
  // The configuration of a server contains its parts already.
  return file === '' ? { ...main.config, ...served } : await withValidParts(main)
}

function withoutCredentials(url: string): string {
  return url.replace(/\/\/[^/]*@/, '//')
}

async function requestConfig(
  invocation: Pick<Invocation, 'flags' | 'io'>,
): Promise<{ readonly text: string } & Partial<Pick<AlertRules, 'timeIntervals'>>> {
  await using api = await connect(invocation)
  const text = (await api.get<WireStatus>('api/v2/status', { key: 'config' })).config.original
  // The text has recurrences only as comments. Without any, the server may be an Alertmanager, which lacks the other
  // path.
  if (!/^[ -]*# recurrence:$/m.test(text)) return { text }
  return { text, timeIntervals: readTimeIntervals(await api.get<WireRoutes>('api/tocsin/v1/routes', { key: 'route' })) }
}

type Activities = ReadonlyMap<Route, Activity>

/**
 * Returns which of the routes that are shifts are active. Other routes are left out, so that they are printed as amtool
 * prints them.
 */
export function shiftActivities({ route, timeIntervals }: AlertRules, now: Instant): Activities {
  const below = (parent: Route): readonly Route[] => [...shiftSetsOf(parent).flat(), ...parent.routes.flatMap(below)]
  return new Map(below(route).map((each) => [each, activityOf(each, timeIntervals, now)]))
}

/** Returns the receivers of an alert, in the order of their routes. A receiver can occur several times. */
export function receiversOf(root: Route, labels: Labels): readonly string[] {
  return matchRoutes(root, LabelSet.fromRecord(labels)).map(({ receiver }) => receiver)
}

/** Returns what `formatRoutes` prints as an object, with the keys of the configuration file. */
export function routeJson(route: Route, activities: Activities): object {
  const { receiver, matchers, routes } = route
  const { isActive, until } = activities.get(route) ?? {}
  return {
    receiver,
    matchers: matchers.map(String),
    continue: route.continue,
    active: isActive,
    until: until && wireTime(until),
    routes: routes.map((child) => routeJson(child, activities)),
  }
}

interface Tree {
  readonly text: string
  readonly children: readonly Tree[]
}

/** Formats the whole tree. `localTimes` converts a time of the API for the reader. */
export function formatRoutes(root: Route, activities: Activities, localTimes: (text: string) => string): string {
  const notesOf = (route: Route): readonly string[] => {
    const { isActive, until } = activities.get(route) ?? {}
    const end = until === undefined ? 'for more than a week' : `until ${localTimes(wireTime(until))}`
    return isActive === undefined ? [] : [`${isActive ? 'active' : 'muted'} ${end}`]
  }
  return `Routing tree:\n${formatTree(treeOf(root, notesOf))}\n`
}

/** Formats the routes that match the labels. Only the last route of each branch is printed with its receiver. */
export function formatMatchingRoutes(root: Route, labels: Labels): string {
  return `Matching routes:\n${formatTree(matchingTree(root, LabelSet.fromRecord(labels)))}\n\n`
}

function treeOf(route: Route, notesOf: (route: Route) => readonly string[]): Tree {
  const continues = route.continue ? ['continue: true'] : []
  return {
    text: [describeMatchers(route), ...continues, `receiver: ${route.receiver}`, ...notesOf(route)].join('  '),
    children: route.routes.map((child) => treeOf(child, notesOf)),
  }
}

function matchingTree(route: Route, labels: LabelSet): Tree {
  const children: Tree[] = []
  for (const child of route.routes) {
    if (!matchAll(child.matchers, labels)) continue
    children.push(matchingTree(child, labels))
    if (!child.continue) break
  }
  const matchers = describeMatchers(route)
  return { text: children.length > 0 ? matchers : `${matchers}  receiver: ${route.receiver}`, children }
}

function describeMatchers({ matchers }: Route): string {
  return matchers.length === 0 ? 'default-route' : formatMatchers(matchers)
}

function formatTree(root: Tree): string {
  return `.\n${branchLines([root]).join('\n')}\n`
}

function branchLines(branches: readonly Tree[]): readonly string[] {
  return branches.flatMap(({ text, children }, i) => {
    const isLast = i === branches.length - 1
    const below = branchLines(children).map((line) => (isLast ? '    ' : '│   ') + line)
    return [`${isLast ? '└' : '├'}── ${text}`, ...below]
  })
}
