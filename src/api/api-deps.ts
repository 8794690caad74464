// The dependencies of the API: stores, functions of the alerting engine, and command line options. Each part of the API has an interface
// with only the dependencies that it uses.

import type { AcknowledgementStore } from '../acknowledgements/acknowledgement-store.ts'
import type { AlertStore } from '../alerts/alert-store.ts'
import type { DeadLetterStore } from '../dead-letters/dead-letter-store.ts'
import type { Clock } from '../event-loop/clock.ts'
import type { FairScheduler } from '../event-loop/fair-scheduler.ts'
import type { SlowMatches } from '../event-loop/slow-matches.ts'
import type { TimeBudget } from '../event-loop/time-budget.ts'
import type { IntegrationRef, StopReason } from '../events/event.ts'
import type { EventBus } from '../events/event-bus.ts'
import type { HistoryStore, StoredConfig } from '../history/history-entry.ts'
import type { IntegrationRecord, NotificationResult } from '../history/last-results.ts'
import type { OperationalStatus } from '../history/operational-state.ts'
import type { Alert } from '../model/alert.ts'
import type { ConfigOrigin } from '../model/config-origin.ts'
import type { DeliveryPolicy, DeliveryState } from '../model/delivery-policy.ts'
import type { HeartbeatStates } from '../model/heartbeat.ts'
import type { Fingerprint } from '../model/labels/fingerprint.ts'
import type { LabelSet } from '../model/labels/label-set.ts'
import type { MatcherMode } from '../model/matchers/matcher-parser.ts'
import type { NotificationReason } from '../model/notification.ts'
import type { Duration, Instant } from '../model/time/instant.ts'
import type { TimeInterval } from '../model/time/time-interval.ts'
import type { Route } from '../routing/route.ts'
import type { RouteTrace } from '../routing/trace-routes.ts'
import type { Schedules } from '../schedules/open-schedules.ts'
import type { SilenceStore } from '../silences/silence-store.ts'
import type { HttpObserver } from '../telemetry/metrics/http-metrics.ts'
import type { LiveFeed } from './live/live-feed.ts'
import type { TraceRequest } from './plugins/traced-requests.ts'
import type { WireReceiverTest, WireTestAttempt, WireViews } from './tocsin/schema.ts'
import type { Simulator } from './tocsin/simulation/simulator.ts'
import type { MatcherTexts, ParsedMatcherTexts } from './v2/parse-matcher-texts.ts'

/** All dependencies of the HTTP server. */
export interface ApiDeps extends AlertSources, ManagementDeps, HistorySources {
  readonly options: ApiOptions
  readonly live: Pick<LiveFeed, 'cursor' | 'connect'>
  /** Receives the metrics of requests. */
  readonly observer?: HttpObserver
  /** Traces requests. Absent in tests that need no traces. */
  readonly traceRequest?: TraceRequest
  readonly acknowledgements: Pick<AcknowledgementStore, 'find' | 'list' | 'acknowledge' | 'end'>
  readonly deadLetters: Pick<DeadLetterStore, 'get' | 'list' | 'resend' | 'discard'>
  /** Sends a sample alert through a receiver. Resolves with no attempts if it has no such integration. */
  testReceiver(test: WireReceiverTest): Promise<readonly WireTestAttempt[]>
  readonly schedules: Schedules
  /** Resolves when the notices of `silence_events` about the last change are on disk, so that a crash cannot lose them. */
  silenceNoticesWritten?(): Promise<unknown> | undefined
  /** The views of the Alerts page that everyone sees. */
  views(): WireViews
  /** Runs the job `parseMatcherTexts` in a worker thread. */
  parseMatcherTexts(input: MatcherTexts): Promise<ParsedMatcherTexts>
}

/** The sources of the API's responses about alerts, groups and silences. */
export interface AlertSources {
  readonly clock: Clock
  readonly scheduler: FairScheduler
  readonly bus: EventBus
  /** How much memory the process may use, in bytes. Undefined if there is no limit. */
  readonly memoryLimit?: number | undefined
  /** The configuration that is currently loaded. */
  config(): ApiConfig
  readonly alerts: Pick<AlertStore, 'put' | 'get' | 'all' | 'size' | 'version' | 'subscribe' | 'isRestored'>
  readonly silences: Pick<
    SilenceStore,
    | 'set'
    | 'expire'
    | 'validate'
    | 'hasExisted'
    | 'get'
    | 'list'
    | 'count'
    | 'silencedBy'
    | 'versionAt'
    | 'hasRegexps'
    | 'computeSlowMatches'
  >
  /** Matches slow regular expressions for responses, in a worker thread that does nothing else. */
  readonly slowMatches: SlowMatches
  /**
   * Matches slow regular expressions of routes and inhibition rules with these labels, in a worker thread. Must be called before alerts with
   * these labels are stored or explained. Returns undefined if there is nothing to wait for.
   */
  computeSlowMatches(labelSets: readonly LabelSet[]): Promise<void> | undefined
  /** Returns all current groups, in the order of their routes. */
  groups(budget: TimeBudget): Promise<readonly GroupView[]>
  /** Returns the fingerprints of the alerts that inhibit an alert with these labels. */
  inhibitedBy(labels: LabelSet, now: Instant): readonly Fingerprint[]
  /** Explains what would happen to an alert with these labels if its groups were flushed at `now`. The alert need not exist. */
  explain(labels: LabelSet, now: Instant): AlertExplanation
  /** Undefined if the history does not have the configuration of that time. */
  routePast(labels: LabelSet, at: Instant): Promise<PastRouting | undefined>
  /**
   * Returns a number that changes whenever `inhibitedBy` may return a different result. Compare two numbers only if the
   * configuration has not changed in between.
   */
  inhibitionVersionAt(now: Instant): number
}

/** Why receivers are or are not notified of an alert. */
export interface AlertExplanation {
  readonly routes: RouteTrace
  readonly groups: readonly ExplainedGroup[]
}

/** A group that contains the explained alert, or that would be created for it. */
export interface ExplainedGroup {
  readonly route: Route
  readonly groupKey: string
  readonly labels: LabelSet
  /** Undefined if the group does not exist. */
  readonly nextFlush: Instant | undefined
  /** Whether the alert has ended, and stays in the group until its receiver is notified. */
  readonly hasEnded: boolean
  /** Everything that suppresses the alert. */
  readonly suppressions: readonly ExplainedSuppression[]
  /** The integrations of the receiver. */
  readonly integrations: readonly ExplainedIntegration[]
  /** The receiver's fallback, followed by the fallbacks of that fallback. */
  readonly fallbacks: readonly ExplainedFallback[]
}

/** What a fallback does for a group. */
export interface ExplainedFallback {
  readonly receiver: string
  readonly groupKey: string
  /** When it is notified at the latest. Undefined if it is not about to stand in. */
  readonly dueAt: Instant | undefined
  readonly integrations: readonly Pick<ExplainedIntegration, 'integration' | 'lastNotified' | 'digestAt'>[]
}

export interface ExplainedSuppression {
  readonly reason: StopReason
  /** Ids of silences, fingerprints of alerts, or names of time intervals. */
  readonly by: readonly string[]
  /** The inhibition rule that applies, and where it is written. */
  readonly rule?: (ConfigOrigin & { readonly name: string }) | undefined
  /** When time intervals stop muting the group. Undefined if that is more than 8 days ahead. */
  readonly until?: Instant | undefined
}

export interface ExplainedIntegration {
  readonly integration: IntegrationRef
  /** Why the next flush would notify the integration. Undefined if no notification is due. */
  readonly reason: NotificationReason | undefined
  readonly lastNotified: Instant | undefined
  /** If the last notification went into a digest: when that digest is due. */
  readonly digestAt?: Instant | undefined
  /** Whether the notification is not repeated, because all firing alerts of the group are acknowledged. */
  readonly isAcknowledged: boolean
  /** Whether another member of the cluster sent the last notification. */
  readonly isSentByOther: boolean
  /** The name of that member. Absent if it is not known, as for an Alertmanager. */
  readonly sender?: string
  /** When the last notification is repeated if nothing changes. Undefined if there was none, or if the group does not exist. */
  readonly nextRepeat: Instant | undefined
  /** When a failed attempt is retried. Undefined if no retry is waiting. */
  readonly nextAttempt: Instant | undefined
}

/** How an alert was routed by the configuration that was in force at a time in the past. */
export interface PastRouting {
  readonly config: Pick<StoredConfig, 'at' | 'file'>
  readonly routes: RouteTrace
  /** The groups to which the alert belonged while it was firing. */
  readonly groups: readonly Pick<ExplainedGroup, 'route' | 'groupKey' | 'labels'>[]
  /** The names of the receivers that had no integrations. */
  readonly emptyReceivers: ReadonlySet<string>
  /** Adds to a suppression of that time which inhibition rule applied, or until when the time intervals muted the group. */
  locate(
    suppression: ExplainedSuppression,
    context: { readonly route: Route; readonly source: LabelSet | undefined },
  ): ExplainedSuppression
}

/** Dependencies that concern the process itself, such as its metrics, health and version. */
export interface ManagementDeps {
  metrics(): Promise<{ readonly contentType: string; readonly body: string }>
  /** Loads the configuration file again. Rejects with an Error whose message says what is wrong with the file. */
  reload(): Promise<void>
  ready(): boolean
  /** Undefined when clustering is disabled. */
  cluster(): ClusterView | undefined
  readonly build: ApiBuild
  readonly startedAt: Instant
}

export interface ClusterView {
  /** The name of this instance. */
  readonly name: string
  readonly state: 'settling' | 'ready'
  /** Why notifications may be sent more than once. Undefined while all members reach each other. */
  readonly problem: string | undefined
  /** Undefined if the members do not reach each other through an engine. Its problem is undefined while the engine can be used. */
  readonly engine?: { readonly problem: string | undefined } | undefined
  /** Whether the server has logins, but everyone who reaches its cluster port can become a member. */
  readonly bypassesLogins?: boolean
  /** How far the clocks of the other members are ahead of this machine's clock. */
  readonly clockOffset: Duration
  /** All members, including this instance. */
  readonly members: readonly {
    readonly name: string
    /** IP address and port. */
    readonly address: string
    readonly since: Instant
    /** Undefined for an Alertmanager. */
    readonly version?: string
    readonly clockOffset?: Duration
  }[]
}

/** The results of notifications, configuration reloads and disk writes. The web page shows them. */
export interface HistorySources {
  readonly simulator: Simulator
  /** Undefined when the history is off. */
  readonly history: Pick<HistoryStore, 'search' | 'summarize' | 'payloadOf'> | undefined
  /** The result of the last notification that an integration sent for a group; undefined when there is none. */
  lastResult(groupKey: string, integration: IntegrationRef): NotificationResult | undefined
  /** The name of the member that has to notify the integration first, while this instance waits. Undefined when it does not wait. */
  awaitedMember(groupKey: string, integration: IntegrationRef): string | undefined
  /** The last success and the last failure of an integration, over all groups. */
  integrationRecord(integration: IntegrationRef): IntegrationRecord
  deliveryState(receiver: string): DeliveryState
  heartbeats(): HeartbeatStates
  operation(): OperationalStatus & {
    /** The directory in which the server stores its state. */
    readonly directory: string
    /** The reason why writes to `directory` currently fail; undefined when they succeed. */
    readonly problem: string | undefined
    /** The quarantined files that are in `directory` at the moment, newest first. */
    readonly quarantinedFiles: readonly { readonly path: string; readonly at: Instant; readonly bytes: number }[]
  }
}

export interface ApiOptions {
  /** The path below which all routes are served. It starts with a slash and does not end with one. `/` means no prefix. */
  readonly routePrefix: string
  /** The maximum number of GET requests of the API that are served at the same time. Must be at least 1. */
  readonly getConcurrency: number
  /** The longest time that a request may take; 0 means no limit. */
  readonly timeout: Duration
  /**
   * An anchored RE2 pattern. Web pages from matching origins may use the API. When undefined, only pages from the server's own origin may.
   */
  readonly corsOrigin: string | undefined
  /** In bytes. */
  readonly maxBodySize: number
  readonly matcherMode: MatcherMode
  /** The folder with the built web page. When undefined, `/` responds with a plain HTML page. */
  readonly pageDirectory?: string | undefined
}

/** The part of the configuration that the API reads. */
export interface ApiConfig {
  readonly original: () => string
  readonly route: Route
  readonly timeIntervals: ReadonlyMap<string, readonly TimeInterval[]>
  readonly receivers: readonly (DeliveryPolicy & {
    readonly labels: LabelSet
    readonly integrations: readonly { readonly name: string; readonly index: number }[]
  })[]
  readonly global: { readonly resolveTimeout: Duration }
}

/** A group, with the data that the API needs. */
export interface GroupView {
  /** Identifies the group. It is the same object for as long as the group exists. */
  readonly identity: object
  readonly receiver: string
  readonly labels: LabelSet
  readonly routeLabels: LabelSet
  /** The names of the time intervals that currently mute the group. */
  readonly mutedBy: readonly string[]
  readonly groupKey: string
  readonly routeId: string
  readonly nextFlush: Instant
  /** Changes when an alert enters or leaves the group. */
  readonly version: number
  alerts(): Iterable<Alert>
}

/** The version information from version.ts. */
export interface ApiBuild {
  readonly version: string
  /** The Alertmanager release that the API is compatible with. */
  readonly compatibleWith: string
  readonly runtime: string
}
