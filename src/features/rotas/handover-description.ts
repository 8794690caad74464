// Words what is open in a rota, for the `description` of the notice that a shift has begun. The functions are pure.

import type { Location } from '../../formats/go/time/location.ts'
import { withoutMarkup, withoutMentions } from '../../model/acknowledgement.ts'
import { type NameSummary, nameText } from '../../model/labels/name-summary.ts'
import { oneLine } from '../../model/message/shorten.ts'
import { spokenTimes } from '../../model/message/spoken-time.ts'
import { privateLine } from '../../model/notice.ts'
import type { Override } from '../../model/rota.ts'
import type { Instant } from '../../model/time/instant.ts'
import type { WireHandover } from './schema.ts'

/** Pushover takes 1,024 characters. */
const maxLength = 1000
const maxNames = 10

/**
 * This many silences come before the alerts that no one has acknowledged, because the new member is paged for those.
 */
const firstSilences = 3

/** Notes get the first of these lengths with which all acknowledged names fit. If none does, names are left out. */
const noteLengths = [600, 300, 200]

interface Circumstances {
  readonly now: Instant
  /** That of the reader's other messages. Without one, times are in UTC, and say so. */
  readonly zone: Location | undefined
  readonly link: string
  /** The override that has put the reader on call. */
  readonly override: Override | undefined
}

/** Returns one line for each name and silence, and then the counts, the time and the link. */
export function describeHandover(handover: WireHandover, circumstances: Circumstances): string {
  const { override, now, zone } = circumstances
  const time = (text: string): string => spokenTimes(now, zone)(Date.parse(text))
  const comment =
    override?.comment && privateLine(`${person(override.createdBy)} wrote: ${note(override.comment, 200)}`)
  const { answered = [], open = [] } = Object.groupBy(handover.names, ({ acknowledgedCount }) =>
    acknowledgedCount > 0 ? 'answered' : 'open',
  )
  const { silences } = handover
  const wanted = [...answered, ...silences.slice(0, firstSilences), ...open, ...silences.slice(firstSilences)]
  const compose = (count: number, noteLength: number): string => {
    const listed = new Set(wanted.slice(0, count))
    const said = new Set<string>()
    const names = handover.names.filter((name) => listed.has(name))
    const hiding = silences.filter((silence) => listed.has(silence))
    const lines = [
      ...names.map((name) => nameLine(name, { time, noteLength, said })),
      ...hiding.map((silence) => silenceLine(silence, { time, noteLength, said })),
      comment,
      lastLine(handover, { names: names.length, silences: hiding.length }, circumstances),
    ]
    return lines.filter(Boolean).join('\n')
  }
  const fitting = (noteLength: number): number => {
    let count = Math.min(maxNames, wanted.length)
    while (count > 0 && compose(count, noteLength).length > maxLength) count--
    return count
  }
  const needed = Math.min(maxNames, answered.length + Math.min(firstSilences, silences.length))
  const noteLength = noteLengths.find((length) => fitting(length) >= needed) ?? Math.min(...noteLengths)
  return compose(fitting(noteLength), noteLength)
}

interface LineOptions {
  readonly time: (text: string) => string
  readonly noteLength: number
  /** The notes of earlier lines. One acknowledgement of a storm gives many names the same note. */
  readonly said: Set<string>
}

function nameLine(name: WireHandover['names'][number], options: LineOptions): string {
  const start = `${alerts(name)}, since ${options.time(name.since)}.`
  if (name.acknowledgedCount === 0) return `${start} Not acknowledged.`
  const answers = name.acknowledgements.slice(0, 2).map(({ createdBy, comment, createdAt, endsAt, count }) => {
    const until = endsAt === undefined ? '' : ` until ${options.time(endsAt)}`
    const share = count < name.count ? `${count} of ${name.count} acknowledged` : 'Acknowledged'
    return `${share} by ${person(createdBy)} at ${options.time(createdAt)}${until}${quote(createdBy, comment, options)}`
  })
  const rest = name.acknowledgements.slice(0, 2).reduce((left, { count }) => left - count, name.acknowledgedCount)
  const open = name.count - name.acknowledgedCount
  const others = [rest > 0 && `${rest} more acknowledged.`, open > 0 && `${open} not acknowledged.`]
  return [start, ...answers, ...others.filter(Boolean)].join(' ')
}

function silenceLine(silence: WireHandover['silences'][number], options: LineOptions): string {
  const { names, nameCount, createdBy, comment, endsAt } = silence
  const others = nameCount > 1 ? ` and ${counted(nameCount - 1, 'other name')}` : ''
  const subject = names.slice(0, 1).map(alerts).join() + others
  return `${subject}: silenced until ${options.time(endsAt)} by ${person(createdBy)}${quote(createdBy, comment, options)}`
}

function quote(author: string, comment: string, { said, noteLength }: LineOptions): string {
  if (comment.trim() === '') return '.'
  const key = `${author}\n${comment}`
  if (said.has(key)) return ', with the same note.'
  said.add(key)
  // After a time, a colon would look like an emoji to Slack.
  return `, noting “${note(comment, noteLength)}”.`
}

function lastLine(
  { rota, alertCount, suppressedCount, nameCount, silenceCount }: WireHandover,
  listed: Readonly<Record<'names' | 'silences', number>>,
  { now, zone, link }: Circumstances,
): string {
  const unlisted = [
    nameCount > listed.names && counted(nameCount - listed.names, 'name'),
    silenceCount > listed.silences && counted(silenceCount - listed.silences, 'ending silence'),
  ].filter(Boolean)
  return [
    `${counted(alertCount, 'alert')} firing for ${person(rota)}`,
    suppressedCount > 0 ? `, and ${suppressedCount} silenced or inhibited` : '',
    `, as of ${spokenTimes(now, zone)(now)}${zone ? ` (${zone.name})` : ''}.`,
    unlisted.length > 0 ? ` Not listed: ${unlisted.join(' and ')}.` : '',
    ` ${link}`,
  ].join('')
}

function counted(count: number, noun: string): string {
  return `${count} ${noun}${count === 1 ? '' : 's'}`
}

// A receiver's own template may print the description unescaped, so no text in it may mention a whole chat.

function alerts(summary: NameSummary): string {
  return note(nameText(summary), 100)
}

function person(name: string): string {
  return withoutMarkup(oneLine(name, 40))
}

function note(text: string, max: number): string {
  return withoutMentions(oneLine(text, max))
}
