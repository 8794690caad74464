// What a readable message says, whatever its medium: what is broken and where, what has changed for its receiver, and what to click. All texts
// are plain, and may be of any length. outline-text.ts and the mail word it. The functions are pure.

import type { Location } from '../../formats/go/time/location.ts'
import { acknowledgedByAnnotation } from '../acknowledgement.ts'
import { type Alert, type AlertStatus, hasExpired } from '../alert.ts'
import { alertNameLabel, commonTo, type LabelSet } from '../labels/label-set.ts'
import { isNoticeAlert } from '../notice.ts'
import type { Origin } from '../origin.ts'
import { severities, severityFrom } from '../severity.ts'
import { type Instant, minute } from '../time/instant.ts'
import { nameAlerts } from './alert-names.ts'
import { type Link, linksOf, linkTo, percentEncoded, silenceURL } from './links.ts'
import { type Circumstances, type Occasion, occasionsOf } from './occasion.ts'
import { type SpokenTime, spokenDuration, spokenTimes } from './spoken-time.ts'

/** An alert of a message. */
export interface MessageAlert {
  readonly alert: Alert
  readonly status: AlertStatus
  /** Whether it fires, and the receiver does not have it yet. */
  readonly isNew?: boolean
}

/** The notification that an outline is made of. */
export interface OutlineSource extends Pick<Circumstances, 'renotify' | 'acknowledgedNote' | 'acknowledgedUntil'> {
  readonly alerts: readonly MessageAlert[]
  readonly origin: Origin['kind']
  readonly reason: string
  readonly receiver: string
  readonly groupLabels: LabelSet
  readonly externalURL: string
  readonly acknowledgeURL?: string | undefined
  readonly now: Instant
  readonly zone: Location | undefined
}

/** What has become of an alert since the receiver's last message, in the order of the message. */
const changes = ['new', 'still firing', 'resolved', 'no longer reported'] as const
export type Change = (typeof changes)[number]

/** The alerts with one change, the most severe first. */
export interface Section {
  readonly change: Change
  readonly alerts: readonly Alert[]
}

/** What a message can say about one alert. */
export interface Entry {
  /** What distinguishes it from the others, such as `db-7`. */
  readonly name: string
  /** The value of its label, or ''. */
  readonly severity: string
  /** `since 03:12`, `2 h` or `after 25 min`. '' if it is not known. */
  readonly time: string
  /** `acknowledged by day-shift`, or ''. */
  readonly answer: string
  /** '' if it has ended, because its values are outdated then, or if the outline has its text. */
  readonly text: string
  /** What follows its text if there is room. It often has the figures. */
  readonly description: string
  /** Further labels in which it differs from the others. */
  readonly labels: readonly string[]
  /** Those of its links that the outline does not have. */
  readonly links: readonly Link[]
}

export interface Outline {
  readonly occasions: readonly Occasion[]
  /** `DiskFull in eu-1` */
  readonly subject: string
  /** `1 new, 2 still firing`. '' for a notice. */
  readonly counts: string
  /** The texts that all firing alerts share. They stand before the alerts. */
  readonly texts: readonly string[]
  /** None of them is empty. */
  readonly sections: readonly Section[]
  /** The labels that all alerts share, and that the subject lacks. */
  readonly labels: readonly string[]
  /** The most important first. */
  readonly links: readonly Link[]
  /** Leads to the alerts that a message has no room for. */
  readonly overview: readonly Link[]
  /** Entries are made on demand, because a message may have room for ten of thousands. */
  entryOf(alert: Alert, change: Change): Entry
}

/** Whether the alerts of a section fire. */
export function fires({ change }: Pick<Section, 'change'>): boolean {
  return change === 'new' || change === 'still firing'
}

/** Takes time in proportion to the number of labels in all alerts. */
export function outlineOf(source: OutlineSource): Outline {
  const { origin, externalURL, groupLabels, receiver, now, zone } = source
  const spokenTime = spokenTimes(now, zone)
  // The first alert of a digest is its summary.
  const sections = sectionsOf(origin === 'group' || origin === 'step' ? source.alerts : source.alerts.slice(1))
  const alerts = sections.flatMap((section) => section.alerts)
  const firing = sections.filter(fires).flatMap((section) => section.alerts)
  const [first = source.alerts[0]?.alert] = alerts
  const expired = sections.find(({ change }) => change === 'no longer reported')?.alerts[0]
  const occasions = occasionsOf({ ...source, first, firing, hasExpired: !!expired })
  const naming = nameAlerts(
    alerts.map(({ labels }) => labels),
    groupLabels,
  )
  const texts = sharedTexts(firing)
  const isOneRule = firing.every(({ labels }) => labels.get(alertNameLabel) === first?.labels.get(alertNameLabel))
  const links =
    firing.length > 0 ? sharedLinks(firing, { ...source, isOneRule }) : linkTo('Source', expired?.generatorURL)
  const entries = new Map<Alert, Entry>()
  const describe = (alert: Alert, change: Change): Entry => {
    const { name, further } = naming.nameOf(alert.labels)
    const author = alert.annotations.get(acknowledgedByAnnotation)
    const brief = {
      name,
      severity: alert.labels.get('severity'),
      time: timeOf(alert, change, { now, spokenTime }),
      answer: author && `acknowledged by ${author}`,
      text: '',
      description: '',
      labels: [],
      links: [],
    }
    if (!fires({ change })) return brief
    if (isNoticeAlert(alert))
      return { ...brief, name: withSpokenTimes(alert.annotations.get('summary'), spokenTime), time: '' }
    const lacks = (text: Link['text']): boolean => !links.some((link) => link.text === text)
    const silence = isOneRule ? [] : linkTo('Silence', silenceURL(externalURL, [alert.labels]))
    const isTocsins = alert.labels.get(alertNameLabel).startsWith('Tocsin')
    const [text = '', description = ''] = textsOf(alert)
      .filter((each) => !texts.includes(each))
      .map((each) => (isTocsins ? withSpokenTimes(each, spokenTime) : each))
    return {
      ...brief,
      text,
      description,
      labels: further,
      links: [...silence, ...linksOf(alert).filter(({ text }) => lacks(text))],
    }
  }
  return {
    occasions,
    subject: naming.subject,
    counts: countsOf(sections),
    texts,
    sections,
    labels: naming.shared,
    links,
    overview: linkTo('All alerts', `${externalURL}/#/alerts?receiver=${percentEncoded(receiver)}`),
    entryOf(alert, change) {
      const entry = entries.get(alert) ?? describe(alert, change)
      entries.set(alert, entry)
      return entry
    },
    ...(alerts.length === 0 && first && describeNotice(first, spokenTime)),
  }
}

function sectionsOf(alerts: readonly MessageAlert[]): readonly Section[] {
  const byChange = Object.groupBy(alerts, ({ alert, status, isNew }): Change => {
    if (status === 'firing') return isNew ? 'new' : 'still firing'
    return hasExpired(alert) ? 'no longer reported' : 'resolved'
  })
  return changes.flatMap((change) => {
    const own = byChange[change]?.map(({ alert }) => alert)
    const bySeverity = own && Object.groupBy(own, ({ labels }) => severityFrom(labels.get('severity')))
    return bySeverity ? { change, alerts: severities.flatMap((severity) => bySeverity[severity] ?? []) } : []
  })
}

/** A title with a single count has room for the highest severity. */
function countsOf(sections: readonly Section[]): string {
  const counts = sections.map(({ change, alerts }) => `${alerts.length} ${change}`).join(', ')
  const [only, other] = sections
  const all = only && !other && fires(only) ? only.alerts.map(({ labels }) => labels.get('severity')) : []
  const worst = all.filter((severity) => severity === all[0]).length
  return /^[\p{L}\d]{1,12}$/u.test(all[0] ?? '')
    ? `${counts} (${worst < all.length ? `${worst} ` : ''}${all[0]})`
    : counts
}

/** Returns the texts that several firing alerts all have. */
function sharedTexts([first, ...others]: readonly Alert[]): readonly string[] {
  if (first === undefined || others.length === 0) return []
  return textsOf(first).filter((text) => others.every((alert) => textsOf(alert).includes(text)))
}

/** Returns an alert's text, and its description if that is another. Many rules end that with a dump of the labels, which says nothing new. */
function textsOf({ annotations }: Alert): readonly string[] {
  const texts = ['summary', 'description', 'message'].map((name) =>
    annotations
      .get(name)
      .replace(/\bLABELS(?: =|:) map\[.*/, '')
      .trim(),
  )
  return [...new Set(texts)].filter(Boolean).slice(0, 2)
}

function sharedLinks(
  firing: readonly Alert[],
  { externalURL, acknowledgeURL, isOneRule }: OutlineSource & { readonly isOneRule: boolean },
): readonly Link[] {
  const sets = firing.flatMap((alert) => (isNoticeAlert(alert) ? [] : alert.labels))
  return [
    ...linkTo('Acknowledge', acknowledgeURL),
    ...(sets.length > 0 ? linkTo(isOneRule ? 'Silence' : 'Silence all', silenceURL(externalURL, sets)) : []),
    ...linksOf({
      labels: commonTo(sets),
      annotations: commonTo(firing.map(({ annotations }) => annotations)),
      generatorURL: (isOneRule && firing[0]?.generatorURL) || '',
    }),
  ]
}

function timeOf(
  { startsAt, endsAt, updatedAt }: Alert,
  change: Change,
  { now, spokenTime }: { readonly now: Instant; readonly spokenTime: SpokenTime },
): string {
  if (change === 'no longer reported') return `last seen ${spokenTime(updatedAt.at)}`
  // If a client sends an end but no start, the start equals the end, and says nothing.
  if (change === 'resolved') return endsAt.at > startsAt.at ? `after ${spokenDuration(endsAt.at - startsAt.at)}` : ''
  if (startsAt.at > now + minute) return ''
  return change === 'new' ? `since ${spokenTime(startsAt.at)}` : spokenDuration(now - startsAt.at)
}

/** A notice, or the message that closes a digest, is a sentence of Tocsin's, and lists no alerts. */
function describeNotice(notice: Alert, spokenTime: SpokenTime): Partial<Outline> {
  return {
    subject: withSpokenTimes(notice.annotations.get('summary'), spokenTime),
    texts: textsOf(notice).slice(1),
    links: linkTo('Open', notice.generatorURL),
  }
}

/** The annotations of notices are also read by programs, so their times are those of RFC 3339. */
function withSpokenTimes(text: string, spokenTime: SpokenTime): string {
  return text.replace(/(?<= )\d{4}-\d\d-\d\dT[\d:.]+(?:Z|[+-]\d\d:\d\d)/g, (time) =>
    Number.isNaN(Date.parse(time)) ? time : spokenTime(Date.parse(time)),
  )
}
