// Converts a delivery into values that structuredClone can copy, and back. Label sets become lists, because
// structuredClone drops the private members of classes.

import { Location } from '../../formats/go/time/location.ts'
import type { Alert } from '../../model/alert.ts'
import { LabelSet } from '../../model/labels/label-set.ts'
import { LabelSetParser } from '../../model/labels/label-set-parser.ts'
import { StringInterner } from '../../model/labels/string-interner.ts'
import type { MessageStyle } from '../../model/message/message-style.ts'
import type { Delivery, Notification } from '../../model/notification.ts'

export interface LabelLists {
  readonly names: readonly string[]
  readonly values: readonly string[]
}

export type CloneableAlert = Omit<Alert, 'labels' | 'annotations'> & {
  readonly labels: LabelLists
  readonly annotations: LabelLists
}

/** A delivery without its alerts, which are converted separately because there may be many. */
export type CloneableDelivery = Omit<Delivery, 'notification' | 'alerts' | 'style'> & {
  readonly style: (Omit<MessageStyle, 'zone'> & { readonly zone: string | undefined }) | undefined
  readonly notification: Omit<Notification, 'alerts' | 'groupLabels' | 'routeLabels'> & {
    readonly groupLabels: LabelLists
    readonly routeLabels: LabelLists
  }
}

export function toCloneableAlert(alert: Alert): CloneableAlert {
  return { ...alert, labels: toLists(alert.labels), annotations: toLists(alert.annotations) }
}

/**
 * Returns a function that converts the alerts of one message back. Cloning has copied each text for each alert, so the
 * function makes the alerts share equal texts again.
 */
export function alertConverter(): (alert: CloneableAlert) => Alert {
  const parser = new LabelSetParser()
  const urls = new StringInterner()
  const labelsOf = ({ names, values }: LabelLists): LabelSet =>
    parser.intern(LabelSet.fromSorted(parser.internNames(names), values))
  return (alert) => ({
    ...alert,
    labels: labelsOf(alert.labels),
    annotations: labelsOf(alert.annotations),
    generatorURL: urls.intern(alert.generatorURL),
  })
}

export function toCloneableDelivery({ alerts: _, notification, style, ...delivery }: Delivery): CloneableDelivery {
  const { alerts: __, groupLabels, routeLabels, ...rest } = notification
  return {
    ...delivery,
    style: style && { ...style, zone: style.zone?.name },
    notification: { ...rest, groupLabels: toLists(groupLabels), routeLabels: toLists(routeLabels) },
  }
}

export function fromCloneableDelivery({ style, ...delivery }: CloneableDelivery, alerts: readonly Alert[]): Delivery {
  const { groupLabels, routeLabels, ...rest } = delivery.notification
  return {
    ...delivery,
    style: style && { ...style, zone: style.zone === undefined ? undefined : Location.parse(style.zone) },
    alerts,
    notification: { ...rest, alerts, groupLabels: fromLists(groupLabels), routeLabels: fromLists(routeLabels) },
  }
}

export function toLists({ names, values }: LabelSet): LabelLists {
  return { names, values }
}

export function fromLists({ names, values }: LabelLists): LabelSet {
  return LabelSet.fromSorted(names, values)
}
