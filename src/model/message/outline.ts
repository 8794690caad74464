// What a readable message says, whatever its medium: what is broken and where, what has changed for its receiver, and
// what to click. All texts are plain, and may be of any length. title.ts, outline-text.ts and the mail word it. The
// functions are pure.

import { quoteMeta } from '../../formats/go/text/quote-meta.ts'
import type { Location } from '../../formats/go/time/location.ts'
import { type Alert, type AlertStatus, hasExpired } from '../alert.ts'
import type { DeliveryPath } from '../delivery-path.ts'
import { alertNameLabel, commonTo, LabelSet } from '../labels/label-set.ts'
import { isNoticeAlert } from '../notice.ts'
import { levelOf, type Severity, severityRank } from '../severity.ts'
import { type Instant, minute } from '../time/instant.ts'
import { sentencesOf, textsOf } from './annotation-texts.ts'
import { type Link, linksOf, linkTo, percentEncoded, silenceURL } from './links.ts'
import { type Circumstances, type Occasion, occasionsOf } from './occasion.ts'
import { oneLine } from './shorten.ts'
import { type SpokenTime, spokenDuration, spokenTimes } from './spoken-time.ts'
import { type ListedLabel, type Naming, nameAlerts } from './subject.ts'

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
  readonly kind: DeliveryPath['kind']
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
  /**
   * Returns what the outline does not say about all alerts. An alert that has ended has no texts, because their values
   * are outdated.
   */
  details(): Details
}

export interface Details {
  /** The main text first. */
  readonly texts: readonly string[]
  readonly labels: readonly ListedLabel[]
  /** The most important first. */
  readonly links: readonly Link[]
}

/** Its details are what all alerts share; for texts and links, all firing alerts. */
export interface Outline extends Details, Pick<Naming, 'subject' | 'groupRest'> {
  readonly occasions: readonly Occasion[]
  readonly groupLabels: LabelSet
  /** See `Naming`. Undefined for a digest or a notice. */
  readonly changing: string | undefined
  /** `1 new (critical), 2 still firing`. '' for a notice. */
  readonly counts: string
  /** The highest severity of a firing alert. `info` for a notice. */
  readonly severity: Severity | undefined
  readonly hasOneSeverity: boolean
  /** How many of its texts stand before the alerts. The others are such as `impact: none`. */
  readonly sentenceCount: number
  /** None of them is empty. */
  readonly sections: readonly Section[]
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
  const { kind, externalURL, groupLabels, receiver, now, zone } = source
  const spokenTime = spokenTimes(now, zone)
  const isOfGroup = kind === 'group'
  // The first alert of a digest is its summary.
  const sections = sectionsOf(isOfGroup ? source.alerts : source.alerts.slice(1))
  const alerts = sections.flatMap((section) => section.alerts)
  const firing = sections.filter(fires).flatMap((section) => section.alerts)
  const [first = source.alerts[0]?.alert] = alerts
  const expired = sections.find(({ change }) => change === 'no longer reported')?.alerts[0]
  const naming = nameAlerts(alerts, groupLabels)
  const worst = worstSection(sections)
  const annotations = commonTo(firing.map((alert) => alert.annotations))
  const texts = firing.length > 1 ? textsOf(annotations) : []
  const isOneRule = firing.every(({ labels }) => labels.get(alertNameLabel) === first?.labels.get(alertNameLabel))
  const links =
    firing.length > 0
      ? sharedLinks(firing, { ...source, annotations, isOneRule })
      : linkTo('Source', expired?.generatorURL)
  // The title has the severity of a firing alert, and so has its line.
  const isSaid = (pair: string): boolean => worst !== undefined && pair.startsWith('severity=')
  const withoutSeverity = (labels: readonly ListedLabel[]): readonly ListedLabel[] =>
    labels.map((label) => (isSaid(label.pair) ? { ...label, isRepeated: true } : label))

  function detailsOf(alert: Alert): Details {
    const isShared = (link: Link): boolean => links.some(({ text, url }) => text === link.text && url === link.url)
    const hasSource = links.some(({ text }) => text === 'Source')
    const silence = isOneRule ? [] : linkTo('Silence', silenceURL(externalURL, [alert.labels]))
    const isTocsins = alert.labels.get(alertNameLabel).startsWith('Tocsin')
    return {
      texts: textsOf(alert.annotations)
        .filter((text) => !texts.includes(text))
        .map((text) => (isTocsins ? withSpokenTimes(text, spokenTime) : text)),
      labels: withoutSeverity(naming.ownLabels(alert.labels)),
      links: [
        ...silence,
        ...linksOf(hasSource ? { ...alert, generatorURL: '' } : alert).filter((link) => !isShared(link)),
      ],
    }
  }

  function describe(alert: Alert, change: Change): Entry {
    const author = alert.marks?.acknowledgedBy ?? ''
    const isNotice = fires({ change }) && isNoticeAlert(alert)
    let details = isNotice || !fires({ change }) ? noDetails : undefined
    return {
      name: isNotice ? withSpokenTimes(alert.annotations.get('summary'), spokenTime) : naming.nameOf(alert.labels),
      severity: alert.labels.get('severity'),
      time: isNotice ? '' : timeOf(alert, change, { now, spokenTime }),
      answer: author && `acknowledged by ${author}`,
      details() {
        details ??= detailsOf(alert)
        return details
      },
    }
  }

  const entries = new Map<Alert, Entry>()
  return {
    occasions: occasionsOf({ ...source, first, firing, hasExpired: !!expired }),
    groupLabels,
    subject: naming.subject,
    changing: isOfGroup ? naming.changing : undefined,
    groupRest: naming.groupRest.filter((pair) => !isSaid(pair)),
    counts: sections.map((section) => countOf(section, section === worst)).join(', '),
    severity: kind === 'notice' ? 'info' : worst && levelOf(rankOf(worst)),
    hasOneSeverity: alerts.every(({ labels }) => labels.get('severity') === first?.labels.get('severity')),
    texts,
    sentenceCount: texts.length && sentencesOf(annotations).length,
    sections,
    labels: withoutSeverity(naming.shared),
    links,
    overview: linkTo('All alerts', `${externalURL}/#/alerts?receiver=${percentEncoded(quoteMeta(receiver))}`),
    entryOf: (alert, change) => entries.getOrInsertComputed(alert, () => describe(alert, change)),
    ...(alerts.length === 0 && first && describeNotice(first, spokenTime)),
  }
}

const noDetails: Details = { texts: [], labels: [], links: [] }

function sectionsOf(alerts: readonly MessageAlert[]): readonly Section[] {
  const byChange = Object.groupBy(alerts, ({ alert, status, isNew }): Change => {
    if (status === 'firing') return isNew ? 'new' : 'still firing'
    return hasExpired(alert) ? 'no longer reported' : 'resolved'
  })
  return changes.flatMap((change) => {
    const own = byChange[change]?.map(({ alert }) => alert)
    const byRank = [...Map.groupBy(own ?? [], ({ labels }) => severityRank(labels))].sort(
      ([one], [other]) => one - other,
    )
    return own ? { change, alerts: byRank.flatMap(([, alerts]) => alerts) } : []
  })
}

function rankOf({ alerts: [first] }: Section): number {
  return severityRank(first?.labels ?? LabelSet.empty)
}

/** Returns the section with the most severe firing alert. */
function worstSection(sections: readonly Section[]): Section | undefined {
  return sections.filter(fires).sort((one, other) => rankOf(one) - rankOf(other))[0]
}

/** Returns `2 new`, or with the highest severity `2 new (critical)` or `2 new (1 critical)`. */
function countOf({ change, alerts }: Section, hasSeverity: boolean): string {
  const count = `${alerts.length} ${change}`
  const severity = hasSeverity ? alerts[0]?.labels.get('severity') : ''
  if (!severity) return count
  const { length } = alerts.filter(({ labels }) => labels.get('severity') === severity)
  return `${count} (${length < alerts.length ? `${length} ` : ''}${oneLine(severity, 20)})`
}

function sharedLinks(
  firing: readonly Alert[],
  source: OutlineSource & { readonly annotations: LabelSet; readonly isOneRule: boolean },
): readonly Link[] {
  const { externalURL, acknowledgeURL, annotations, isOneRule } = source
  const sets = firing.flatMap((alert) => (isNoticeAlert(alert) ? [] : alert.labels))
  return [
    ...linkTo('Acknowledge', acknowledgeURL),
    ...(sets.length > 0 ? linkTo(isOneRule ? 'Silence' : 'Silence all', silenceURL(externalURL, sets)) : []),
    ...linksOf({ labels: commonTo(sets), annotations, generatorURL: (isOneRule && firing[0]?.generatorURL) || '' }),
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
    texts: sentencesOf(notice.annotations).slice(1),
    sentenceCount: 1,
    links: linkTo('Open', notice.generatorURL),
  }
}

/** The annotations of notices are also read by programs, so their times are those of RFC 3339. */
function withSpokenTimes(text: string, spokenTime: SpokenTime): string {
  return text.replace(/(?<= )\d{4}-\d\d-\d\dT[\d:.]+(?:Z|[+-]\d\d:\d\d)/g, (time) =>
    Number.isNaN(Date.parse(time)) ? time : spokenTime(Date.parse(time)),
  )
}
