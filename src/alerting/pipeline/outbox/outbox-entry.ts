// The entries of the outbox, their format on disk, and the notification that is made of them. The functions are pure.

import { commonTo } from '../../../integrations/rendering/payload.ts'
import { type Alert, compareAlerts, isResolvedAt } from '../../../model/alert.ts'
import type { IntegrationRef } from '../../../model/events/event.ts'
import { integrationName } from '../../../model/integration-name.ts'
import { alertNameLabel, LabelSet } from '../../../model/labels/label-set.ts'
import { digestName, type Notice } from '../../../model/notice.ts'
import type { Notification } from '../../../model/notification.ts'
import { type Duration, hour, type Instant, isInstant, minute, zeroTimestamp } from '../../../model/time/instant.ts'
import { parseTimestamp, timestampOf } from '../../../model/time/timestamp.ts'
import type { RecordFormat } from '../../../platform/records/record-collection.ts'

/** How long the outbox waits before it sends a refused notice again. This is the default of group_interval. */
export const retryInterval: Duration = 5 * minute

/** Where and when a notice is sent. */
export interface Envelope {
  /** Identifies the notice to its receiver, and in the notification log. */
  readonly groupKey: string
  readonly receiver: string
  readonly dueAt: Instant
  /** Present if the notice is the digest of an integration. */
  readonly digestOf?: IntegrationRef | undefined
}

/** One alert of a notice. Each alert of a digest is a record of its own, so that several members can add alerts at the same time. */
export interface OutboxEntry {
  readonly envelope: Envelope
  /** As in a notification, a firing alert has no end. */
  readonly alert: Alert
}

interface Circumstances {
  readonly now: Instant
  readonly externalURL: string
}

/** Returns the only entry of a notice. */
export function noticeEntry(notice: Notice, circumstances: Circumstances): OutboxEntry {
  const { id, receiver } = notice
  const groupKey = `notice:${LabelSet.fromRecord({ id, receiver })}`
  return { envelope: { groupKey, receiver, dueAt: circumstances.now }, alert: alertOf(notice, circumstances) }
}

/** Returns the envelope of a digest. All members compute the same one. */
export function digestEnvelope(digestOf: IntegrationRef, dueAt: Instant): Envelope {
  const { receiver, name, index } = digestOf
  const id = LabelSet.fromRecord({
    digest: timestampOf(dueAt).text,
    integration: integrationName({ name, index }),
    receiver,
  })
  return { groupKey: `notice:${id}`, receiver, dueAt, digestOf }
}

/** Returns the notification that sends the alerts of a notice. */
export function noticeNotification(
  envelope: Envelope,
  queued: readonly Alert[],
  { now, externalURL, flush }: Circumstances & Pick<Notification, 'flush'>,
): Notification {
  const { groupKey, receiver, digestOf } = envelope
  const alerts = [...byName(queued).values()].flatMap((named) => named.sort(compareAlerts))
  if (digestOf !== undefined) alerts.unshift(digestSummary(envelope, queued, { now, externalURL }))
  return {
    groupKey,
    groupLabels: alerts[0]?.labels.only([alertNameLabel]) ?? LabelSet.empty,
    routeId: '',
    routeLabels: LabelSet.empty,
    receiver,
    repeatInterval: Number.MAX_SAFE_INTEGER,
    notifyResolvedWhenMuted: false,
    muteTimeIntervals: [],
    activeTimeIntervals: [],
    now,
    untilNextFlush: retryInterval,
    flush,
    alerts,
    isNotice: true,
    ...(digestOf && { digestOf }),
  }
}

/** Groups alerts by their names, in the order of the names. */
function byName(alerts: readonly Alert[]): ReadonlyMap<string, Alert[]> {
  const groups = Map.groupBy(alerts, ({ labels }) => labels.get(alertNameLabel))
  return new Map([...groups].sort(([one], [other]) => (one < other ? -1 : 1)))
}

/** The summary of a digest lists at most this many alert names. */
const maxNames = 20

/** Returns the first alert of a digest, which says what the others are. */
function digestSummary(
  { receiver, dueAt }: Envelope,
  alerts: readonly Alert[],
  { now, externalURL }: Circumstances,
): Alert {
  const resolved = alerts.filter((alert) => isResolvedAt(alert, now)).length
  const names = [...byName(alerts)]
    .sort(([, one], [, other]) => other.length - one.length)
    .map(([name, { length }]) => `${name} (${length})`)
  const annotations = {
    summary: `Alerts that the rate limit of ${receiver} has held back: ${alerts.length - resolved} firing, ${resolved} resolved`,
    description: names.slice(0, maxNames).join(', ') + (names.length > maxNames ? ', …' : ''),
  }
  const path = `/#/history?receiver=${encodeURIComponent(receiver)}`
  // Templates may choose a channel or a priority by the common labels, so the summary must have them too.
  const common = commonTo(alerts.map(({ labels }) => labels)).toJSON()
  return alertOf({ labels: { ...common, alertname: digestName }, annotations, path }, { now: dueAt, externalURL })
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
}

export const outboxFormat: RecordFormat<OutboxEntry> = {
  name: 'outbox',
  // Each alert of each digest leaves a tombstone. If a member brings a notice back later, the notification log says that it was sent.
  tombstoneAge: hour,
  encode: ({ envelope, alert }): StoredEntry => ({
    ...envelope,
    labels: alert.labels.toJSON(),
    annotations: alert.annotations.toJSON(),
    startsAt: alert.startsAt.text,
    endsAt: alert.endsAt.text,
    url: alert.generatorURL,
  }),
  decode(json) {
    const stored = json as StoredEntry // The fields are checked below.
    const { groupKey, receiver, dueAt, digestOf, labels, annotations, url } = stored
    const texts = [groupKey, receiver, url, ...Object.values(labels), ...Object.values(annotations)]
    const startsAt = parseTimestamp(stored.startsAt)
    const endsAt = parseTimestamp(stored.endsAt)
    if (!startsAt || !endsAt || !isInstant(dueAt) || texts.some((text) => typeof text !== 'string')) return undefined
    return {
      envelope: { groupKey, receiver, dueAt, digestOf: digestOf ?? undefined },
      alert: {
        labels: LabelSet.fromRecord(labels),
        annotations: LabelSet.fromRecord(annotations),
        startsAt,
        endsAt,
        updatedAt: startsAt,
        generatorURL: url,
        timeout: false,
      },
    }
  },
}
