// The composition root: creates and connects all parts, and closes them in reverse order. `createApp` is deliberately
// one long function without branches.

import { hostname } from 'node:os'
import { importSnapshots } from '../alertmanager-import/import-snapshots.ts'
import { AlertStore } from '../alerts/alert-store.ts'
import type { ApiDeps } from '../api/api-deps.ts'
import { type Listeners, listen } from '../api/listen.ts'
import { LiveFeed } from '../api/live/live-feed.ts'
import { ViewsFile } from '../api/page/views-file.ts'
import { type ApiServer, createServer } from '../api/server.ts'
import { SimulationWorkers } from '../api/tocsin/simulation/simulation-workers.ts'
import { CorrectedClock } from '../cluster/corrected-clock.ts'
import { SharedAlerts } from '../cluster/tables/shared-alerts.ts'
import { sharedNotificationLog } from '../cluster/tables/shared-notification-log.ts'
import { sharedRecords } from '../cluster/tables/shared-records.ts'
import { sharedSilences } from '../cluster/tables/shared-silences.ts'
import { writeSnapshot } from '../config/parts/part-snapshots.ts'
import { GroupTimers } from '../dispatch/group-timers.ts'
import { runWithinBudget } from '../event-loop/chunked.ts'
import { every, withTimeout } from '../event-loop/clock.ts'
import { FairScheduler } from '../event-loop/fair-scheduler.ts'
import { SlowMatches } from '../event-loop/slow-matches.ts'
import { WorkerPool } from '../event-loop/workers/worker-pool.ts'
import { EventBus } from '../events/event-bus.ts'
import { Heartbeats } from '../heartbeats/heartbeats.ts'
import { HistoryRecorder } from '../history/history-recorder.ts'
import { LastResults } from '../history/last-results.ts'
import { OperationalState } from '../history/operational-state.ts'
import { searchableHistory } from '../history/searchable-history.ts'
import { buildIntegration } from '../integrations/integration.ts'
import type { LabelSet } from '../model/labels/label-set.ts'
import { type Duration, second } from '../model/time/instant.ts'
import { entryKey } from '../notification-log/log-entry.ts'
import { NotificationLog } from '../notification-log/notification-log.ts'
import { workerFile } from '../package-files.ts'
import { RecordStore } from '../records/record-store.ts'
import { SilenceStore } from '../silences/silence-store.ts'
import { logEvents } from '../telemetry/log/log-events.ts'
import { Logger } from '../telemetry/log/logger.ts'
import { createMetrics } from '../telemetry/metrics/create-metrics.ts'
import { readBuildInfo } from '../version.ts'
import type { WorkerJobs } from '../worker.ts'
import { clusterView, groupViews, latestResult } from './api-sources.ts'
import { openConfigSources } from './configuration/config-sources.ts'
import { PastConfigs } from './configuration/past-configs.ts'
import { Engine } from './engine.ts'
import { automateSilences } from './features/automate-silences.ts'
import { createActions } from './features/create-actions.ts'
import { joinCluster } from './join-cluster.ts'
import { metricSources } from './metric-sources.ts'
import { type Options, resolveExternalURL } from './options.ts'
import type { Ports } from './ports.ts'
import { startTracing } from './start-tracing.ts'
import { openThreadedNetwork, prepareToSend } from './transports.ts'

/** How long a shutdown waits for notifications that are being sent. Alertmanager does not wait. */
const maxDrainTime: Duration = 5 * second

/** The longest time that the start waits for earlier log lines to be written. */
const maxLogDelay: Duration = 100

/** A running Tocsin server. */
export interface App {
  /** The HTTP server. Tests can inject requests into it before it listens. */
  readonly server: ApiServer
  /** Starts to listen. If an address is not available, throws an Error that names the address. */
  listen(): Promise<Listeners>
  /**
   * Loads the configuration file again. If the file is invalid, throws an Error with all of its problems, and the
   * previous configuration stays in force.
   */
  reload(): Promise<void>
  /** Finishes current requests, waits up to 5 s for notifications that are being sent, and closes everything. */
  close(): Promise<void>
}

/**
 * Creates and starts everything except the listeners. Throws an Error if the configuration is invalid, or if the data
 * directory cannot be used.
 */
export async function createApp(options: Options, ports: Ports): Promise<App> {
  await using opened = new AsyncDisposableStack()
  const { random, network, mail } = ports
  const clock = new CorrectedClock(ports.clock)
  const build = readBuildInfo()
  const startedAt = clock.now()
  const logger = new Logger({ ...options.log, clock, sink: ports.logSink })
  const bus = new EventBus((error, event) =>
    logger.error('An event listener failed', { event: event.type, err: error }),
  )
  opened.defer(logEvents({ bus, logger, clock, silences: options.silences.log }))
  logger.info('Starting Tocsin', { version: build.version, compatibleWith: build.compatibleWith, node: build.runtime })
  for (const warning of options.warnings) logger.warn(warning)

  const history = opened.use(options.history && ports.openHistory(options.history))
  const recorder = opened.use(
    history &&
      new HistoryRecorder({
        clock,
        bus,
        store: history,
        configText: () => writeSnapshot(engine.config),
        hasPayloads: options.history?.hasPayloads === true,
      }),
  )

  // The metrics are created first, so that they count every event. The functions that return their values use parts that are created later.
  // This is safe, because these functions are only called when the metrics are read.
  const scheduler = new FairScheduler(clock)
  const metrics = createMetrics({
    bus,
    build,
    features: options.features,
    perAlertnameLimit: options.alerts.perAlertnameLimit,
    processMetrics: ports.processMetrics,
    cluster: options.cluster || options.engine ? () => cluster : undefined,
    history: recorder && (() => recorder),
    heartbeats: () => heartbeats.states.expected,
    eventRecorder: options.features.eventRecorder ? () => ({ waiting: eventRecorder?.waiting ?? 0 }) : undefined,
    schedules: () => schedules.store.list().map((schedule) => schedules.runner.problemOf(schedule)),
    sources: metricSources(() => ({ clock, scheduler, engine, storage, silences, notificationLog, ...actions })),
  })
  opened.defer(() => metrics.close())
  const lastResults = opened.use(new LastResults({ clock, bus }))
  const operation = opened.use(new OperationalState({ clock, bus }))
  const live = opened.use(new LiveFeed({ clock, bus }))

  // Opening a large data directory blocks the event loop. A log line announces this, but only appears in time if no
  // earlier lines are waiting.
  if (ports.logSink.drained !== undefined) await withTimeout(maxLogDelay, ports.logSink.drained(), clock)
  const storage = opened.use(
    await ports.openStorage({ directory: options.storagePath, sync: options.storageSync, bus, clock }),
  )
  const records = opened.use(new RecordStore({ clock, storage }))
  const { matcherMode } = options.features
  // Clients can send regular expressions that take long to match. Separate worker threads match them, so that they do not
  // delay notifications.
  const alertMatching = opened.use(new WorkerPool<WorkerJobs>({ clock, file: workerFile }))
  const requestMatching = opened.use(new WorkerPool<WorkerJobs>({ clock, file: workerFile }))
  const slowMatches = new SlowMatches((input) => alertMatching.run('matchTexts', input))
  const silences = new SilenceStore({
    clock,
    bus,
    storage,
    limits: options.silences,
    retention: options.retention,
    mode: matcherMode,
    scheduler,
    slowMatches,
    validateLargeMatchers: (input) => requestMatching.run('validateLargeMatchers', input),
  })
  const notificationLog = opened.use(
    new NotificationLog({
      clock,
      bus,
      storage,
      retention: options.retention,
      member: options.engine?.name ?? options.cluster?.peerName,
    }),
  )
  await importSnapshots({ clock, bus, logger, storage, silences, notificationLog, directory: options.storagePath })
  const maintenance = every(clock, options.maintenanceInterval, () => {
    void silences.gc()
    void notificationLog.gc()
    void records.gc()
    actions.acknowledgements.gc()
  })
  opened.defer(() => maintenance.cancel())

  const environment = options.expandsEnvironment ? process.env : undefined
  const composers = opened.use(new WorkerPool<WorkerJobs>({ clock, file: workerFile, threads: ports.composerThreads }))
  const transports = { network: opened.use(openThreadedNetwork(ports, logger)) ?? network, mail }
  let externalURL = options.web.externalURL
  const alerts = opened.use(new AlertStore({ clock, bus, storage, ...options.alerts }))
  const groupTimers = opened.use(new GroupTimers({ clock, storage }))
  const stores = { clock, bus, records, alerts, notificationLog }
  const actions = createActions(options, ports, {
    ...stores,
    settling: () => cluster.turns.settling?.(),
    engine: () => engine,
    externalURL: () => externalURL,
  })
  const labelsOf = (fingerprint: string): LabelSet | undefined => alerts.find(fingerprint)?.labels
  const onInvalidConfig = (error: unknown): void =>
    logger.error('The web configuration file is invalid', { err: error })
  const logins = opened.use(new WorkerPool<WorkerJobs>({ clock, file: workerFile }))
  // The module is imported only if it is needed, because Node.js' TLS is slow to load.
  const webModule = options.web.configFile === '' ? undefined : await import('../api/access/open-web-config.ts')
  const web = webModule?.openWebConfig(options.web.configFile, {
    clock,
    bus,
    network,
    records,
    onInvalidConfig,
    corsOrigin: options.web.corsOrigin,
    externalURL: () => externalURL,
    comparePassword: (input, signal) => logins.run('comparePassword', input, { signal }),
  })
  const hasLogins = (): boolean => web?.access.hasLogins() === true
  const tables = [
    sharedRecords(records, scheduler),
    sharedSilences({ silences, scheduler, onProblem: (error) => bus.emit({ type: 'gossip invalid', error }) }),
    sharedNotificationLog({ notificationLog, scheduler, labelsOf }),
    new SharedAlerts({ alerts, bus, clock, scheduler }),
  ]
  const cluster = opened.use(
    await joinCluster(options, ports, {
      clock: ports.clock,
      bus,
      random,
      scheduler,
      tables,
      version: build.version,
      hasLogins: hasLogins(),
      correctClock: (by) => clock.correct(by),
    }),
  )
  const tracing = opened.use(
    startTracing({ bus, logger, openTraceExporter: ports.openTraceExporter, config: () => engine.config.tracing }),
  )
  const { loadConfig, kubernetes } = await openConfigSources(options, { clock, bus, environment })
  opened.use(kubernetes)
  const engine = new Engine({
    clock,
    bus,
    random,
    // A spread would copy the current value of the getter `externalURL`.
    buildIntegration: (entry, context) => buildIntegration(entry, Object.assign(context, transports)),
    runComposeJob: ports.composerThreads > 0 ? (input, job) => composers.run('composeMessage', input, job) : undefined,
    alerts,
    silences,
    notificationLog,
    records,
    groupTimers,
    slowMatches,
    externalURL: () => externalURL,
    traceDispatch: (count) => tracing.traceDispatch(count),
    traceStage: (stage, notification) => tracing.traceStage(stage, notification),
    traceFlush: (notification, notify) => tracing.traceFlush(notification, notify),
    traceAttempt: (delivery, integration) => tracing.traceAttempt(delivery, integration),
    turns: cluster.turns,
    isAcknowledged: (notification): boolean => actions.acknowledgements.covers(notification),
    retention: options.retention,
    startAt: startedAt + options.dispatch.startDelay,
    configFile: options.configFile,
    loadConfig,
  })
  const eventRecorder = opened.use(
    options.features.eventRecorder
      ? (await import('./start-event-recorder.ts')).startEventRecorder({
          clock,
          bus,
          scheduler,
          network,
          silences,
          engine,
          instance: hostname(),
          cluster,
          build,
        })
      : undefined,
  )
  clock.onStep((by) => {
    alerts.clockStepped(by)
    silences.clockStepped(by)
    engine.clockStepped(by)
    notificationLog.clockStepped(by)
  })
  ports.clock.onStep((by) => logger.warn('The system clock was set', { by: `${by / second}s` }))
  opened.defer(() => mail.close?.())
  opened.defer(() => engine.close())
  const heartbeats: Heartbeats = opened.use(
    new Heartbeats({
      clock,
      bus,
      network,
      alerts,
      records,
      config: () => engine.config,
      dispatchProblem: () => engine.dispatchProblem(),
      isSettling: () => cluster.turns.settling?.() !== undefined,
      externalURL: () => externalURL,
    }),
  )
  await engine.load()
  kubernetes?.attach(engine)

  const { schedules, silenceNoticesWritten } = opened.use(
    automateSilences({ clock, bus, scheduler, records, alerts, silences, slowMatches, engine, cluster, web }, ports),
  )

  const searchable = history && recorder && searchableHistory(history, recorder)
  const pastConfigs = searchable && new PastConfigs(searchable, { mode: matcherMode, environment })
  const simulator = opened.use(
    new SimulationWorkers({
      clock,
      alerts,
      silences,
      history: searchable,
      mode: matcherMode,
      expandsEnvironment: options.expandsEnvironment,
      config: () => engine.config,
      snapshot: () => writeSnapshot(engine.config),
      isClustered: () => cluster.members.length > 1,
    }),
  )
  const views = new ViewsFile(options.web.viewsFile, (error) =>
    logger.error('The views file is invalid', { err: error }),
  )
  const deps: ApiDeps = {
    clock,
    scheduler,
    bus,
    options: { ...options.web, matcherMode, pageDirectory: ports.pageDirectory },
    memoryLimit: ports.memoryLimit,
    config: () => engine.config,
    alerts,
    silences,
    groups: (budget) => groupViews(engine, clock.now(), budget),
    slowMatches: new SlowMatches((input) => requestMatching.run('matchTexts', input)),
    parseMatcherTexts: (input) => requestMatching.run('parseMatcherTexts', input),
    computeSlowMatches: (labelSets) => engine.computeSlowMatches(labelSets),
    inhibitedBy: (labels, now) => engine.inhibitedBy(labels, now),
    explain: (labels, now) => engine.explain(labels, now),
    ...actions,
    routePast: async (labels, at) => pastConfigs?.route(labels, at),
    inhibitionVersionAt: (now) => engine.inhibitionVersionAt(now),
    metrics: () => metrics.expose(),
    cluster: () => clusterView(cluster, hasLogins()),
    reload: () => engine.load(),
    ready: () => true,
    lastResult: (groupKey, integration) =>
      latestResult(lastResults.find(groupKey, integration), notificationLog.find(groupKey, integration)),
    awaitedMember: (groupKey, integration) => cluster.turns.awaited?.(entryKey(groupKey, integration)),
    deliveryState: (receiver) => engine.deliveryState(receiver),
    heartbeats: () => heartbeats.states,
    integrationRecord: (integration) => lastResults.recordOf(integration),
    operation: () => ({
      ...operation.state,
      directory: options.storagePath,
      problem: storage.problem,
      quarantinedFiles: storage.quarantinedFiles(),
    }),
    history: searchable,
    simulator,
    live,
    schedules,
    silenceNoticesWritten,
    views: () => views.read(),
    build,
    startedAt,
    observer: metrics.http,
    traceRequest: (request, handle) => tracing.traceRequest(request, handle),
  }
  const webConfig = web?.file
  const server = createServer(deps, web?.access)
  opened.defer(() => server.close())

  const resources = opened.move()
  let listeners: Listeners | undefined
  return {
    server,
    listen: async () => {
      listeners = await listen(server, { targets: options.web.listenAddresses, webConfig, clock, onInvalidConfig })
      for (const { text, tls } of listeners.addresses) logger.info('Listening on', { address: text, tls })
      externalURL = externalURLOf(options.web, listeners)
      prepareToSend(engine.config, ports)
      // The history's thread starts now, and not in the middle of the alerts that clients resend after a restart.
      void recorder?.flush()
      void runWithinBudget(silences.prepareQueries(), scheduler.startJob())
      return listeners
    },
    reload: () => engine.load(),
    close: async () => {
      live.close()
      await listeners?.close()
      // A load after the stop would start groups again.
      await kubernetes?.[Symbol.asyncDispose]()
      engine.stop()
      await withTimeout(maxDrainTime, engine.drained(), clock)
      await resources.disposeAsync()
    },
  }
}

/**
 * Returns the external URL. The default URL contains the port. If the configured port is 0, the actual port is known
 * only after the server has started to listen.
 */
function externalURLOf({ externalURL, externalURLGiven }: Options['web'], { addresses }: Listeners): string {
  return externalURLGiven ? externalURL : resolveExternalURL({ external: '', port: addresses[0]?.port, hostname })
}
