// Formats a response of GET /api/tocsin/v1/explain as text: a summary, the alert's way through the route tree, and its history.

import type { WireExplainedGroup, WireExplanation, WireRouteTrace } from '../../features/explain/schema.ts'
import type { WireHistoryEntry } from '../../features/history/schema.ts'
import { formatOrigin } from '../../model/config-origin.ts'
import { integrationName } from '../../model/integration-name.ts'
import { LabelSet } from '../../model/labels/label-set.ts'
import { singleLine } from './commands/single-line.ts'

/** How many entries of the history are printed. */
const maxEntries = 15

/** Comments, names and errors come from outside, so no control character of theirs reaches the terminal. */
export function explanationReport(explanation: WireExplanation): string {
  const { at, fingerprint, labels, summary, flapping, config, routes, groups, history } = explanation
  return [
    `${LabelSet.fromRecord(labels)} at ${at}`,
    `fingerprint ${fingerprint}`,
    '',
    summary,
    ...(flapping === undefined ? [] : [`It is flapping: it began to fire ${flapping} times within an hour.`]),
    ...(routes === undefined
      ? []
      : ['', `Routes (${config?.file}, loaded at ${config?.loadedAt}):`, ...routeLines(routes, groups)]),
    ...(history.length === 0 ? [] : ['', 'History, newest first:', ...history.slice(0, maxEntries).map(entryLine)]),
    '',
  ]
    .map((line) =>
      line.replace(/^( *)(.*)$/s, (_, indentation: string, text: string) => indentation + singleLine(text)),
    )
    .join('\n')
}

/** Lists a route and the routes below it, each with its line in the file and the reason why the alert does or does not belong to it. */
function routeLines(
  { matchers, receiver, routeId, result, mismatch, routes, ...origin }: WireRouteTrace,
  groups: readonly WireExplainedGroup[],
  depth = 0,
): readonly string[] {
  const indentation = '  '.repeat(depth + 1)
  const reason = mismatch === undefined ? result : `${result}: ${mismatch}`
  const group = result === 'assigned' ? groups.find((each) => each.routeId === routeId) : undefined
  return [
    `${indentation}${formatOrigin(origin)}: {${matchers.join(', ')}} to ${receiver}: ${reason}`,
    ...(group === undefined ? [] : groupLines(group).map((text) => `${indentation}    ${text}`)),
    ...routes.flatMap((route) => routeLines(route, groups, depth + 1)),
  ]
}

function* groupLinesOf({ labels, nextFlush, suppressions, integrations }: WireExplainedGroup): Generator<string> {
  yield `group ${LabelSet.fromRecord(labels)}${nextFlush === undefined ? '' : `, next flush at ${nextFlush}`}`
  for (const { reason, by, rule, until } of suppressions) {
    const details = [rule && `rule in ${formatOrigin(rule)}`, until && `until ${until}`].filter(
      (text) => text !== undefined,
    )
    yield `${reason} by ${[by.join(', '), ...details].join(', ')}`
  }
  for (const { name, index, reason, lastNotified, nextRepeat, nextAttempt } of integrations) {
    const details = [
      lastNotified && `last notified at ${lastNotified}`,
      nextAttempt && `next attempt at ${nextAttempt}`,
      reason === undefined ? nextRepeat && `next repetition at ${nextRepeat}` : `next flush notifies: ${reason}`,
    ].filter((text) => text !== undefined)
    yield `${integrationName({ name, index })}: ${details.join(', ') || 'nothing to notify of'}`
  }
}

function groupLines(group: WireExplainedGroup): readonly string[] {
  return [...groupLinesOf(group)]
}

function entryLine({ at, until, times = 1, text }: WireHistoryEntry): string {
  return `  ${at}  ${text}${until === undefined ? '' : ` (${times} times until ${until})`}`
}
