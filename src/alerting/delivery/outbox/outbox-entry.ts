// The entries of the outbox, their format on disk, and the notification that is made of them. The functions are pure.

import type { Alert } from '../../../model/alert.ts'
import { directPath } from '../../../model/delivery-path.ts'
import { type IntegrationRef, integrationName } from '../../../model/integration-name.ts'
import { alertNameLabel, LabelSet } from '../../../model/labels/label-set.ts'
import { retryInterval } from '../../../model/longest-waits.ts'
import { withMarksOfAnnotations } from '../../../model/marks.ts'
import { digestName, type Notice } from '../../../model/notice.ts'
import { type Notification, noRepeats } from '../../../model/notification.ts'
import { hour, type Instant, isInstant, zeroTimestamp } from '../../../model/time/instant.ts'
import { parseTimestamp, timestampOf } from '../../../model/time/timestamp.ts'
import type { RecordFormat } from '../../../platform/records/record-collection.ts'
import { withListedAlerts } from '../digests/digest-summary.ts'

/** Where and when a notice is sent. */
export interface Envelope {
  /** Identifies the notice to its receiver, and in the notification log. */
  readonly groupKey: string
  readonly receiver: string
  readonly dueAt: Instant
  /** Present if the notice is the digest of an integration. */
  readonly digestOf?: IntegrationRef | undefined
}

/**
 * One alert of a notice. A digest has a separate entry, and so a separate record, for each alert and each group that
 * held it. Several instances can therefore add alerts at the same time.
 */
export interface OutboxEntry {
  readonly envelope: Envelope
  /** As in a notification, the `endsAt` of a firing alert is `zeroTimestamp`. */
  readonly alert: Alert
  /**
   * For an alert of a digest: the group whose notification was held. Absent for a notice, and in the entries of earlier
   * versions of Tocsin.
   */
  readonly source?: Source | undefined
  /** See `Notice.topics`. */
  readonly topics?: readonly string[] | undefined
}

interface Source {
  readonly groupKey: string
  /**
   * True if the alert was new to the integration when it was held. False if an earlier message had reported the alert
   * as firing.
   */
  readonly isNew: boolean
}

interface Circumstances {
  readonly now: Instant
  readonly externalURL: string
}

/** Returns the only entry of a notice. */
export function noticeEntry(notice: Notice, circumstances: Circumstances): OutboxEntry {
  const { id, receiver, topics } = notice
  const groupKey = `notice:${LabelSet.fromRecord({ id, receiver })}`
  return { envelope: { groupKey, receiver, dueAt: circumstances.now }, alert: alertOf(notice, circumstances), topics }
}

/**
 * Returns the envelope of a digest. All instances compute the same envelope, so they add their alerts to the same
 * digest.
 */
export function digestEnvelope(digestOf: IntegrationRef, dueAt: Instant): Envelope {
  const { receiver, name, index } = digestOf
  const id = LabelSet.fromRecord({
    digest: timestampOf(dueAt).text,
    integration: integrationName({ name, index }),
    receiver,
  })
  return { groupKey: `notice:${id}`, receiver, dueAt, digestOf }
}

/**
 * Returns the key of one of the notices into which a large digest is split. `number` starts at 1, and the first notice
 * keeps the digest's key.
 */
export function partKey(digestKey: string, number: number): string {
  return number === 1 ? digestKey : `${digestKey}:${number}`
}

/** Returns the notification that sends a notice. */
export function noticeNotification(
  { groupKey, receiver, digestOf }: Envelope,
  alert: Alert,
  { now, flush }: Pick<Notification, 'now' | 'flush'>,
): Notification {
  return {
    groupKey,
    groupLabels: alert.labels.only([alertNameLabel]),
    routeId: '',
    routeLabels: LabelSet.empty,
    receiver,
    repeatInterval: noRepeats,
    notifyResolvedWhenMuted: false,
    muteTimeIntervals: [],
    activeTimeIntervals: [],
    now,
    untilNextFlush: retryInterval,
    flush,
    alerts: [alert],
    path: directPath(groupKey, digestOf ? 'digest' : 'notice'),
    digestOf,
  }
}

/** Returns the notification that sends a digest of these alerts. */
export function digestNotification(
  envelope: Envelope,
  listed: readonly Alert[],
  circumstances: Circumstances & Pick<Notification, 'flush'>,
): Notification {
  const pagePath = `/#/history?receiver=${encodeURIComponent(envelope.receiver)}`
  const now = Math.min(envelope.dueAt, circumstances.now)
  const summary = alertOf(
    { labels: { alertname: digestName }, annotations: {}, path: pagePath },
    { ...circumstances, now },
  )
  return withListedAlerts(noticeNotification(envelope, summary, circumstances), listed)
}

function alertOf(
  { labels, annotations, path = '' }: Omit<Notice, 'id' | 'receiver'>,
  { now, externalURL }: Circumstances,
): Alert {
  return {
    labels: LabelSet.fromRecord(labels),
    annotations: LabelSet.fromRecord(annotations),
    startsAt: timestampOf(now),
    endsAt: zeroTimestamp,
    updatedAt: timestampOf(now),
    generatorURL: externalURL + path,
    timeout: false,
  }
}

/** The names of the fields must not change, because other versions of Tocsin read them. */
interface StoredEntry extends Envelope {
  readonly labels: Readonly<Record<string, string>>
  readonly annotations: Readonly<Record<string, string>>
  readonly startsAt: string
  readonly endsAt: string
  readonly url: string
  readonly origin?: Source | undefined
  readonly topics?: readonly string[] | undefined
}

export const outboxFormat: Required<RecordFormat<OutboxEntry>> = {
  name: 'outbox',
  // Tombstones are kept only briefly, because every alert of every digest leaves a tombstone. If a deleted notice comes
  // back later, the notification log prevents it from being sent twice.
  tombstoneAge: hour,
  encode: ({ envelope, alert, source, topics }): StoredEntry => ({
    ...envelope,
    origin: source,
    topics,
    labels: alert.labels.toJSON(),
    annotations: alert.annotations.toJSON(),
    startsAt: alert.startsAt.text,
    endsAt: alert.endsAt.text,
    url: alert.generatorURL,
  }),
  decode(json) {
    const stored = json as StoredEntry // The fields are checked below.
    const { groupKey, receiver, dueAt, digestOf, labels, annotations, url, origin, topics } = stored
    const texts = [groupKey, receiver, url, ...Object.values(labels), ...Object.values(annotations)]
    const startsAt = parseTimestamp(stored.startsAt)
    const endsAt = parseTimestamp(stored.endsAt)
    if (!startsAt || !endsAt || !isInstant(dueAt) || texts.some((text) => typeof text !== 'string')) return undefined
    return {
      envelope: { groupKey, receiver, dueAt, digestOf: digestOf ?? undefined },
      source: typeof origin?.groupKey === 'string' ? origin : undefined,
      ...(Array.isArray(topics) && { topics }),
      alert: withMarksOfAnnotations({
        labels: LabelSet.fromRecord(labels),
        annotations: LabelSet.fromRecord(annotations),
        startsAt,
        endsAt,
        updatedAt: startsAt,
        generatorURL: url,
        timeout: false,
      }),
    }
  },
}
