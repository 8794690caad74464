// Says what became of an alert at a receiver: in English on the server, and in the user's language on the web page.

import { t } from '#translate'
import { formatOrigin } from '../../model/config-origin.ts'
import type { StopReason } from '../../model/events/event.ts'
import { targetLabel } from '../../model/integration-name.ts'
import { LabelSet } from '../../model/labels/label-set.ts'
import { minute } from '../../model/time/instant.ts'
import { instanceText } from '../history/history-text.ts'
import type { Outcome } from './outcome.ts'
import type { WireGap, WireSuppression } from './schema.ts'

/** The cells of a row, apart from its time. Those that have nothing to say are empty. */
export interface OutcomeCells {
  readonly target: string
  readonly state: string
  /** Phrases without full stops. */
  readonly details: readonly string[]
  readonly next: string
}

const states: Readonly<Record<string, string>> = {
  notified: t`notified`,
  'end notified': t`notified as resolved`,
  waiting: t`waiting`,
  sending: t`no answer`,
  failing: t`attempt failed`,
  held: t`held for a digest`,
  suppressed: t`suppressed`,
  'not notified': t`not notified`,
  'nothing new': t`nothing new to send`,
  'no integrations': t`has no integrations`,
  unknown: t`not known`,
  silenced: t`silenced`,
  inhibited: t`inhibited`,
  muted: t`muted`,
  inactive: t`muted`,
} satisfies Record<Outcome['state'] | Exclude<StopReason, 'duplicate'>, string>

const causes: Readonly<Record<NonNullable<Outcome['cause']>, string>> = {
  'ended too soon': t`the alert ended before its group's next notification`,
  'arrived ended': t`the alert had ended when it arrived`,
  failed: t`the alert ended before an attempt succeeded`,
  'no send_resolved': t`no resolved notification is sent, because send_resolved is false`,
  'left out': t`the message had no room for it, because of max_alerts or a size limit`,
  rerouted: t`no route leads there any more`,
  'records missing': t`the history is incomplete`,
  'failing now': t`it depends on when the receiver answers`,
  'rate limit': t`it depends on the rate limit`,
  returned: t`the receiver still sees the alert as firing, from an earlier outage whose resolution was not sent`,
  unconfirmed: t`for the alert to be resent`,
  'not in digest': t`the digest will leave it out, because it is suppressed or answered by then`,
  handover: t`the shift ends before the digest, so the next member gets the alert instead`,
  'planned silence': t`a planned silence begins before this step is due`,
  'off duty': t`the route goes off duty before this step is due`,
}

/**
 * Returns the texts of a row. Times are in ISO format.
 * @param file the path of the configuration file, if it is known
 */
export function outcomeCells(outcome: Outcome, file: string | undefined): OutcomeCells {
  const { receiver, integration, fallbackFor, escalatedFrom, state, cause, suppression, error, notifiedAt, sender } =
    outcome
  const { rota } = outcome
  const own = targetLabel(receiver, integration)
  const name = rota === undefined || fallbackFor !== undefined ? own : t`${own} for ${rota}`
  const target = escalatedFrom === undefined ? name : t`${name}, escalation from ${escalatedFrom}`
  const member = instanceText(sender || undefined)
  const details = [
    suppression && suppressionText(suppression, file),
    cause === 'left out' && state === 'notified'
      ? t`a later message had no room for its resolution`
      : cause && causes[cause],
    state === 'waiting' && outcome.next === undefined && !cause && t`for its group's next notification`,
    error !== undefined && (state === 'failing' || cause === 'failed' ? error : t`the last attempt failed: ${error}`),
    notifiedAt !== undefined && (state !== 'notified' || outcome.at === undefined) && t`notified at ${notifiedAt}`,
    outcome.missing,
    outcome.isInDigest && t`in a digest`,
    sender !== undefined && t`sent by ${member}`,
    outcome.isAcknowledged && t`no reminders while its group is acknowledged`,
  ]
  return {
    target: fallbackFor === undefined ? target : t`${target}, fallback for ${fallbackFor}`,
    state:
      state === 'notified' && outcome.missing !== undefined
        ? t`partly notified`
        : (states[state === 'suppressed' && suppression ? suppression.reason : state] ?? state),
    details: details.filter((text) => typeof text === 'string'),
    next: nextText(outcome),
  }
}

/** Says why the history knows nothing about a time. */
export function gapSentence({ cause, from = '', to }: WireGap): string {
  if (cause === 'stopped') return t`The server was not running from ${from} to ${to}.`
  if (cause === 'dropped') return t`The history is missing entries from before ${to}.`
  return t`The server stopped without a clean shutdown, and started again at ${to}.`
}

/** Like `gapSentence`, for times that are shown without seconds. Both ends of a short gap would look the same. */
export function briefGapSentence(gap: WireGap): string {
  const { cause, from = '', to } = gap
  const isShort = cause === 'stopped' && Date.parse(to) - Date.parse(from) < minute
  return isShort ? t`The server was restarted at ${to}.` : gapSentence(gap)
}

function nextText({ next }: Outcome): string {
  if (next === undefined) return ''
  const { event, at } = next
  const member = instanceText(next.member)
  if (event === 'turn') return t`${member} will send the notification; if it does not, this replica will`
  if (event === 'attempt') return at === undefined ? t`attempt as soon as possible` : t`attempt at ${at}`
  if (event === 'digest') return at === undefined ? t`digest as soon as possible` : t`digest at ${at}`
  if (at === undefined) return t`notification with the next flush`
  if (event === 'escalation') return t`notification at ${at}, unless this alert is acknowledged or suppressed`
  if (event === 'fallback') return t`notification at ${at}, unless the failing receiver recovers`
  if (event === 'end') return t`resolved notification at ${at}`
  return event === 'repetition' ? t`reminder at ${at}` : t`notification at ${at}`
}

function suppressionText(suppression: WireSuppression, file: string | undefined): string {
  const { reason, by, rule, until, silences = [], sources = [] } = suppression
  const names = by.join(', ')
  if (reason === 'silenced') {
    const source = silences.length === by.length ? silences.map(silenceText).join('; ') : names
    return t`by ${source}`
  }
  if (reason === 'inhibited') {
    const source = sources.map((labels) => LabelSet.fromRecord(labels)).join(', ') || t`the alert ${names}`
    if (rule === undefined) return t`by ${source}`
    const name = rule.name === '' ? '' : `${rule.name} `
    const isInFile = file !== undefined && rule.part === undefined
    const place = isInFile ? `${file}:${rule.line}` : formatOrigin(rule)
    const cause = isInFile
      ? t`by ${source} via the rule ${name}at ${place}`
      : t`by ${source} via the rule ${name}in ${place}`
    const absent = suppression.absentLabels?.join(', ')
    return absent === undefined ? cause : t`${cause}, because both alerts lack ${absent}, which counts as equal`
  }
  if (reason !== 'muted' && reason !== 'inactive') return names
  const interval = reason === 'muted' ? t`by the time interval ${names}` : t`outside the active time intervals ${names}`
  return until === undefined ? interval : t`${interval} until ${until}`
}

function silenceText({
  createdBy,
  comment,
  endsAt,
  schedule,
}: NonNullable<WireSuppression['silences']>[number]): string {
  const silence = comment === '' ? t`${createdBy}, until ${endsAt}` : t`${createdBy}: ${comment}, until ${endsAt}`
  return schedule === undefined ? silence : t`${silence}, from the schedule ${schedule}`
}
