// Words a timeline: in English on the server and in the terminal, and in the user's language on the web page.

import { plural, t } from '#translate'
import { targetLabel } from '../../../model/integration-name.ts'
import { nameText, placeText } from '../../../model/labels/name-summary.ts'
import { markups } from '../../../model/message/markup.ts'
import { type Instant, minute } from '../../../model/time/instant.ts'
import { historyText, reasonText } from '../history-text.ts'
import type { WireAlertNames, WireTimeline, WireTimelineEvent, WireTimelineLine } from './schema.ts'

/** Writes times in the reader's zone. */
export interface TimeFormat {
  readonly date: (at: Instant) => string
  readonly time: (at: Instant) => string
  /** Such as `UTC` or `Europe/Berlin`. */
  readonly zone: string
}

type ShowTime = (time: string) => string

/**
 * Returns the text of a line, without the line's own time.
 * @param format by default, times stay as the API has them. A time on the day of the line is written without its date
 */
export function lineText(
  { at, until, events, eventCount }: Omit<WireTimelineLine, 'text' | 'search'>,
  format?: TimeFormat,
  separator = ' · ',
): string {
  const show: ShowTime = (time) => (format ? timeOn(at, time, format) : time)
  const texts = events.map((event) => {
    const text = eventText(event, show)
    return show(event.at) === show(at) ? text : t`At ${show(event.at)}, ${text}`
  })
  const others = eventCount - events.length
  return [...texts, ...(others > 0 ? [t`${others} more like these, until ${show(until)}.`] : [])].join(separator)
}

/** Returns the sentences that follow the last line. */
export function closingTexts({ from, to, isCut, lines, stillFiring }: WireTimeline, format: TimeFormat): string[] {
  const end = timeOn(lines.at(-1)?.at ?? from, to, format)
  if (isCut)
    return [t`The timeline stops at ${end}, because too much has happened. Choose a shorter period, or a filter.`]
  if (lines.length === 0) return [t`The history has no events for this period.`]
  return stillFiring ? [t`Still firing at ${end}: ${namesText(stillFiring)}.`] : []
}

/**
 * Returns a list for each day, in which each time is a link to the entries of its line.
 * @param page the address of the History tab
 */
export function timelineMarkdown(timeline: WireTimeline, format: TimeFormat, page: string): string {
  const { escape: escaped, link } = markups.commonMark
  const text = (words: string): string => escaped(words.replace(/\s+/g, ' '))
  const days = Map.groupBy(timeline.lines, ({ at }) => format.date(Date.parse(at)))
  const lists = Array.from(days, ([date, lines]) => {
    const items = lines.map((line) => {
      const time = link({ text: format.time(Date.parse(line.at)), url: `${page}?${line.search}` })
      return `- ${time} ${text(lineText(line, format))}`
    })
    return `**${date} (${text(format.zone)})**\n\n${items.join('\n')}`
  })
  return `${[...lists, ...closingTexts(timeline, format).map(text)].join('\n\n')}\n`
}

function timeOn(day: string, time: string, format: TimeFormat): string {
  const at = Date.parse(time)
  return format.date(at) === format.date(Date.parse(day)) ? format.time(at) : `${format.date(at)} ${format.time(at)}`
}

function eventText(event: WireTimelineEvent, show: ShowTime): string {
  const { kind, createdBy = '', receiver = '', comment, endsAt } = event
  const someone = event.author || t`Someone`
  const alerts = namesText(event.alerts)
  const note = comment ? `: ${comment}` : '.'
  switch (kind) {
    case 'alert firing':
    case 'alert resolved':
    case 'alert expired':
      return changeText(event, show)
    case 'notification sent':
      return notifiedText(event, show)
    case 'attempt failed':
      return failedText(event, show)
    case 'alert acknowledged':
      return endsAt === undefined
        ? t`${createdBy} acknowledged ${alerts}${note}`
        : t`${createdBy} acknowledged ${alerts} until ${show(endsAt)}${note}`
    case 'acknowledgement ended':
      return t`${someone} removed the acknowledgement by ${createdBy} of ${alerts}.`
    case 'escalation requested':
      return t`${someone} escalated ${alerts} to ${receiver}${note}`
    case 'server started':
      return event.startsAt === undefined
        ? t`Tocsin started.`
        : t`Tocsin started after a crash or a kill, and has no entries since ${show(event.startsAt)}.`
    case 'server stopped':
      return t`Tocsin was shut down.`
    default:
      return singleText(event, show)
  }
}

function changeText({ kind, at, until, times, alerts }: WireTimelineEvent, show: ShowTime): string {
  const [summary = { alertname: '', count: 1 }] = alerts?.names ?? []
  const name = nameText({ alertname: summary.alertname, count: 1 })
  const place = placeText(summary)
  const began = kind === 'alert firing' && t`${name} began${place}`
  const text = began || (kind === 'alert resolved' ? t`${name} resolved${place}` : t`${name} timed out${place}`)
  if (times > summary.count) return t`${text}, ${times} times in all, last at ${show(until)}.`
  return show(until) === show(at) ? t`${text}.` : t`${text}, the last at ${show(until)}.`
}

function notifiedText(event: WireTimelineEvent, show: ShowTime): string {
  const { receiver = '', rota, fallbackFor, escalatedFrom, reason = '', times, resolutions = 0 } = event
  const member = rota === undefined ? receiver : t`${receiver}, on call for ${rota},`
  const target = fallbackFor === undefined ? member : t`${receiver}, the fallback for ${fallbackFor},`
  const why = ['', 'first notification', 'new alerts added'].includes(reason) ? '' : ` (${reasonText(reason)})`
  const first = namesText(event.firstAlerts) + why
  const text =
    escalatedFrom === undefined
      ? t`${target} was notified of ${first}.`
      : t`${target} was notified of ${first}, escalated from ${escalatedFrom}.`
  if (times === 1) return text
  const alerts = plural(event.alerts?.count ?? 0, { one: '# alert', other: '# alerts' })
  const all = t`${text} In all, ${receiver} got ${times} notifications about ${alerts}`
  const { until, lastFiringAt } = event
  return resolutions === 0 || lastFiringAt === undefined
    ? t`${all}, the last at ${show(until)}.`
    : t`${all}: ${times - resolutions} firing until ${show(lastFiringAt)}, and ${resolutions} resolved.`
}

function failedText(event: WireTimelineEvent, show: ShowTime): string {
  const { receiver = '', integration, times, error = '', until, recoveredAt } = event
  const target = targetLabel(receiver, integration)
  const text =
    times === 1
      ? t`An attempt to notify ${target} failed (${error}).`
      : t`${target} began to fail (${error}). ${times} attempts failed, the last at ${show(until)}.`
  return recoveredAt === undefined
    ? t`${text} It accepted nothing more in this period.`
    : t`${text} It recovered at ${show(recoveredAt)}.`
}

/** Returns the history's own sentence. For a silence, its matchers and its end follow. */
function singleText({ alerts, previous, ...event }: WireTimelineEvent, show: ShowTime): string {
  const times = ({ startsAt, endsAt }: Pick<WireTimelineEvent, 'startsAt' | 'endsAt'>) => ({
    ...(startsAt && { startsAt: show(startsAt) }),
    ...(endsAt && { endsAt: show(endsAt) }),
  })
  const text = historyText({ ...event, ...times(event), previous: { ...previous, ...times(previous ?? {}) } })
  const { kind, at, matchers, startsAt = at, endsAt } = event
  if (matchers === undefined) return text
  const scope = `{${matchers.join(', ')}}`
  if (kind === 'silence expired' || endsAt === undefined) return `${text} (${scope})`
  return Date.parse(startsAt) > Date.parse(at) + minute
    ? t`${text} (${scope} from ${show(startsAt)} until ${show(endsAt)})`
    : t`${text} (${scope} until ${show(endsAt)})`
}

function namesText({ names, nameCount }: WireAlertNames = { count: 0, nameCount: 0, names: [] }): string {
  const listed = names.map(nameText).join('; ')
  const others = nameCount - names.length
  return others > 0 ? t`${listed}; and ${plural(others, { one: '# other name', other: '# other names' })}` : listed
}
