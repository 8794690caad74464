// Checks that names are unique, and that routes refer only to names that exist. Follows Config.UnmarshalYAML in
// Alertmanager's config/config.go.

import { nearestName } from '../../model/nearest-name.ts'
import type { DecodeContext } from '../../platform/schema/decode-context.ts'
import type { RouteConfig } from '../routing/route-schema.ts'
import { checkRotas } from './check-rotas.ts'
import { receiverReferences } from './receiver-references.ts'
import type { ConfigFile } from './schema/config-schema.ts'
import { canNotify } from './schema/receiver-schema.ts'

interface KnownNames {
  readonly receivers: ReadonlySet<string>
  readonly intervals: ReadonlySet<string>
}

/** Reports unknown and duplicate names, and keys that the root route must not have. */
export function checkReferences(file: ConfigFile, context: DecodeContext): void {
  const known: KnownNames = {
    receivers: uniqueNames(file.receivers, 'receiver', context),
    intervals: uniqueNames([...file.muteTimeIntervals, ...file.timeIntervals], 'time interval', context),
  }
  uniqueNames(file.heartbeats, 'heartbeat', context)
  if (file.route === undefined) {
    context.reportAt(file, undefined, 'there is no route', 'Add a route with a receiver.')
    return
  }
  const isMapping = context.rangeOf(file.route) !== undefined
  if (isMapping) checkRoot(file.route, context)
  // If the file has no receivers but a faulty key, this key is probably `receivers`, misspelled. Errors about unknown
  // receivers would only distract from it.
  if (known.receivers.size === 0 && context.faultyKeysOf(file).size > 0) return
  checkReceiverNames(file, known, context)
  checkRotas(file.receivers, context, (name) => suggestion(name, known.receivers, 'receivers'))
  checkFallbackCycles(file, context)
  checkRoute(file.route, known, context)
  const silent = file.receivers.filter((each) => !canNotify(each) && context.faultyKeysOf(each).size === 0)
  checkEscalations(file.route, { inherited: '', silent: new Set(silent.map(({ name }) => name)) }, context)
}

/** @param names the receiver that the route inherits, and the receivers without integrations */
function checkEscalations(
  route: RouteConfig,
  { inherited, silent }: { readonly inherited: string; readonly silent: ReadonlySet<string> },
  context: DecodeContext,
): void {
  const receiver = route.receiver || inherited
  const steps = route.escalate ?? []
  for (const step of steps.filter((each) => silent.has(each.receiver)))
    context.reportAt(
      step,
      'receiver',
      `the receiver "${step.receiver}" has no integrations, so this step would notify no one`,
      'Add an integration to it, or remove the step.',
    )
  if (steps.length > 0 && silent.has(receiver) && route.routes.length === 0)
    context.reportAt(
      route,
      'escalate',
      `the receiver "${receiver}" has no integrations, so there is no notification to escalate`,
      'Add an integration to it. To only delay a notification, use group_wait.',
    )
  for (const child of route.routes) checkEscalations(child, { inherited: receiver, silent }, context)
}

function checkReceiverNames(file: ConfigFile, { receivers }: KnownNames, context: DecodeContext): void {
  const fallbacks = file.receivers.map((owner) => ({ name: owner.fallback, owner, key: 'fallback' }))
  for (const { name, owner, key } of [...receiverReferences(file), ...fallbacks]) {
    if (name === '' || receivers.has(name)) continue
    const note = file.include.length > 0 ? ' Only receivers in the main file are visible in other files.' : ''
    context.reportAt(owner, key, `there is no receiver "${name}"`, suggestion(name, receivers, 'receivers') + note)
  }
}

/** Reports each cycle once, at the fallback that closes it. */
function checkFallbackCycles({ receivers }: ConfigFile, context: DecodeContext): void {
  const unvisited = new Map(
    receivers.filter(({ fallback }) => fallback !== '').map((receiver) => [receiver.name, receiver]),
  )
  for (const first of unvisited.keys()) {
    const path: string[] = []
    for (let receiver = unvisited.get(first); receiver !== undefined; receiver = unvisited.get(receiver.fallback)) {
      unvisited.delete(receiver.name)
      path.push(receiver.name)
      const start = path.indexOf(receiver.fallback)
      if (start < 0) continue
      const cycle = [...path.slice(start), receiver.fallback].join(' → ')
      context.reportAt(receiver, 'fallback', `the fallbacks form a cycle: ${cycle}`, 'Remove one of these fallbacks.')
    }
  }
}

function uniqueNames(
  items: readonly { readonly name: string }[],
  what: string,
  context: DecodeContext,
): ReadonlySet<string> {
  const names = new Set<string>()
  for (const item of items) {
    if (names.has(item.name))
      context.reportAt(item, 'name', `there are two ${what}s named "${item.name}"`, 'Rename one of the two.')
    names.add(item.name)
  }
  return names
}

function checkRoot(root: RouteConfig, context: DecodeContext): void {
  if (root.receiver === '')
    context.reportAt(
      root,
      'receiver',
      'the root route needs a receiver',
      'Add receiver. It is notified of alerts that match no other route.',
    )
  const refuse = (key: string, hint: string, reason = ''): void =>
    context.diagnostics.report(context.positionOfKey(root, key), `the root route cannot have ${key}${reason}`, hint)
  const refuseMatchers = (key: string): void => refuse(key, 'Move it to a child route.', ': it matches every alert')
  if (root.written.match.size > 0) refuseMatchers('match')
  if (root.written.matchRe.size > 0) refuseMatchers('match_re')
  if (root.written.matchers.length > 0) refuseMatchers('matchers')
  if (root.muteTimeIntervals.length > 0) refuse('mute_time_intervals', 'Move them to a child route.')
  if (root.activeTimeIntervals.length > 0) refuse('active_time_intervals', 'Move them to a child route.')
  if (root.continue) refuse('continue', 'Remove it.')
}

function checkRoute(route: RouteConfig, known: KnownNames, context: DecodeContext): void {
  for (const key of ['mute_time_intervals', 'active_time_intervals'] as const) {
    const names = key === 'mute_time_intervals' ? route.muteTimeIntervals : route.activeTimeIntervals
    for (const [i, name] of names.entries()) {
      if (known.intervals.has(name)) continue
      context.diagnostics.report(
        context.positionOfItem(route, key, i),
        `there is no time interval "${name}"`,
        suggestion(name, known.intervals, 'time_intervals'),
      )
    }
  }
  for (const child of route.routes) checkRoute(child, known, context)
}

function suggestion(name: string, known: ReadonlySet<string>, section: string): string {
  const names = [...known].filter((other) => other !== '')
  const nearest = nearestName(name, names)
  if (nearest !== undefined) return `Did you mean "${nearest}"?`
  return names.length === 0
    ? `Define it under ${section}.`
    : `Define it under ${section}, or use one of: ${names.slice(0, 10).join(', ')}.`
}
