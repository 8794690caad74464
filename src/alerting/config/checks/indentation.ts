// Finds dashes and indentation that are valid YAML, but put a key into another object than its author means. All
// findings are hints.

import type { Finding } from '../../../platform/schema/diagnostics.ts'
import type { CheckedConfig } from './config-check.ts'
import { writtenRoutes } from './written-routes.ts'

/**
 * Finds what remains of an inhibition rule that a dash has split in two. A rule that lacks only its source is common,
 * and so is one with `equal` and no target: "nothing else on a node that is down".
 */
export function* checkSplitInhibitRules({ decoded, context }: CheckedConfig): Generator<Finding> {
  for (const [index, { sourceMatchers, targetMatchers, equal }] of decoded.inhibitRules.entries()) {
    const hasSource = sourceMatchers.length > 0
    if (targetMatchers.length > 0 || (hasSource && equal.length > 0)) continue
    const { range } = context.positionOfItem(decoded, 'inhibit_rules', index)
    yield hasSource
      ? {
          range,
          message: 'this rule has neither a target nor equal, so its source inhibits every other alert',
          hint: 'If its target is in another item of the list, remove the dash between them. To inhibit every other alert on purpose, add target_matchers: [alertname=~".*"].',
        }
      : {
          range,
          message: 'this rule has neither a source nor a target, so it inhibits nothing',
          hint: 'If its keys belong to another item of the list, remove the dash between them.',
        }
  }
}

/** The keys of a route that have a single value. A list in the place of a label's value is an error already. */
const singleValueKeys: readonly string[] = [
  'receiver',
  'continue',
  'group_wait',
  'group_interval',
  'repeat_interval',
  'notify_resolved_when_muted',
]

/**
 * Finds a key of a route among the labels of a mapping. Some people do route by such a label, as in
 * `{match: {repeat_interval: 1h}, repeat_interval: 1h}`, but then the route has the key too.
 */
export function* checkRouteKeysAsLabels(checked: CheckedConfig): Generator<Finding> {
  const { decoded, complete, context } = checked
  // For a part, `complete` is the main file, whose receivers it may use.
  const receivers = new Set([...complete.receivers, ...decoded.receivers].map(({ name }) => name))
  for (const { written: route } of writtenRoutes(checked).values()) {
    const { match, matchRe, labels } = route.written
    // The shipped alerting rules, such as TocsinDeadLetters, do have a receiver's name in the label `receiver`.
    const isOwnAlert = (match.get('alertname') ?? matchRe.get('alertname')?.source)?.includes('Tocsin')
    for (const [mapping, entries] of Object.entries({ match, match_re: matchRe, labels })) {
      for (const [name, written = ''] of entries) {
        if (!singleValueKeys.includes(name) || context.hasKey(route, name)) continue
        const value = typeof written === 'string' ? written : written.source
        if (name === 'receiver' ? !receivers.has(value) || isOwnAlert : !/^\w+$/.test(value)) continue
        const at = context.positionOf(route, mapping)
        const effect =
          mapping === 'labels' ? 'it does not apply to the route' : 'the route matches only alerts with that label'
        yield {
          range: context.diagnostics.find(name, at) ?? at.range,
          message: `${name} is inside ${mapping}, where it is the name of a label, so ${effect}`,
          hint: `Move ${name} out of ${mapping}, and indent it like ${mapping} itself.`,
        }
      }
    }
  }
}
