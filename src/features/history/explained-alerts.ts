// Remembers for which alerts the history already says why a group has not sent them. Without this, a receiver without
// integrations would get an entry at each flush, and a short-lived alert one for each resend of its resolution.

import { type Alert, isResolvedAt } from '../../model/alert.ts'
import type { EventOf, GroupRef } from '../../model/events/event.ts'
import type { LabelSet } from '../../model/labels/label-set.ts'
import { type Notification, routeReceiverOf } from '../../model/notification.ts'
import { type Duration, minute } from '../../model/time/instant.ts'

/** Prometheus resends a resolved alert each minute. An end that is this old on arrival has been received before. */
const resendDelay: Duration = minute

/** Where an alert needs no further entry. Two routes may have the same key, so the receiver is needed too. */
type Place = Pick<GroupRef, 'groupKey' | 'receiver'>

export class ExplainedAlerts {
  /** By the labels object, which the copies of an alert share. So nothing is kept once the alert is gone. */
  readonly #places = new WeakMap<LabelSet, readonly Place[] | 'everywhere'>()

  /** Call this for each received alert that continues the episode of the previous version, or ends it. */
  continued({ labels }: Alert, previous: Alert): void {
    const known = labels === previous.labels ? undefined : this.#places.get(previous.labels)
    if (known !== undefined) this.#places.set(labels, known)
  }

  /** Call this for each received alert that begins an episode, which may be over already. */
  begun({ alert, now }: EventOf<'alert changed'>): void {
    if (isResolvedAt(alert, now - resendDelay)) this.#places.set(alert.labels, 'everywhere')
    else this.#places.delete(alert.labels)
  }

  /** Notes that alerts need no further entry in a group. */
  add(alerts: readonly Alert[], { groupKey, receiver }: Place): void {
    const place = { groupKey, receiver }
    const only = [place]
    for (const { labels } of alerts) {
      if (this.#has(labels, place)) continue
      const known = this.#places.get(labels)
      this.#places.set(labels, Array.isArray(known) ? [...known, place] : only)
    }
  }

  /** Returns those of a notification's alerts that still need an entry. */
  missing(alerts: readonly Alert[], notification: Notification): readonly Alert[] {
    const group = { groupKey: notification.path.group, receiver: routeReceiverOf(notification) }
    return alerts.filter(({ labels }) => !this.#has(labels, notification) && !this.#has(labels, group))
  }

  #has(labels: LabelSet, { groupKey, receiver }: Place): boolean {
    const known = this.#places.get(labels) ?? []
    return known === 'everywhere' || known.some((each) => each.groupKey === groupKey && each.receiver === receiver)
  }
}
