// The longest times for which Tocsin itself holds back a firing alert. They are the table of delays in
// docs/reference/guarantees.md, and the bounds of the simulation's oracle.

import { type Duration, minute, second } from './time/instant.ts'

/** For a resend after a downtime: Prometheus' default --rules.alert.resend-delay plus its evaluation interval. */
export const maxResendWait: Duration = 2 * minute

/**
 * How long an alert from Prometheus does not time out after a downtime. It delays a resolved notification, and no
 * firing one. A Prometheus that has restarted keeps an alert pending for up to ten minutes
 * (--rules.alert.for-grace-period). The rest is for its start and its first evaluations.
 */
export const maxUnconfirmedTime: Duration = 15 * minute

/** A shorter freeze is no reboot: Prometheus has kept its alerts, and no resend has expired while it waited. */
export const minLongFreeze: Duration = minute

/** Of flushes after a long freeze, so that an expired resend and the fresh one behind it are both read first. */
export const holdAfterFreeze: Duration = 10 * second

/** For a paused service, whatever `Retry-After` asks. One answer, perhaps a proxy's, must not delay later alerts. */
export const maxPause: Duration = minute

/**
 * For a mail server that limits the rate of connections. Debian's Sendmail allows ten in ten minutes and counts the
 * refused ones, so one attempt a minute would keep it closed.
 */
export const connectionRatePause: Duration = 2 * minute

/** Between two attempts, before the jitter of up to a half. */
export const maxBackoff: Duration = minute

/** Before a refused digest or notice is tried again. */
export const retryInterval: Duration = 5 * minute

/** For a slot in a service's queue. After this time, an attempt counts as slow, and frees its slot. */
export const slowAfter: Duration = 10 * second

/** Like `slowAfter`, at a mail server. It may be slow on purpose, and refuses a client with too many connections. */
export const slowMailAfter: Duration = minute

/** Of an escalation step, for a message to the route's receiver that is under way. */
export const maxHeadStart: Duration = 5 * second

/**
 * For the replicas that had joined one without `--cluster.peer`, after its restart. They look for their peers every 15
 * seconds, and the rest is for the exchange of the state.
 */
export const maxRejoinWait: Duration = 17 * second
