// How long a start waits for clients to resend their alerts. An alert expires during a downtime although it still fires, because no one has
// accepted its resends. Reporting it as resolved would close its incident, end its acknowledgement, and page everyone again a minute later.
// Alertmanager does not have this problem, because it starts without alerts. The functions are pure.

import { type Alert, isFromRule } from '../../model/alert.ts'
import { type Duration, type Instant, minute } from '../../model/time/instant.ts'
import type { Group } from '../dispatch/group.ts'

/** Prometheus' default --rules.alert.resend-delay plus its default evaluation interval. */
export const maxResendWait: Duration = 2 * minute

/** The time in which this instance may have missed resends. */
export interface Downtime {
  readonly from: Instant
  readonly to: Instant
}

/**
 * Returns how long a start waits. A time without alerts may also be a quiet one. It counts as a downtime if a flush was missed, or if the alert of
 * a rule is expiring: Prometheus would have resent that, or reported it as resolved.
 */
export function resendWait(groups: Iterable<Pick<Group, 'alerts' | 'nextFlush'>>, downtime: Downtime): Duration {
  let [wait, overdue, isRuleSilent] = [0, 0, false]
  for (const { alerts, nextFlush } of groups) {
    overdue = Math.max(overdue, downtime.to - nextFlush)
    for (const alert of alerts) {
      const own = waitFor(alert, downtime)
      wait = Math.max(wait, own)
      isRuleSilent ||= own > 0 && isFromRule(alert)
    }
  }
  return isRuleSilent || overdue >= wait / 10 ? wait : 0
}

/** Returns how long to wait for the next resend of an alert. */
export function resendPause(alert: Alert): Duration {
  return Math.min(longestPause(alert), maxResendWait)
}

/** Prometheus gives an alert four of its intervals to live (rules/alerting.go, sendAlerts), and resends it within two. */
function longestPause({ updatedAt, endsAt }: Alert): Duration {
  return Math.floor((endsAt.at - updatedAt.at) / 2)
}

/** Returns how long after a downtime an alert may still be resent. 0 unless the downtime may cause it to expire. */
function waitFor(alert: Alert, { from, to }: Downtime): Duration {
  const wait = resendPause(alert)
  const wasBeingResent = wait > 0 && from <= alert.updatedAt.at + longestPause(alert)
  return wasBeingResent && alert.endsAt.at < to + wait / 2 ? wait : 0
}
