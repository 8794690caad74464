// The data of a notification, which templates can access and webhooks send. It corresponds to Data in Alertmanager's
// template/template.go, and to Message in notify/webhook/webhook.go.

import { goJsonLabels, goJsonString } from '../../formats/go/json.ts'
import { quoteMeta } from '../../formats/go/text/quote-meta.ts'
import { type AlertStatus, isResolvedAt } from '../../model/alert.ts'
import type { DeliveryPath } from '../../model/delivery-path.ts'
import { commonTo, type LabelSet } from '../../model/labels/label-set.ts'
import { markups } from '../../model/message/markup.ts'
import { type MessageAlert, type Outline, outlineOf } from '../../model/message/outline.ts'
import { writeText } from '../../model/message/outline-text.ts'
import { spokenTimes } from '../../model/message/spoken-time.ts'
import { titleOf } from '../../model/message/title.ts'
import type { Delivery, NotificationReason } from '../../model/notification.ts'
import { type DataExtensions, markupOf, readableMood } from '../../platform/template/data-extensions.ts'
import { changesFirst } from './alert-priority.ts'

export interface Payload extends DataExtensions {
  /** The receiver's name, with the special characters of regular expressions escaped. */
  readonly receiver: string
  /** `firing` if at least one alert of the group is firing, otherwise `resolved`. */
  readonly status: AlertStatus
  readonly reason: NotificationReason
  readonly groupLabels: LabelSet
  readonly commonLabels: LabelSet
  readonly commonAnnotations: LabelSet
  readonly routeLabels: LabelSet
  readonly groupKey: string
  /** The number of alerts that a limit has taken out of `alerts`. */
  readonly truncatedAlerts: number
  /** Whether the first alert is the summary of a digest, or a notice. */
  readonly hasSummary: boolean
  /** Only webhooks have it: see idempotencyKey. */
  readonly idempotencyKey?: string
  /**
   * Only webhooks have it: returns a key that is the same from the first notification of a group until it has resolved.
   */
  readonly threadKey?: () => string
  /** See `RequestInput.reportFitting`. */
  readonly reportFitting?: ((fingerprints: readonly string[]) => void) | undefined
  /** See `RequestInput.reportMistake`. */
  readonly reportMistake?: ((error: string) => void) | undefined
}

/**
 * Builds the data of a notification.
 * @param maxAlerts the maximum number of alerts to include. 0 means no limit. As in Alertmanager, the common labels
 * and annotations are those of the included alerts.
 */
export function payloadOf(
  {
    delivery,
    externalURL,
    reportFitting,
    reportMistake,
  }: { readonly delivery: Omit<Delivery, 'logKey'> } & Pick<Payload, 'externalURL' | 'reportFitting' | 'reportMistake'>,
  maxAlerts = 0,
): Payload {
  const { notification } = delivery
  const { reason, acknowledgeURL, acknowledgedNote, style } = delivery
  const { all, alerts, kind } = selectAlerts(delivery, maxAlerts)
  const acknowledgedUntil =
    delivery.acknowledgedUntil === undefined
      ? undefined
      : spokenTimes(notification.now, style?.zone)(delivery.acknowledgedUntil)
  let outline: Outline | undefined
  return {
    receiver: quoteMeta(notification.receiver),
    status: all.some(({ status }) => status === 'firing') ? 'firing' : 'resolved',
    alerts,
    reason,
    groupLabels: notification.groupLabels,
    commonLabels: commonTo(alerts.map(({ alert }) => alert.labels)),
    commonAnnotations: commonTo(alerts.map(({ alert }) => alert.annotations)),
    routeLabels: notification.routeLabels,
    externalURL,
    reportFitting,
    reportMistake,
    acknowledgeURL,
    acknowledgedBy: delivery.acknowledgedBy,
    acknowledgedNote,
    acknowledgedUntil,
    groupKey: notification.groupKey,
    truncatedAlerts: all.length - alerts.length,
    hasSummary: kind !== 'group',
    isReadable: style?.isReadable,
    isShort: style?.isShort,
    outline() {
      outline ??= outlineOf({
        ...notification,
        alerts: all,
        kind,
        reason,
        externalURL,
        acknowledgeURL,
        acknowledgedNote,
        acknowledgedUntil,
        zone: style?.zone,
      })
      return outline
    },
  }
}

/** Returns all alerts of a delivery, and as `alerts` those that `max_alerts` keeps. */
export function selectAlerts(
  { notification, alerts, added, reason }: Omit<Delivery, 'logKey'>,
  maxAlerts: number,
): Readonly<Record<'all' | 'alerts', readonly MessageAlert[]>> & Pick<DeliveryPath, 'kind'> {
  const all = alerts.map((alert): MessageAlert => {
    if (isResolvedAt(alert, notification.now)) return { status: 'resolved', alert, isNew: false }
    return { status: 'firing', alert, isNew: added?.has(alert.labels.fingerprint) ?? reason === 'first notification' }
  })
  // The labels of a route are rendered for a notification that has no path yet.
  const kind = notification.path?.kind ?? 'group'
  const fits = maxAlerts === 0 || all.length <= maxAlerts
  return { all, alerts: fits ? all : changesFirst(all, kind !== 'group').slice(0, maxAlerts), kind }
}

/**
 * Serializes the body of a webhook exactly as Go's JSON encoder does, including the final newline.
 * @param format.version 4 for webhooks, 1 for incident.io
 * @param format.more further members as JSON, each with a comma in front
 */
export function payloadJson(payload: Payload, format?: PayloadFormat): string {
  const serialize = labelSerializer()
  const alerts = payload.alerts.map((each) => alertJson(each, serialize)).join(',')
  return jsonBeforeAlerts(payload) + alerts + jsonAfterAlerts(payload, serialize, format)
}

/**
 * Returns `payloadJson` in UTF-8. It takes twice the time, because it measures the text first. But it needs no memory
 * besides its result, whereas the text about a large group is in memory three times before it is sent.
 */
export function payloadBytes(payload: Payload): Buffer {
  function* parts(): Generator<string> {
    yield jsonBeforeAlerts(payload)
    for (const [index, each] of payload.alerts.entries()) yield (index > 0 ? ',' : '') + alertJson(each, goJsonLabels)
  }
  const end = jsonAfterAlerts(payload, goJsonLabels)
  const bytes = Buffer.allocUnsafeSlow(
    parts().reduce((sum, part) => sum + Buffer.byteLength(part), Buffer.byteLength(end)),
  )
  bytes.write(
    end,
    parts().reduce((at, part) => at + bytes.write(part, at), 0),
  )
  return bytes
}

interface PayloadFormat {
  readonly version: '4' | '1'
  readonly more: string
}

function jsonBeforeAlerts({ receiver, status }: Payload): string {
  return `{"receiver":${goJsonString(receiver)},"status":"${status}","alerts":[`
}

function jsonAfterAlerts(
  payload: Payload,
  serialize: (labels: LabelSet) => string,
  { version, more }: PayloadFormat = { version: '4', more: '' },
): string {
  const link = payload.acknowledgeURL ? `,"acknowledgeURL":${goJsonString(payload.acknowledgeURL)}` : ''
  return `],"notification_reason":${goJsonString(payload.reason)},"groupLabels":${goJsonLabels(
    payload.groupLabels,
  )},"commonLabels":${serialize(payload.commonLabels)},"commonAnnotations":${serialize(
    payload.commonAnnotations,
  )},"routeLabels":${goJsonLabels(payload.routeLabels)},"externalURL":${goJsonString(
    payload.externalURL,
  )},"version":"${version}","groupKey":${goJsonString(payload.groupKey)},"truncatedAlerts":${payload.truncatedAlerts}${link}${readableMembers(payload)}${more}}\n`
}

/** The JSON has all alerts anyway, and chats that take it for a message refuse much longer texts. */
const roomInJson = 4000

function readableMembers({ isReadable, isShort, outline, room = roomInJson }: Payload): string {
  if (!isReadable) return ''
  const { text } = writeText(outline(), markupOf({ markup: markups.inert, isShort }), Math.min(room, roomInJson))
  return `,"title":${goJsonString(markups.inert.escape(titleOf(outline())))},"text":${goJsonString(text)}`
}

function alertJson({ status, alert }: MessageAlert, serialize: (labels: LabelSet) => string): string {
  return `{"status":"${status}","labels":${serialize(alert.labels)},"annotations":${serialize(alert.annotations)},"startsAt":"${
    alert.startsAt.text
  }","endsAt":"${alert.endsAt.text}","generatorURL":${goJsonString(alert.generatorURL)},"fingerprint":"${
    alert.labels.fingerprint
  }"}`
}

/**
 * Creates a function that serializes each label set only once. This saves time if a group has only one alert, because
 * the labels and annotations of this alert are also the common labels and annotations of the notification.
 */
function labelSerializer(): (labels: LabelSet) => string {
  const texts = new Map<LabelSet, string>()
  return (labels) => texts.getOrInsertComputed(labels, () => goJsonLabels(labels))
}

/** Returns what the colour of a message stands for. */
export function moodOf(payload: Payload): AlertStatus | 'warning' | 'info' {
  return readableMood(payload) ?? payload.status
}
