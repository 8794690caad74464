// The contract between the server and a feature. A feature is a function in the entry file of its folder. The type of
// its parameter declares what it needs, and it returns what it contributes. feature-list.ts names all features, and no
// other part of the server names any.

import type { LookupFunction } from 'node:net'
import type { AlertStore } from '../alerting/alerts/alert-store.ts'
import type { Capacity } from '../alerting/capacity/capacity.ts'
import type { ListResources } from '../alerting/config/parts/parts-loader.ts'
import type { Coordinator, CoordinatorOptions } from '../alerting/coordinator/coordinator.ts'
import type { NotificationLog } from '../alerting/notification-log/notification-log.ts'
import type { TraceStage } from '../alerting/pipeline/stage.ts'
import type { SilenceStore } from '../alerting/silences/silence-store.ts'
import type { ApiDeps } from '../api/api-deps.ts'
import type { ViewsFile } from '../api/page/views-file.ts'
import type { TraceRequest } from '../api/plugins/traced-requests.ts'
import type { OperationSection } from '../api/tocsin/operation.ts'
import type { TocsinRoute } from '../api/tocsin/tocsin-route.ts'
import type { WebConfigFile } from '../api/web/web-config-file.ts'
import type * as w from '../api/wire.ts'
import type { Membership } from '../cluster/membership.ts'
import type { MailTransport } from '../integrations/mail.ts'
import type { Alert } from '../model/alert.ts'
import type { Problems } from '../model/conditions.ts'
import type { EventBus, Listeners } from '../model/events/event-bus.ts'
import type { LabelSet } from '../model/labels/label-set.ts'
import type { Instant } from '../model/time/instant.ts'
import type { Chunked } from '../platform/event-loop/chunked.ts'
import type { Clock } from '../platform/event-loop/clock.ts'
import type { FairScheduler } from '../platform/event-loop/fair-scheduler.ts'
import type { RefreshTokens } from '../platform/network/http-client/oauth2/refresh-tokens.ts'
import type { SystemAuthorities } from '../platform/network/http-client/system-authorities.ts'
import type { Network } from '../platform/network/network.ts'
import type { RecordStore } from '../platform/records/record-store.ts'
import type { Storage } from '../platform/storage/storage.ts'
import type { Metric } from '../platform/telemetry/exposition.ts'
import type { Logger } from '../platform/telemetry/logger.ts'
import type { BuildInfo } from '../platform/version.ts'

/**
 * It is called when the stores are open, but before the server joins its cluster and loads its configuration. Work that
 * needs the configuration belongs in `start`. If it throws, the server does not start.
 */
export type Feature<Needs, Result extends Contribution = Contribution> = (needs: Needs) => Result | Promise<Result>

/**
 * What a feature can declare with `Pick`. It can also declare `options` and `ports`, with the fields of those in
 * src/app that it uses.
 */
export interface Services {
  readonly clock: Clock
  readonly bus: EventBus
  readonly logger: Logger
  readonly scheduler: FairScheduler
  readonly build: BuildInfo
  readonly network: Network
  readonly mail: MailTransport
  /** What a feature needs for clients of its own. Undefined if `network` and `mail` make no real connections. */
  readonly connections:
    | {
        readonly lookup: LookupFunction
        readonly authorities: SystemAuthorities
        readonly refreshTokens: RefreshTokens
      }
    | undefined
  /** The default is final only when the server listens. */
  readonly externalURL: () => string
  readonly storage: Storage
  readonly capacity: Capacity
  readonly records: RecordStore
  readonly alerts: AlertStore
  readonly silences: SilenceStore
  readonly notificationLog: NotificationLog
  readonly coordinator: Coordinator
  readonly membership: Membership
  /** What the handlers of the API read. */
  readonly api: ApiDeps
  /** Undefined without --web.config.file and --config.overlay. */
  readonly webConfig: WebConfigFile | undefined
  readonly views: Pick<ViewsFile, 'problem'>
  /** The features before this one in the list. */
  readonly installed: {
    readonly all: readonly Contribution[]
    /** Throws an Error if the feature is not installed yet. */
    of<Result extends Contribution>(feature: Feature<never, Result>): Result
  }
}

/** What a feature adds to the server. All of it is optional. */
export interface Contribution {
  /** Below /api/tocsin/v1. */
  readonly routes?: readonly TocsinRoute[]
  readonly metrics?: readonly Metric[]
  /** Updates the metrics. */
  readonly counts?: Listeners
  readonly logLines?: Listeners
  /** Fields for GET /api/tocsin/v1/operation. */
  readonly operation?: OperationSection
  /** Fields and sentences for the explanation of an alert. */
  readonly explanation?: ExplanationSection
  /** Parts of the configuration that are not files. At most one feature has them. */
  readonly configResources?: ListResources
  /** Whether the feature has just imported the data of an Alertmanager. */
  readonly hasImported?: boolean
  /** At most one feature has it. */
  readonly tracer?: Tracer
  /** Returns the conditions of src/model/conditions.ts that hold, as far as only this feature knows them. */
  problems?(): Problems
  /** Whether the alert of a notice or of a digest says something that is no longer true. It is then not sent. */
  isNoticeOutdated?(alert: Alert): boolean
  /**
   * Resolves when what the feature makes of the last change of a silence is on disk. The response to the change waits
   * for it.
   */
  silenceChangeWritten?(): Promise<unknown> | undefined
  /** Called when the first configuration is in force. */
  start?(): void
  /** Called when the server listens. */
  listening?(): void
  /**
   * Returns a promise while the feature's state is not in force yet. Until then, no group is flushed, and the server is
   * not ready.
   */
  catchingUp?(): Promise<void> | undefined
  /** Called at each --data.maintenance-interval. */
  maintain?(): void
  /** Called at the shutdown, before the groups stop. */
  stop?(): Promise<void>
  /** Called when no notification is being sent any more, and before the stores close. Later features come first. */
  dispose?(): void | Promise<void>
}

export interface ExplanationSection {
  readonly fields?: w.Fields
  /** Computes what the explanation needs, and keeps it until the result is disposed. */
  prepare?(labels: LabelSet, at: Instant): Promise<Disposable | { readonly problem: string }>
  /** @param at now, or a later time */
  explain(labels: LabelSet, at: Instant): ExplanationAddition | Chunked<ExplanationAddition>
}

export interface ExplanationAddition {
  readonly fields?: object
  readonly sentences: readonly string[]
}

/** Creates the spans of requests, routing, flushes, stages and attempts. */
export interface Tracer extends Required<Pick<CoordinatorOptions, 'traceDispatch'>> {
  readonly traceFlush: NonNullable<CoordinatorOptions['traceFlush']>
  readonly traceStage: TraceStage
  readonly traceAttempt: NonNullable<CoordinatorOptions['traceAttempt']>
  readonly traceRequest: TraceRequest
}
