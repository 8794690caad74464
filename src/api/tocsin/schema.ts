// The JSON of /api/tocsin/v1, Tocsin's own API. It provides the data that the web page needs and Alertmanager's API lacks. Later versions
// may add fields, but never change the meaning of existing fields. Times are in RFC 3339 format.

import type { WireAlert, WireMatcher } from '../v2/schema.ts'
import type { WireAcknowledgement, WireDeadLetter } from './actions/schema.ts'
import type { WireHistoryEntry } from './history-schema.ts'
import type { WireAlertWindow, WireGroupWindow } from './window/window-schema.ts'

export type * from './actions/schema.ts'
export type * from './history-schema.ts'
export type * from './operation-schema.ts'
export type * from './views-schema.ts'
export type * from './window/window-schema.ts'

/** The response of GET /api/tocsin/v1/identity: who the client is, and what it may do. */
export interface WireIdentity {
  /** Becomes `createdBy` of the client's silences. Absent if the server does not identify its clients. */
  readonly name?: string
  /** The key of the web configuration by which the client was authenticated, such as `oidc`. */
  readonly source?: string
  readonly role: 'viewer' | 'silencer' | 'admin'
  /** A silence must stay within one of these. Absent if the role has no bounds. */
  readonly bounds?: readonly WireBounds[]
  /** Present for a session. Requests that change something need it in the header X-CSRF-Token. */
  readonly csrfToken?: string
}

/** The matchers of one role binding, such as `team="db"`. */
export interface WireBounds {
  readonly matchers: readonly string[]
}

/** The response of POST /-/logout. */
export interface WireLogout {
  /** Where the browser goes next. */
  readonly location: string
}

/**
 * The response of GET /api/tocsin/v1/groups. With `?alerts=false`, the list `alerts` is empty, and all other fields stay the same. With
 * `?window=500`, a server with many alerts sends only the first ones, and the response may be up to 5 seconds old. `cursor` says whether a change in
 * the live stream came later.
 */
export interface WireGroups {
  /** The server's time. */
  readonly now: string
  /** A point in the live stream. `live?after=<cursor>` sends every change since this response. */
  readonly cursor: string
  readonly activeSilences: number
  readonly groups: readonly WireGroup[]
  /** When the last alert ended. Present only when `groups` is empty and the server has not yet deleted all resolved alerts. */
  readonly lastEnded?: string
  /** All alerts of the groups, in the format of /api/v2/alerts. Each alert appears once. The order has no meaning. */
  readonly alerts: readonly WireAlert[]
  /** Fingerprints of the alerts that were restored when the server started, and have not been received again since. */
  readonly restored: readonly string[]
  /** Present if the server has so many alerts that `groups` and `alerts` have only those that come first. */
  readonly window?: WireAlertWindow
}

/** An alert group with at least one alert that has not ended. */
export interface WireGroup {
  /** An identifier that is unique among all groups. */
  readonly id: string
  /** The group's key in notifications. Groups of two routes with the same matchers can have the same key. */
  readonly groupKey: string
  /** The `id` of the group's route in GET /api/tocsin/v1/routes. */
  readonly routeId: string
  readonly receiver: string
  readonly labels: Readonly<Record<string, string>>
  readonly routeLabels: Readonly<Record<string, string>>
  /** The names of the time intervals that currently mute the group. */
  readonly mutedBy: readonly string[]
  /** When the group is flushed next. */
  readonly nextFlush: string
  readonly counts: WireGroupCounts
  /** The fingerprints of the group's alerts, without the alerts that have ended. */
  readonly alerts: readonly string[]
  /** Present if the response is a window. */
  readonly window?: WireGroupWindow
  readonly integrations: readonly WireIntegrationResult[]
}

/** How many alerts of a group are in each state. An alert that is silenced and inhibited counts as both. */
export interface WireGroupCounts {
  readonly active: number
  readonly silenced: number
  readonly inhibited: number
}

/** An integration of the group's receiver, with the result of its last notification about this group. */
export interface WireIntegrationResult {
  /** The type of the integration, such as `webhook` or `email`. */
  readonly name: string
  /** The index among the receiver's integrations with the same name, starting at 0. */
  readonly index: number
  /** Absent before the first notification. */
  readonly last?: WireNotificationResult
  /** The name of the cluster member whose turn it is to notify. Present while this instance waits for it. */
  readonly awaits?: string
  /** The receiver that stands in while this integration fails. */
  readonly fallback?: string
}

export type WireNotificationResult =
  | {
      readonly result: 'sent'
      readonly at: string
      /** Why the notification was sent, such as `first notification`. Absent when another process has sent it. */
      readonly reason?: string
      /** Present when another member of the cluster has sent the notification. */
      readonly isByOther?: true
      /** If the notification went into a digest: when that digest is due. */
      readonly digestAt?: string
      /** The name of that member. Absent if it is not known, as for an Alertmanager. */
      readonly sender?: string
    }
  | {
      /** `retrying`: the server will try again. */
      readonly result: 'failed' | 'retrying'
      readonly at: string
      /** The `reason` label of alertmanager_notifications_failed_total. Absent while the server retries the notification. */
      readonly reason?: string
      readonly error: string
      /** When the last successful notification was sent; absent when there was none. */
      readonly lastSent?: string
    }

/** A receiver of GET /api/tocsin/v1/receivers, with the last success and the last failure of each integration since the server started. */
export interface WireReceiverRecord {
  readonly name: string
  /** `after` is in milliseconds. `activeSince` is present while the fallback stands in. */
  readonly fallback?: { readonly receiver: string; readonly after: number; readonly activeSince?: string }
  /** `per` is in milliseconds. */
  readonly rateLimit?: { readonly notifications: number; readonly per: number }
  /** Present while alerts wait for a digest. */
  readonly digest?: { readonly alerts: number; readonly dueAt: string }
  readonly integrations: readonly {
    readonly name: string
    readonly index: number
    readonly lastSent?: { readonly at: string; readonly groupKey: string }
    readonly lastFailed?: {
      readonly at: string
      readonly groupKey: string
      readonly error: string
      /** The `reason` label of alertmanager_notifications_failed_total. Absent while the server retries the notification. */
      readonly reason?: string
    }
  }[]
}

/** The response of GET /api/tocsin/v1/routes: the route tree and the time intervals. */
export interface WireRoutes {
  readonly route: WireRoute
  readonly timeIntervals: readonly WireNamedIntervals[]
}

/** A route, including the settings that it inherits from its parents. Durations are in milliseconds. */
export interface WireRoute {
  /** The number of the route in the tree. Children are numbered before their parent. */
  readonly index: number
  /** The line of the configuration file at which the route begins. */
  readonly line: number
  /** The included file or the resource that contains the route. Absent for the main file. In a resource, `line` is 0. */
  readonly part?: string
  /** An identifier that is unique in the tree. Groups refer to their route by this id. */
  readonly id: string
  /** The matchers of all routes from the root to this route. The key of each group of this route begins with this text. */
  readonly key: string
  readonly receiver: string
  readonly groupBy: readonly string[]
  readonly groupByAll: boolean
  readonly groupWait: number
  readonly groupInterval: number
  readonly repeatInterval: number
  /** Whether receivers are also notified when suppressed alerts resolve. */
  readonly notifyResolvedWhenMuted: boolean
  readonly muteTimeIntervals: readonly string[]
  readonly activeTimeIntervals: readonly string[]
  readonly labels: Readonly<Record<string, string>>
  readonly matchers: readonly WireMatcher[]
  readonly continue: boolean
  readonly routes: readonly WireRoute[]
}

/** A named time interval. It is active when at least one of its `intervals` is active. */
export interface WireNamedIntervals {
  readonly name: string
  readonly intervals: readonly WireTimeInterval[]
}

/**
 * A time interval. It is active when each of its fields has a range that contains the current time. An absent field matches any time, and
 * an empty list matches none.
 */
export interface WireTimeInterval {
  /** In minutes since midnight; the end is exclusive. */
  readonly times?: readonly { readonly startMinute: number; readonly endMinute: number }[]
  /** Sunday is 0. */
  readonly weekdays?: readonly WireRange[]
  /** The first day is 1. Negative numbers count from the end of the month, where -1 is the last day. */
  readonly daysOfMonth?: readonly WireRange[]
  readonly months?: readonly WireRange[]
  readonly years?: readonly WireRange[]
  /** The IANA name of the time zone; absent means UTC. */
  readonly location?: string
}

/** A range that includes both ends. */
export interface WireRange {
  readonly begin: number
  readonly end: number
}

/**
 * The data of a `change` event of GET /api/tocsin/v1/live. It summarizes all changes within a quarter of a second. To continue a stream,
 * the client sends the id of the last event as the header Last-Event-ID or the parameter `after`. When the server cannot send all missed
 * changes, it sends a `start-over` event without data, and the client should load everything again.
 */
export interface WireChange {
  /** The server's time. */
  readonly now: string
  readonly alerts?: WireAlertChanges
  /** How many changes of schedules there were. */
  readonly schedules?: number
  readonly silences?: {
    readonly count: number
    /** The ids of the changed silences; empty when more than 50 silences have changed. */
    readonly ids: readonly string[]
  }
  /** Present when an acknowledgement was made or has ended early. */
  readonly acknowledgements?: true
  /** Present when the dead letters have changed. */
  readonly deadLetters?: true
  /** How many groups were opened, flushed or closed. */
  readonly groups?: number
  readonly notifications?: { readonly sent: number; readonly failed: number }
  readonly config?: { readonly loaded: true } | { readonly loaded: false; readonly error: string }
  /** Present when a member has joined or left the cluster, a clock has turned out to be wrong, or requests to Kubernetes fail or recover. */
  readonly cluster?: true
}

/** How many alerts fired, resolved, or changed in another way. A resend that only moves the end of an alert is not counted. */
export interface WireAlertChanges {
  readonly fired: number
  readonly resolved: number
  readonly changed: number
}

/** The response of GET /api/tocsin/v1/explain: why receivers are or are not notified of an alert. */
export interface WireExplanation {
  /** The time that the explanation is about. */
  readonly at: string
  readonly fingerprint: string
  readonly labels: Readonly<Record<string, string>>
  /** Says in a few sentences which receivers are or are not notified of the alert, and why. */
  readonly summary: string
  /** The configuration that decides, or that decided at that time. All lines refer to its file. Absent if the history does not have it. */
  readonly config?: { readonly file: string; readonly loadedAt: string }
  /** The route tree, with the reason why the alert is or is not assigned to each route. Absent if the configuration is unknown. */
  readonly routes?: WireRouteTrace
  /** The groups that the alert belongs to, or would open. For a time in the past, those that it belonged to while it was firing. */
  readonly groups: readonly WireExplainedGroup[]
  /** Present if the alert is acknowledged. For a time in the past, `history` has this. */
  readonly acknowledgement?: WireAcknowledgement
  /** The dead letters that contain the alert. Absent if there are none, and for a time in the past. */
  readonly deadLetters?: readonly WireDeadLetter[]
  /** How often the alert began to fire in the hour before `at`. Absent if that was less than three times. */
  readonly flapping?: number
  /** What has happened to the alert until the time `at`, newest first. */
  readonly history: readonly WireHistoryEntry[]
}

export interface WireRouteTrace {
  readonly receiver: string
  readonly routeId: string
  /** The line of the configuration file at which the route begins. */
  readonly line: number
  /** The included file or the resource that contains the route. Absent for the main file. In a resource, `line` is 0. */
  readonly part?: string
  readonly matchers: readonly string[]
  /**
   * `assigned`: the alert belongs to this route. `passed on`: the alert belongs to one of the child routes. `no match`: the alert does not
   * match the matcher `mismatch`. `not reached`: an earlier sibling without `continue` matches.
   */
  readonly result: 'assigned' | 'passed on' | 'no match' | 'not reached'
  readonly mismatch?: string
  readonly routes: readonly WireRouteTrace[]
}

export interface WireExplainedGroup {
  readonly receiver: string
  readonly routeId: string
  readonly line: number
  /** The included file or the resource that contains the route. Absent for the main file. In a resource, `line` is 0. */
  readonly part?: string
  readonly groupKey: string
  readonly labels: Readonly<Record<string, string>>
  /** Absent if there is no such group yet. */
  readonly nextFlush?: string
  /** Present if the alert has ended, and stays in the group until its receiver is notified. */
  readonly hasEnded?: boolean
  /** Everything that suppresses the alert. `by` lists ids of silences, fingerprints of alerts, or names of time intervals. */
  readonly suppressions: readonly {
    readonly reason: string
    readonly by: readonly string[]
    /** The silences in `by` that still exist. `schedule` is the id of the schedule that has created one. */
    readonly silences?: readonly {
      readonly createdBy: string
      readonly comment: string
      readonly endsAt: string
      readonly schedule?: string
    }[]
    /** The labels of the inhibiting alerts, as far as they are known. */
    readonly sources?: readonly Readonly<Record<string, string>>[]
    /** The inhibition rule that applies. The name is empty if the rule has none. */
    readonly rule?: { readonly name: string; readonly line: number; readonly part?: string }
    /** When time intervals stop muting the group. Absent if that is more than 8 days ahead. */
    readonly until?: string
  }[]
  readonly integrations: readonly {
    readonly name: string
    readonly index: number
    /** Why the next flush will notify the integration. Absent if no notification is due. */
    readonly reason?: string
    readonly lastNotified?: string
    /** If the last notification went into a digest: when that digest is due. */
    readonly digestAt?: string
    /** Why the last attempt failed. Absent if it succeeded. */
    readonly error?: string
    /** Present if the notification is not repeated, because all firing alerts of the group are acknowledged. */
    readonly isAcknowledged?: boolean
    /** Present if another member of the cluster sent the last notification. */
    readonly isSentByOther?: boolean
    /** The member of the cluster that sent the last notification. Absent if this instance sent it, or if the member is not known. */
    readonly sender?: string
    /** The member of the cluster whose turn it is to notify. Present while this instance waits for it. */
    readonly awaits?: string
    /** When the last notification is repeated if nothing changes. */
    readonly nextRepeat?: string
    /** When a failed attempt is retried. */
    readonly nextAttempt?: string
  }[]
  /** The receiver's fallback, followed by the fallbacks of that fallback. Absent if it has none. */
  readonly fallbacks?: readonly {
    readonly receiver: string
    /** When it is notified at the latest. Absent if it is not about to stand in. */
    readonly dueAt?: string
    readonly integrations: readonly {
      readonly name: string
      readonly index: number
      readonly lastNotified?: string
      readonly digestAt?: string
      readonly error?: string
    }[]
  }[]
  /** Says in a few sentences whether the group's receiver is notified of the alert, and why. */
  readonly summary: string
}
