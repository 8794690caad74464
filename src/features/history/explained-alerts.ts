// Remembers what the history already says about why a group has not sent an alert. Without this, a receiver without
// integrations would get an entry at each flush, and an alert one for each resend of its resolution.

import { type Alert, isResolvedAt } from '../../model/alert.ts'
import type { EventOf, GroupRef } from '../../model/events/event.ts'
import type { LabelSet } from '../../model/labels/label-set.ts'
import { type Notification, routeReceiverOf } from '../../model/notification.ts'
import { type Duration, minute } from '../../model/time/instant.ts'

/** Prometheus resends a resolved alert each minute. An end that is this old on arrival has been received before. */
const resendDelay: Duration = minute

/** What has kept a firing alert from its receiver. After `done`, the alert needs no further entry. */
export type KnownCause = 'suppressed' | 'failed' | 'done'

/** Two routes may have the same key, so the receiver is needed too. */
type Place = Pick<GroupRef, 'groupKey' | 'receiver'>

interface Explanation extends Place {
  readonly cause: KnownCause
}

export class ExplainedAlerts {
  /** By the labels object, which the copies of an alert share. So nothing is kept once the alert is gone. */
  readonly #places = new WeakMap<LabelSet, readonly Explanation[] | 'everywhere'>()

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

  /** Notes the latest cause for alerts in a group. */
  add(alerts: readonly Alert[], { groupKey, receiver }: Place, cause: KnownCause): void {
    const added = { groupKey, receiver, cause }
    const only = [added]
    for (const { labels } of alerts) {
      const before = this.#causeAt(labels, added)
      if (before === cause || before === 'done') continue
      const known = this.#places.get(labels)
      this.#places.set(labels, Array.isArray(known) ? [...known.filter((each) => !isAt(each, added)), added] : only)
    }
  }

  /** Returns what is known about an alert of a notification, there or in its group. */
  causeOf({ labels }: Alert, notification: Notification): KnownCause | undefined {
    const inGroup = this.#causeAt(labels, {
      groupKey: notification.path.group,
      receiver: routeReceiverOf(notification),
    })
    return inGroup === 'done' ? inGroup : (this.#causeAt(labels, notification) ?? inGroup)
  }

  #causeAt(labels: LabelSet, place: Place): KnownCause | undefined {
    const known = this.#places.get(labels)
    return known === 'everywhere' ? 'done' : known?.find((each) => isAt(each, place))?.cause
  }
}

function isAt(one: Place, other: Place): boolean {
  return one.groupKey === other.groupKey && one.receiver === other.receiver
}
