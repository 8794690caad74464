// All events of the EventBus, as one union type. Metrics, logs, history and the live feed listen to these events.

import type { Alert } from '../alert.ts'
import type { IntegrationRef } from '../integration-name.ts'
import type { Fingerprint } from '../labels/fingerprint.ts'
import type { LabelSet } from '../labels/label-set.ts'
import type { Deferral, DeliveryProblem, FailureReason, Notification, NotificationReason } from '../notification.ts'
import type { RefusalPeriod } from '../refusal-period.ts'
import type { Silence } from '../silence.ts'
import type { Duration, Instant } from '../time/instant.ts'
import type { DeliveryEvent } from './delivery-event.ts'
import type { InterventionEvent } from './intervention-event.ts'

/**
 * Why Tocsin does not send a notification, or some of its alerts. All reasons except `duplicate` exist in Alertmanager,
 * too.
 */
export type StopReason = 'silenced' | 'inhibited' | 'muted' | 'inactive' | 'duplicate'

/** The group of an event. */
export interface GroupRef {
  readonly groupKey: string
  readonly groupLabels: LabelSet
  readonly receiver: string
}

/**
 * Who has made a change. Empty if the client was not authenticated, or if another instance of the cluster has made the
 * change.
 */
export interface Attribution {
  readonly author?: string
  /** The reason that an admin gave for a silence that breaks the silence policy. */
  readonly overrideReason?: string
  /** Set if Tocsin has expired the silence, because no alert had matched it for this long. */
  readonly idleFor?: Duration
}

/** The schedule of an event. */
export interface ScheduleRef {
  readonly id: string
  readonly matchers: readonly string[]
  readonly createdBy: string
  readonly comment: string
}

/** A client of the HTTP server. */
export interface ClientRef {
  readonly address: string
  /** Undefined if the client is not authenticated. `source` is a key of the web configuration, such as `oidc`. */
  readonly identity: { readonly name: string; readonly source: string } | undefined
}

export type TocsinEvent =
  | { readonly type: 'alerts received'; readonly firing: number; readonly resolved: number; readonly apiVersion: 'v2' }
  | { readonly type: 'alert invalid'; readonly apiVersion: 'v2'; readonly alert: Alert; readonly reason: string }
  | DeliveryEvent
  | InterventionEvent
  | { readonly type: 'alert limited'; readonly alertname: string }
  /** Emitted when a period begins, and with the same object every few seconds while it goes on. */
  | { readonly type: 'alerts refused'; readonly period: RefusalPeriod }
  | {
      readonly type: 'alert changed'
      readonly alert: Alert
      readonly previous: Alert | undefined
      /**
       * When the store merged the two. Listeners use this time, because reading the clock for each alert would slow
       * down a storm.
       */
      readonly now: Instant
      /**
       * True if the alert was restored from disk when Tocsin started, and is now received for the first time since
       * then.
       */
      readonly isConfirmedAfterRestart?: boolean
    }
  /**
   * Emitted when an alert that was never received as firing has already ended when it arrives. `behind` is the time
   * since its end. `isExtended` means that the client has moved the end to a later time. In that case, the client
   * regards the alert as firing, so the client's clock is slow by at least `behind`.
   */
  | { readonly type: 'alert received ended'; readonly behind: Duration; readonly isExtended: boolean }
  | { readonly type: 'alert removed'; readonly alert: Alert }
  | {
      readonly type: 'group opened'
      readonly groupKey: string
      readonly receiver: string
      readonly groups: number
      /** True if an earlier process had opened the group. */
      readonly isContinued?: boolean
    }
  | { readonly type: 'group closed'; readonly groupKey: string; readonly groups: number }
  /** Emitted for each received alert and each of its groups, but only if this type has listeners. */
  | { readonly type: 'alert grouped'; readonly alert: Alert; readonly group: GroupRef }
  /** Emitted when resolved alerts leave a group, because its receiver was notified or needed no notification. */
  | { readonly type: 'resolved alerts removed'; readonly alerts: readonly Alert[]; readonly group: GroupRef }
  /** See `EventBus.assert`. */
  | { readonly type: 'assertion failed'; readonly claim: string }
  /** See `BugReport`. */
  | { readonly type: 'bug reported'; readonly where: string; readonly stack: string }
  /** Emitted before `group flushed`, with those of its resolved alerts whose clients have not reported an end. */
  | { readonly type: 'alerts timed out'; readonly alerts: readonly Alert[] }
  | { readonly type: 'group flushed'; readonly notification: Notification }
  | { readonly type: 'route label failed'; readonly groupKey: string; readonly label: string; readonly error: string }
  | { readonly type: 'alerts routed'; readonly alerts: number; readonly took: Duration }
  | {
      readonly type: 'notification stopped'
      readonly reason: StopReason
      readonly notification: Notification
      readonly alerts: readonly { readonly fingerprint: Fingerprint; readonly by: readonly string[] }[]
      /**
       * The integration that would have sent the duplicate. Set only for the reason `duplicate`: the others apply to
       * all integrations.
       */
      readonly integration?: IntegrationRef
      /** True if the duplicate is not repeated at all, because all of its firing alerts are acknowledged. */
      readonly isAcknowledged?: boolean
      /** True if all alerts of the duplicate have ended, and the integration was sent none of them. */
      readonly isUnsent?: boolean
      /** True if the duplicate is one of a notification that another instance of the cluster has sent. */
      readonly isSentByOther?: boolean
      /** The name of that instance. Absent if it is not known, as for an Alertmanager. */
      readonly sender?: string
    }
  | { readonly type: 'notification started'; readonly integration: IntegrationRef; readonly notification: Notification }
  | {
      readonly type: 'notification attempted'
      readonly integration: IntegrationRef
      readonly groupKey: string
      readonly alerts: readonly Alert[]
      readonly attempt: number
      readonly took: Duration
      readonly error?: string
      /** Whether the attempt will be retried. Set only together with `error`. */
      readonly retry?: boolean
      /** True if nothing was sent, because the service is paused. */
      readonly isSkipped?: true
      /** True if the attempt was only for the recipients that a mail server has deferred. */
      readonly isRemainder?: true
    }
  | (Sent & { readonly type: 'notification sent' })
  /**
   * A mail has reached recipients that had been refused for now. It says nothing about what the other recipients have.
   */
  | (Sent & { readonly type: 'remainder sent' })
  | {
      readonly type: 'notification failed'
      /** Present if the group's next flush tries again. */
      readonly isRetried?: true
      /** Present if the last failure was temporary, but the notification had only one attempt, as a dead letter has. */
      readonly isTemporary?: true
      readonly integration: IntegrationRef
      readonly groupKey: string
      readonly alerts: readonly Alert[]
      readonly reason: FailureReason
      /** The message for the log, which also says how many attempts there were. */
      readonly error: string
      /** The error of the last attempt. */
      readonly lastError: string
      /** What was to be sent, and why. Present only if the integration has refused it, so that it is not retried. */
      readonly refused?: { readonly notification: Notification; readonly reason: NotificationReason }
      readonly attempts: number
      /** Returns what the last attempt sent, without secrets. Absent if it sent nothing. */
      readonly payload?: () => string
    }
  | (Attribution & {
      readonly type: 'silence set'
      readonly silence: Silence
      readonly previous: Silence | undefined
      /** The silence that was expired in favour of this one, because the change could not be made in place. */
      readonly replaced?: Silence
      /** True if another instance of the cluster has made the change. */
      readonly isReplicated?: boolean
    })
  | (Attribution & { readonly type: 'silence expired'; readonly silence: Silence })
  | {
      readonly type: 'schedule changed'
      readonly change: 'created' | 'changed' | 'deleted' | 'skipped' | 'restored'
      readonly schedule: ScheduleRef
      readonly author: string | undefined
      /** The start of the occurrence that was skipped or restored. */
      readonly startsAt?: Instant
    }
  /** Emitted when a schedule becomes unable to create its silences. */
  | { readonly type: 'schedule failed'; readonly schedule: ScheduleRef; readonly error: string }
  | { readonly type: 'silence removed'; readonly id: string }
  | {
      /** Emitted after a query of the silences or the notification log. */
      readonly type: 'state queried'
      readonly of: 'silences' | 'notification log'
      readonly took: Duration
      readonly error?: string
      /** `scanned` is how many rows the query checked, and `skipped` is how many it could skip by using an index. */
      readonly scanned?: number
      readonly skipped?: number
    }
  | {
      /** Emitted after the removal of silences or log entries that were older than the retention. */
      readonly type: 'state maintained'
      readonly of: 'silences' | 'notification log'
      readonly took: Duration
      readonly removed: number
      readonly error?: string
    }
  /**
   * Emitted before the server reads its state from the disk, which blocks the process and may take long. `bytes` is the
   * size of the files.
   */
  | {
      readonly type: 'storage opening'
      readonly directory: string
      readonly bytes: number
      readonly lostFile?: string | undefined
    }
  | {
      readonly type: 'storage failed'
      readonly file: string
      /** The tables that could not be read or written; empty when the file could not be opened. */
      readonly tables: readonly string[]
      readonly error: string
    }
  /** Other users of the machine have rights on these files, and the process could not take them away. */
  | { readonly type: 'storage exposed'; readonly files: readonly string[] }
  /** The start waits, because another process has locked a file of the directory. */
  | { readonly type: 'storage locked'; readonly directory: string; readonly maxWait: Duration }
  | { readonly type: 'storage recovered'; readonly file: string }
  /** Emitted when the disk has not responded for some seconds, and when it responds again. */
  | { readonly type: 'storage stalled'; readonly directory: string; readonly isStalled: boolean }
  | {
      readonly type: 'storage quarantined'
      readonly file: string
      readonly to: string
      readonly error: string
      /** Present if the file is not damaged, but has more alerts than fit into memory. */
      readonly isTooLarge?: true
      /** How many rows of a damaged file were recovered. */
      readonly recoveredRows?: number
      /**
       * Lists recovered rows that may be outdated, or may have been deleted before the damage. Absent when there are
       * none.
       */
      readonly uncertainRows?: string
    }
  /** Emitted when an old quarantined file was deleted, to limit the disk space that such files use. */
  | { readonly type: 'quarantined file deleted'; readonly file: string; readonly bytes: number }
  | {
      readonly type: 'config loaded'
      readonly file: string
      readonly hash: number
      /** The names of the receivers that routes refer to. */
      readonly receivers: readonly string[]
      /** The integrations of these receivers. */
      readonly integrations: readonly IntegrationRef[]
      readonly inhibitRules: number
      readonly parts?: readonly PartStatus[]
      /** True if only resources have changed. The files were not read, so a file that was refused is still invalid. */
      readonly isPartial?: boolean
      readonly warnings: readonly string[]
      readonly at: Instant
    }
  | { readonly type: 'config part refused'; readonly part: PartStatus }
  | {
      /** Emitted after the first attempt to read resources, and whenever the problem changes. */
      readonly type: 'kubernetes state changed'
      /** True until the resources have been read, unless an earlier process has stored them. */
      readonly areResourcesMissing: boolean
      /** Undefined if all requests succeed. */
      readonly problem: string | undefined
    }
  | { readonly type: 'config refused'; readonly file: string; readonly error: string; readonly at: Instant }
  | {
      /**
       * Emitted after each allowed request that can change something, if the web configuration has the section
       * `tocsin`.
       */
      readonly type: 'write requested'
      readonly client: ClientRef
      readonly method: string
      readonly path: string
      readonly isPostOfAlerts: boolean
      /** Undefined if the client has disconnected before the response. The change may have been made all the same. */
      readonly status: number | undefined
    }
  | {
      readonly type: 'access denied'
      readonly client: ClientRef
      /** One of a few fixed texts, such as `invalid credentials`. */
      readonly reason: string
      readonly message: string
    }
  | { readonly type: 'session changed'; readonly change: 'login' | 'logout'; readonly client: ClientRef }
  | { readonly type: 'identity provider failed'; readonly source: 'oidc' | 'kubernetes'; readonly error: string }
  | {
      /** Emitted for each event that the event recorder has passed to an output, or could not write. */
      readonly type: 'event recorded'
      readonly eventType: string
      readonly output: string
      /** The size of the written event. Undefined if the write failed. */
      readonly bytes: number | undefined
    }
  /** Emitted when the history has dropped an entry, because too many are waiting to be written. */
  | { readonly type: 'history entry dropped' }
  /**
   * Emitted when the event recorder has dropped an event, because too many are waiting. `output` is undefined if they
   * wait for all outputs.
   */
  | { readonly type: 'event dropped'; readonly eventType: string; readonly output?: string }
  | {
      readonly type: 'event output failed'
      readonly output: string
      readonly error: string
      /** For Kafka: the category of the error in Alertmanager's metric. */
      readonly kafkaErrorType?: string
    }
  /**
   * Emitted before the first flush if another instance has been running for a while, and so has done what came due
   * while this one was down.
   */
  | { readonly type: 'running cluster joined' }
  /** Emitted at the start of an instance without peers that others had joined. */
  | { readonly type: 'cluster members awaited' }
  | {
      /**
       * Emitted when this instance has finished looking for the other instances of its cluster. From then on, it may
       * send notifications.
       */
      readonly type: 'cluster settled'
      readonly members: number
      readonly took: Duration
    }
  | {
      readonly type: 'cluster changed'
      /** Present if the member is this instance. */
      readonly isSelf?: true
      /** `conflict` means that two instances have the same name. */
      readonly change: 'joined' | 'left' | 'updated' | 'conflict'
      readonly peer: string
      readonly address: string
    }
  /** Emitted when the engine of the cluster can be used again, or cannot be used because of a problem. */
  | { readonly type: 'cluster engine changed'; readonly problem?: string }
  /** Emitted for each command that was sent to the engine of the cluster. */
  | { readonly type: 'cluster engine answered'; readonly took: Duration; readonly isError: boolean }
  /**
   * Emitted when this instance cannot listen for other instances. It works alone, because it was started without the
   * addresses of peers.
   */
  | { readonly type: 'cluster unavailable'; readonly error: string }
  /** Emitted if the server has logins, and does not listen for instances because no flag asks for a cluster. */
  | { readonly type: 'cluster port closed'; readonly address: string }
  /** Emitted if the server probably has replicas, which may be unable to reach it unless it is started with `flag`. */
  | { readonly type: 'cluster flag missing'; readonly flag: string }
  /** Emitted if the server has logins, but everyone who reaches its cluster port can become an instance. */
  | { readonly type: 'cluster port unprotected' }
  /** Emitted when a peer from the command line could not be found or reached at the start. It is retried. */
  | { readonly type: 'cluster peer missing'; readonly peer: string; readonly error: string }
  | {
      readonly type: 'cluster join attempted'
      /** `refresh`: the host name of a peer has a new address. `reconnect`: an instance can no longer be reached. */
      readonly because: 'refresh' | 'reconnect'
      readonly isJoined: boolean
    }
  | {
      /** Emitted when the clock of this instance turns out to be wrong, and when it is right again. */
      readonly type: 'cluster clocks compared'
      /** How far the clocks of the other instances are ahead. */
      readonly offset: Duration
      readonly isWrong: boolean
    }
  | {
      /**
       * Emitted when this instance begins an attempt to notify (`self`), and when another instance has notified while
       * this one waited.
       */
      readonly type: 'turn taken'
      readonly by: 'self' | 'other'
      /** Whether it was another instance's turn first, which has failed or did not answer. */
      readonly isTakeover: boolean
    }
  | {
      readonly type: 'rows shared'
      readonly kind: 'silences' | 'notification log' | 'alerts' | 'records'
      /** `received` rows have changed this instance's state. */
      readonly direction: 'sent' | 'received'
      readonly count: number
    }
  /** Emitted for each message that says that an instance is alive. */
  | { readonly type: 'cluster peer alive'; readonly peer: string }
  /** Emitted when a Tocsin joins that speaks another version of the protocol. */
  | { readonly type: 'cluster protocol differs'; readonly peer: string; readonly protocol: string }
  /** Emitted when an instance begins to answer by TCP only. */
  | { readonly type: 'cluster packets lost'; readonly peer: string; readonly address: string }
  | { readonly type: 'cluster peer answered'; readonly peer: string; readonly took: Duration }
  | {
      readonly type: 'gossip exchanged'
      readonly direction: 'sent' | 'received'
      /** Alertmanager's names: `full_state` is the whole state of an instance, and `update` is a single change. */
      readonly kind: 'full_state' | 'update'
      /** In bytes. */
      readonly size: number
    }
  | {
      /**
       * Emitted for what instances exchange over TLS: packets with their number of bytes, and streams and errors with a
       * count of 1. A stream is a connection that carries one message.
       */
      readonly type: 'cluster tls used'
      readonly for: 'packet sent' | 'packet received' | 'stream sent' | 'stream received'
      readonly count: number
      readonly isError: boolean
    }
  | {
      /** Emitted for a message of another instance that is invalid, or that belongs to another cluster. */
      readonly type: 'gossip invalid'
      readonly from?: string
      readonly error: string
    }

export type EventOf<T extends TocsinEvent['type']> = Extract<TocsinEvent, { readonly type: T }>

/** An included file, or a resource in Kubernetes. */
export interface PartStatus {
  readonly name: string
  /** Which version of the part is in force. */
  readonly inForce: 'current' | 'last good' | 'none'
  /** The matchers to which the part is confined. */
  readonly matchers: readonly string[]
  /** Why the current version was refused. */
  readonly error?: string
}

/** A message that a service has accepted. */
interface Sent {
  readonly integration: IntegrationRef
  readonly notification: Notification
  readonly reason: NotificationReason
  /** See `Delivery.added`. */
  readonly added?: ReadonlySet<string> | undefined
  /** Those of `alerts` that did not fit into the message. */
  readonly leftOut: readonly Alert[]
  /** The alerts that were sent. They do not include resolved alerts if the integration has `send_resolved: false`. */
  readonly alerts: readonly Alert[]
  readonly attempts: number
  /** How long the successful attempt took. */
  readonly took: Duration
  /** The instance of the cluster whose turn it was to notify first. Absent if it was this instance's turn. */
  readonly insteadOf?: string
  /** Present if a part of the message has not arrived. */
  readonly problem?: DeliveryProblem | undefined
  /** Present if some recipients of a mail were refused for now. */
  readonly deferral?: Deferral | undefined
  /** Says which recipients of a mail were refused permanently, and why. */
  readonly refusal?: string | undefined
  /** Returns what was sent, without secrets. */
  readonly payload?: () => string
}
