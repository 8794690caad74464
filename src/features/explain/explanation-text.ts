// Says in English what became of an alert. The page has the same texts in the user's language.

import { formatOrigin } from '../../model/config-origin.ts'
import type { PartStatus } from '../../model/events/event.ts'
import { targetLabel } from '../../model/integration-name.ts'
import { LabelSet } from '../../model/labels/label-set.ts'
import { matchAll } from '../../model/matchers/matcher.ts'
import { parseMatcher } from '../../model/matchers/matcher-parser.ts'
import { otherInstance } from '../history/history-text.ts'
import type { AlertFacts, Outcome } from './outcome.ts'
import type { WireGap, WireSuppression } from './schema.ts'

/** How many refused parts of the configuration an explanation names. */
const maxParts = 5

/** The cells of a row, apart from its time. Those that have nothing to say are empty. */
export interface OutcomeCells {
  readonly target: string
  readonly state: string
  /** Phrases without full stops. */
  readonly details: readonly string[]
  readonly next: string
}

/** Returns the sentences about the alert as a whole. An alert that simply fires needs none. */
export function alertSentences({ state, endedAt, assumes, gaps = [] }: AlertFacts): readonly string[] {
  const states = {
    firing: [],
    ended: [endedAt === undefined ? 'The alert has ended.' : `The alert ended at ${endedAt}.`],
    absent: [assumes === undefined ? 'The history has no such alert at that time.' : 'There is no such alert.'],
    'not running': [],
    unknown: ['The state of the alert at that time is not known, because the history is incomplete.'],
  }
  const premises = { 'keeps firing': 'If it keeps firing, and nothing else changes:', fires: 'If it fired:' }
  return [...states[state], ...gaps.map(gapSentence), ...(assumes === undefined ? [] : [premises[assumes]])]
}

function gapSentence({ cause, from, to }: WireGap): string {
  if (cause === 'stopped') return `The server was not running from ${from} to ${to}.`
  if (cause === 'dropped') return `The history lacks entries from before ${to}.`
  return from === undefined
    ? `The server ended without a shutdown, and started again at ${to}.`
    : `The server ended without a shutdown, and started again at ${to}. Its history is complete only until ${from}.`
}

/**
 * Returns a row in one line, such as `payments (slack): notified at …. Next: repetition at ….`
 * @param file the path of the configuration file, if it is known
 */
export function outcomeText(outcome: Outcome, file: string | undefined): string {
  const { target, state, details, next } = outcomeCells(outcome, file)
  const isLasting = outcome.state === 'sending' || outcome.state === 'suppressed'
  const time =
    outcome.at === undefined || outcome.state === 'not notified' ? '' : ` ${isLasting ? 'since' : 'at'} ${outcome.at}`
  return `${target}: ${state}${time}${details.length === 0 ? '' : `: ${details.join('; ')}`}.${next && ` Next: ${next}.`}`
}

/** @param file see `outcomeText` */
export function outcomeCells(outcome: Outcome, file: string | undefined): OutcomeCells {
  const { receiver, integration, fallbackFor, escalatedFrom, state, cause, suppression, error, notifiedAt, sender } =
    outcome
  const own = targetLabel(receiver, integration)
  const name = outcome.rota === undefined || fallbackFor !== undefined ? own : `${own} for ${outcome.rota}`
  const target = escalatedFrom === undefined ? name : `${name}, escalation from ${escalatedFrom}`
  const details = [
    suppression && suppressionText(suppression, file),
    // The page has links to the silences instead.
    suppression?.silences?.length === suppression?.by.length && suppression && `silence ${suppression.by.join(', ')}`,
    cause && causes[cause],
    state === 'waiting' && outcome.next === undefined && 'for the next notification of its group',
    error !== undefined && (state === 'failing' || cause === 'failed' ? error : `the last attempt failed: ${error}`),
    notifiedAt !== undefined && (state !== 'notified' || outcome.at === undefined) && `notified at ${notifiedAt}`,
    outcome.isInDigest && 'in a digest',
    sender !== undefined && `sent by ${otherInstance(sender || undefined)}`,
    outcome.isAcknowledged && 'not repeated while its group is acknowledged',
  ]
  return {
    target: fallbackFor === undefined ? target : `${target}, fallback for ${fallbackFor}`,
    state:
      state === 'suppressed' && suppression
        ? suppression.reason === 'inactive'
          ? 'muted'
          : suppression.reason
        : states[state],
    details: details.filter((text) => typeof text === 'string'),
    next: nextText(outcome),
  }
}

const states: Readonly<Record<Outcome['state'], string>> = {
  notified: 'notified',
  'end notified': 'notified as resolved',
  waiting: 'waiting',
  sending: 'no answer',
  failing: 'attempt failed',
  held: 'held for a digest',
  suppressed: 'suppressed',
  'not notified': 'not notified',
  'nothing new': 'nothing new to send',
  'no integrations': 'has no integrations',
  unknown: 'not known',
}

const causes: Readonly<Record<NonNullable<Outcome['cause']>, string>> = {
  'ended too soon': 'the alert ended before the next notification of its group',
  'arrived ended': 'the alert had ended when it arrived',
  failed: 'the alert ended before an attempt succeeded',
  'no send_resolved': 'no resolved notification is sent, because send_resolved is false',
  'left out': 'the message had no room for it, because of max_alerts or a size limit',
  rerouted: 'no route leads there any more',
  'records missing': 'the history is incomplete',
  'failing now': 'it depends on when the receiver answers',
  'rate limit': 'it depends on the rate limit',
}

function nextText({ next }: Outcome): string {
  if (next === undefined) return ''
  const { event, at, member } = next
  if (event === 'turn') return `${otherInstance(member)} notifies, or else this one`
  if (at === undefined)
    return event === 'notification' ? 'notification with the next flush' : `${event} as soon as possible`
  if (event === 'escalation') return `notification at ${at}, unless this alert is acknowledged or suppressed`
  if (event === 'fallback') return `notification at ${at}, unless the failing receiver recovers`
  return `${event === 'end' ? 'resolved notification' : event} at ${at}`
}

/** Names the refused parts of the configuration whose bounds include the alert. Their authors may expect other routes. */
export function refusedPartsSummary(labels: LabelSet, parts: readonly PartStatus[]): readonly string[] {
  const parse = (text: string) => parseMatcher(text, 'fallback')
  return parts
    .filter(({ error, matchers }) => error !== undefined && matchAll(matchers.map(parse), labels))
    .slice(0, maxParts)
    .map(
      ({ name, inForce }) =>
        `The part ${name} was refused, so ${inForce === 'none' ? 'nothing of it' : 'its last good version'} is in force.`,
    )
}

/** Names the silences with their comments, the inhibiting alerts with the rule, or the time intervals with their end. */
function suppressionText(
  { reason, by, rule, until, silences = [], sources = [] }: WireSuppression,
  file: string | undefined,
): string {
  const names = by.join(', ')
  if (reason === 'silenced') return `by ${silences.length === by.length ? silences.map(silenceText).join('; ') : names}`
  if (reason === 'inhibited') {
    const source = sources.map((labels) => LabelSet.fromRecord(labels)).join(', ') || `the alert ${names}`
    return `by ${source}${rule === undefined ? '' : ` through the rule ${ruleText(rule, file)}`}`
  }
  const interval =
    reason === 'muted' ? `by the time interval ${names}` : `outside of the active time intervals ${names}`
  return until === undefined ? interval : `${interval} until ${until}`
}

function silenceText({
  createdBy,
  comment,
  endsAt,
  schedule,
}: NonNullable<WireSuppression['silences']>[number]): string {
  const origin = schedule === undefined ? '' : `, from the schedule ${schedule}`
  return `${createdBy}: ${comment}, until ${endsAt}${origin}`
}

function ruleText({ name, ...origin }: NonNullable<WireSuppression['rule']>, file: string | undefined): string {
  const place =
    file === undefined || origin.part !== undefined ? `in ${formatOrigin(origin)}` : `at ${file}:${origin.line}`
  return name === '' ? place : `${name} ${place}`
}
