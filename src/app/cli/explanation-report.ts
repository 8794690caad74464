// Formats a response of GET /api/tocsin/v1/explain as text: a row for each receiver, the alert's way through the route
// tree, and its history.

import { alertSentences, plainCells } from '../../features/explain/explanation-text.ts'
import type { WireExplainedGroup, WireExplanation, WireRouteTrace } from '../../features/explain/schema.ts'
import { formatOrigin } from '../../model/config-origin.ts'
import { byImportance } from '../../model/labels/distinguishing-labels.ts'
import { LabelSet } from '../../model/labels/label-set.ts'
import { singleLine } from './commands/single-line.ts'
import { alertTitle, labelChooser, labelTexts } from './output/alert-names.ts'
import { alignColumns } from './output/align-columns.ts'
import { entryLine } from './output/format-history.ts'
import type { Screen } from './output/screen.ts'
import { styled } from './output/terminal.ts'

/** How many entries of the history are printed. */
const maxEntries = 15

/**
 * Comments, names and errors come from outside, so no control character of theirs reaches the terminal.
 * @param withLocalTimes see `localTimes`
 */
export function explanationReport(
  explanation: WireExplanation,
  withLocalTimes: (text: string) => string,
  screen?: Screen,
): string {
  const { at, fingerprint, labels, flapping, config, routes, groups, notes = [] } = explanation
  const printable = (text: string): string => withLocalTimes(singleLine(text))
  const events = explanation.history.filter(({ kind }) => kind !== 'notification unnecessary').slice(0, maxEntries)
  const tree = routes === undefined ? [] : routeLines(routes, groups)
  const sections = [
    screen
      ? [`${alertTitle(labels)}  fingerprint ${fingerprint}`, ...labelLine(labels), `  as of ${printable(at)}`]
      : [`${singleLine(String(LabelSet.fromRecord(labels)))} at ${printable(at)}`, `fingerprint ${fingerprint}`],
    alertSentences(explanation).map(printable),
    outcomeLines(explanation, printable, screen),
    [
      ...notes,
      ...(flapping === undefined ? [] : [`It is flapping: it started firing ${flapping} times within an hour.`]),
    ].map(printable),
    tree.length === 0 ? [] : [printable(`Routes (${config?.file}, loaded at ${config?.loadedAt}):`), ...tree],
    events.length === 0 ? [] : ['History, newest first:', ...events.map((entry) => `  ${printable(entryLine(entry))}`)],
  ]
  // In the route tree, two more spaces would look like a child route.
  const treeLines = new Set(tree)
  const wrap = (line: string): string => screen?.wrap(line, treeLines.has(line) ? 4 : 2) ?? line
  return sections.flatMap((lines) => (lines.length > 0 ? `${lines.map(wrap).join('\n')}\n` : [])).join('\n')
}

/** Has all labels, and begins with those that name the alert. */
function labelLine(labels: WireExplanation['labels']): readonly string[] {
  const others = byImportance(Object.keys(labels)).filter((name) => name !== 'alertname')
  const texts = new Set([...labelChooser([{ labels }])({ labels }), ...labelTexts(labels, others)])
  return texts.size === 0 ? [] : [`  ${[...texts].join(' ')}`]
}

/** The details of a row are in lines of their own, so that a long error does not stretch the table. */
function outcomeLines(
  { outcomes, config, at }: WireExplanation,
  printable: (text: string) => string,
  screen: Screen | undefined,
): readonly string[] {
  if (outcomes.length === 0) return []
  const rows = outcomes.map((outcome) => ({
    ...plainCells(outcome, { at, file: config?.file }),
    when: outcome.at ?? '',
  }))
  const names = ['Receiver', 'State', 'When', 'Next']
  const cells = rows.map(({ target, state, when, next }) => [target, state, when, next].map(printable))
  const table = screen
    ? screen.table(names, cells)
    : alignColumns([names, ...cells].map((row) => row.join('\t')).join('\n')).split('\n')
  if (table === undefined)
    return rows.flatMap(({ target, state, when, details, next }) => [
      styled('bold', printable(target)),
      ...[`${state} ${when}`, ...details, ...(next ? [`next: ${next}`] : [])].map((text) => `  ${printable(text)}`),
    ])
  const [header = '', ...lines] = table
  return [
    header,
    ...rows.flatMap(({ details }, row) => [
      (lines[row] ?? '').trimEnd(),
      ...details.map((text) => `  ${printable(text)}`),
    ]),
  ]
}

/**
 * Lists a route and the routes below it, each with its line in the file and the reason why the alert does or does not
 * belong to it.
 */
function routeLines(
  { matchers, receiver, routeId, result, mismatch, routes, ...origin }: WireRouteTrace,
  groups: readonly WireExplainedGroup[],
  depth = 0,
): readonly string[] {
  const group = result === 'assigned' ? groups.find((each) => each.routeId === routeId) : undefined
  const reason = group
    ? `${result}, group ${LabelSet.fromRecord(group.labels)}`
    : mismatch
      ? `${result}: ${mismatch}`
      : result
  return [
    '  '.repeat(depth + 1) + singleLine(`${formatOrigin(origin)}: {${matchers.join(', ')}} to ${receiver}: ${reason}`),
    ...routes.flatMap((route) => routeLines(route, groups, depth + 1)),
  ]
}
