// The explanation of an alert as plain text, for the command line and the API.

import type { MissedInhibition } from '../../alerting/explain/missed-inhibitions.ts'
import type { PartStatus } from '../../model/events/event.ts'
import type { LabelSet } from '../../model/labels/label-set.ts'
import { matchAll } from '../../model/matchers/matcher.ts'
import { parseMatcher } from '../../model/matchers/matcher-parser.ts'
import type { AlertFacts, Outcome } from './outcome.ts'
import { gapSentence, type OutcomeCells, outcomeCells } from './outcome-text.ts'
import type { WireGap } from './schema.ts'

/** How many refused parts of the configuration an explanation names. */
const maxParts = 5

/** Returns the sentences about the alert as a whole. An alert that simply fires needs none. */
export function alertSentences({ state, endedAt, assumes, gaps = [] }: AlertFacts): readonly string[] {
  const states = {
    firing: [],
    ended: [endedAt === undefined ? 'The alert has ended.' : `The alert ended at ${endedAt}.`],
    absent: [assumes === undefined ? 'The history has no such alert at that time.' : 'There is no such alert.'],
    'not running': [],
    unknown: ["The alert's state at that time is unknown, because the history is incomplete."],
  }
  const premises = { 'keeps firing': 'If it keeps firing, and nothing else changes:', fires: 'If it fired:' }
  return [...states[state], ...gaps.map(gapText), ...(assumes === undefined ? [] : [premises[assumes]])]
}

function gapText(gap: WireGap): string {
  const isCut = gap.cause === 'killed' && gap.from !== undefined
  return `${gapSentence(gap)}${isCut ? ` Its history is complete only until ${gap.from}.` : ''}`
}

/** What the texts of a row need from its explanation. */
export interface RowContext {
  /** The explained time, in ISO format. */
  readonly at: string
  /** The path of the configuration file, if it is known. */
  readonly file: string | undefined
}

/** Returns a row in one line, such as `payments (slack): notified at …. Next: repetition at ….` */
export function outcomeText(outcome: Outcome, context: RowContext): string {
  const { target, state, details, next } = plainCells(outcome, context)
  if (isEarlierStep(outcome, context)) return `${target}: ${[state, ...details].join(', ')}.`
  const isLasting = outcome.state === 'sending' || outcome.state === 'suppressed'
  const time =
    outcome.at === undefined || outcome.state === 'not notified' ? '' : ` ${isLasting ? 'since' : 'at'} ${outcome.at}`
  return `${target}: ${state}${time}${details.length === 0 ? '' : `: ${details.join('; ')}`}.${next && ` Next: ${next}.`}`
}

/** Like `outcomeCells`, for any explained time, and with the ids of the silences, to which the page has links. */
export function plainCells(outcome: Outcome, context: RowContext): OutcomeCells {
  const { by = [], silences } = outcome.suppression ?? {}
  const cells = outcomeCells(outcome, context.file)
  if (isEarlierStep(outcome, context)) {
    const details = ['unless this alert is acknowledged or suppressed']
    return { ...cells, state: `due at ${outcome.next?.at}`, details, next: '' }
  }
  return silences?.length === by.length
    ? { ...cells, details: cells.details.toSpliced(1, 0, `silence ${by.join(', ')}`) }
    : cells
}

/** As of 19:00, a step that is due at 17:00 is neither "waiting" nor "next". */
function isEarlierStep({ next }: Outcome, { at }: RowContext): boolean {
  return next?.event === 'escalation' && next.at !== undefined && Date.parse(next.at) < Date.parse(at)
}

/**
 * Names the refused parts of the configuration whose bounds include the alert. Their authors may expect other routes.
 */
export function refusedPartsSummary(labels: LabelSet, parts: readonly PartStatus[]): readonly string[] {
  const parse = (text: string) => parseMatcher(text, 'fallback')
  return parts
    .filter(({ error, matchers }) => error !== undefined && matchAll(matchers.map(parse), labels))
    .slice(0, maxParts)
    .map(
      ({ name, inForce }) =>
        `The part ${name} was rejected, so ${inForce === 'none' ? 'none of it' : 'its last good version'} is in effect.`,
    )
}

/** Says which labels of `equal` keep a firing source from inhibiting the alert with these labels. */
export function missedInhibitionText(labels: LabelSet, { source, differing }: MissedInhibition): string {
  const valueIn = (set: LabelSet, name: string): string => (set.has(name) ? JSON.stringify(set.get(name)) : 'missing')
  const differences = differing.map(
    (name) => `${name} is ${valueIn(labels, name)} here, and ${valueIn(source, name)} there`,
  )
  const name = source.get('alertname') || 'A source'
  return `${name} is firing, but does not inhibit this alert because of its rule's equal: ${differences.join('; ')}.`
}
