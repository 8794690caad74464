// The dependencies of the API: stores, functions of the coordinator, and command line options. Each part of the API has
// an interface with only the dependencies that it uses.

import type { AlertStore } from '../alerting/alerts/alert-store.ts'
import type { Capacity } from '../alerting/capacity/capacity.ts'
import type { Route } from '../alerting/routing/route.ts'
import type { SilenceStore } from '../alerting/silences/silence-store.ts'
import type { Alert } from '../model/alert.ts'
import type { DeliveryPolicy, DeliveryState } from '../model/delivery-policy.ts'
import type { EventBus } from '../model/events/event-bus.ts'
import type { IntegrationRef } from '../model/integration-name.ts'
import type { Fingerprint } from '../model/labels/fingerprint.ts'
import type { LabelSet } from '../model/labels/label-set.ts'
import type { MatcherMode } from '../model/matchers/matcher-parser.ts'
import type { Duration, Instant } from '../model/time/instant.ts'
import type { TimeInterval } from '../model/time/time-interval.ts'
import type { Clock } from '../platform/event-loop/clock.ts'
import type { FairScheduler } from '../platform/event-loop/fair-scheduler.ts'
import type { SlowMatches } from '../platform/event-loop/slow-matches.ts'
import type { TimeBudget } from '../platform/event-loop/time-budget.ts'
import type { HttpObserver } from './http-metrics.ts'
import type { LiveFeed } from './live/live-feed.ts'
import type { TraceRequest } from './plugins/traced-requests.ts'
import type { IntegrationRecord, NotificationResult } from './read-model/last-results.ts'
import type { OperationalStatus } from './read-model/operational-state.ts'
import type { RefusalWatch } from './refused-posts.ts'
import type { WireViews } from './tocsin/views-schema.ts'
import type { MatcherTexts, ParsedMatcherTexts } from './v2/parse-matcher-texts.ts'

/** All dependencies of the HTTP server. */
export interface ApiDeps extends AlertSources, ManagementDeps, ResultSources {
  readonly options: ApiOptions
  readonly live: Pick<LiveFeed, 'cursor' | 'connect'>
  /** Returns how many bytes the process can still use. Unlimited by default. */
  readonly freeMemory?: (() => number) | undefined
  /** Receives the metrics of requests. */
  readonly observer?: HttpObserver
  /** Traces requests. Absent in tests that need no traces. */
  readonly traceRequest?: TraceRequest
  /** Resolves when what features make of the last change of a silence is on disk, so that a crash cannot lose it. */
  silenceChangeWritten?(): Promise<unknown>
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
  /** What the stores may take on. Undefined if there is no limit. */
  readonly capacity?: Pick<Capacity, 'share' | 'refusals' | 'refusesToEnter'> | undefined
  /** The configuration that is currently loaded. */
  config(): ApiConfig
  readonly refusals: Pick<RefusalWatch, 'answered' | 'problem'>
  readonly alerts: Pick<AlertStore, 'put' | 'get' | 'all' | 'size' | 'version' | 'subscribe' | 'isRestored'>
  readonly silences: Pick<
    SilenceStore,
    | 'write'
    | 'expireVersion'
    | 'validate'
    | 'hasExisted'
    | 'rows'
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
   * Matches slow regular expressions of routes and inhibition rules with these labels, in a worker thread. Must be
   * called before alerts with these labels are stored or explained. Returns undefined if there is nothing to wait for.
   */
  computeSlowMatches(labelSets: readonly LabelSet[]): Promise<void> | undefined
  isAcknowledged(fingerprint: Fingerprint): boolean
  /** Returns all current groups, in the order of their routes. */
  groups(budget: TimeBudget): Promise<readonly GroupView[]>
  /** Returns the fingerprints of the alerts that inhibit an alert with these labels. */
  inhibitedBy(labels: LabelSet, now: Instant): readonly Fingerprint[]
  /** Returns a value that changes whenever `inhibitedBy` may return a different result, also through a reload. */
  inhibitionVersionAt(now: Instant): unknown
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
  /** Why notifications may be sent more than once. Undefined while all instances reach each other. */
  readonly problem: string | undefined
  /** See `Cluster.stopped`. */
  readonly stopped?: readonly string[] | undefined
  /**
   * Undefined if the instances do not reach each other through an engine. Its problem is undefined while the engine can
   * be used.
   */
  readonly engine?: { readonly problem: string | undefined } | undefined
  /** Whether the server has logins, but everyone who reaches its cluster port can join the cluster. */
  readonly bypassesLogins?: boolean
  /** How far the clocks of the other instances are ahead of this machine's clock. */
  readonly clockOffset: Duration
  /** All instances, including this one. */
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
export interface ResultSources {
  /** The result of the last notification that an integration sent for a group; undefined when there is none. */
  lastResult(groupKey: string, integration: IntegrationRef): NotificationResult | undefined
  /**
   * The name of the instance that has to notify the integration first, while this one waits. Undefined when it does not
   * wait.
   */
  awaitedInstance(groupKey: string, integration: IntegrationRef): string | undefined
  /** The last success and the last failure of an integration, over all groups. */
  integrationRecord(integration: IntegrationRef): IntegrationRecord
  deliveryState(receiver: string): DeliveryState
  operation(): OperationalStatus & {
    /** The directory in which the server stores its state. */
    readonly directory: string
    /** The reason why writes to `directory` currently fail; undefined when they succeed. */
    readonly problem: string | undefined
    /** The quarantined files that are in `directory` at the moment, newest first. */
    readonly quarantinedFiles: readonly { readonly path: string; readonly at: Instant; readonly bytes: number }[]
    /** The URL with which links in notifications begin, if --web.external-url is not set. */
    readonly defaultExternalURL?: string
    /** Whether the server has started without any firing alert. */
    readonly hasStartedEmpty?: boolean
  }
}

export interface ApiOptions {
  /** The path below which all routes are served. It has a leading slash, but no trailing one. `/` means no prefix. */
  readonly routePrefix: string
  /** The maximum number of GET requests of the API that are served at the same time. Must be at least 1. */
  readonly getConcurrency: number
  /** The longest time that a request may take; 0 means no limit. */
  readonly timeout: Duration
  /**
   * An anchored RE2 pattern. Web pages from matching origins may use the API. When undefined, only pages from the
   * server's own origin may.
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
  /** If the receiver is a rota: the member who is on call, and the group's key there. */
  readonly onCall?: { readonly receiver: string; readonly groupKey: string } | undefined
  readonly labels: LabelSet
  readonly routeLabels: LabelSet
  /** The names of the time intervals that currently mute the group. */
  readonly mutedBy: readonly string[]
  readonly groupKey: string
  readonly routeId: string
  /** Whether the route escalates, or the receiver has acknowledge links. */
  readonly expectsAcknowledgement?: boolean
  readonly nextFlush: Instant
  /** Changes when an alert enters or leaves the group. */
  readonly version: number
  alerts(): Iterable<Alert>
  /**
   * When the receiver is notified next if no alert changes. Undefined if that cannot be predicted. It costs as much as
   * a flush.
   */
  nextNotification(): Instant | undefined
  /** Returns those of its alerts that the receiver has not been sent. */
  unsent(alerts: readonly Alert[]): readonly Alert[]
  /**
   * Returns a function that names the escalation steps and fallbacks which an alert has reached. Undefined if the group
   * has none.
   */
  furtherReceivers(): ((alert: Alert) => readonly string[]) | undefined
}

/** The version information from version.ts. */
export interface ApiBuild {
  readonly version: string
  /** The Alertmanager release that the API is compatible with. */
  readonly compatibleWith: string
  readonly runtime: string
}
