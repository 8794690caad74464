// The composition root: creates and connects all parts, and closes them in reverse order. `createApp` is deliberately
// one long function without branches.

import { hostname } from 'node:os'
import { join } from 'node:path'
import { configLoader } from '../alerting/config/load-config.ts'
import { Coordinator } from '../alerting/coordinator/coordinator.ts'
import { coreMetrics } from '../alerting/telemetry/core-metrics.ts'
import { logEvents } from '../alerting/telemetry/log-events.ts'
import { metricSources } from '../alerting/telemetry/metric-sources.ts'
import { accessMetrics } from '../api/access/access-metrics.ts'
import type { ApiDeps } from '../api/api-deps.ts'
import { httpMetrics } from '../api/http-metrics.ts'
import { type Listeners, listen } from '../api/listen.ts'
import { LiveFeed } from '../api/live/live-feed.ts'
import { ViewsFile } from '../api/page/views-file.ts'
import { LastResults } from '../api/read-model/last-results.ts'
import { OperationalState } from '../api/read-model/operational-state.ts'
import { RefusalWatch } from '../api/refused-posts.ts'
import { type ApiServer, createServer } from '../api/server.ts'
import { CorrectedClock } from '../cluster/corrected-clock.ts'
import { Membership } from '../cluster/membership.ts'
import { features } from '../features/feature-list.ts'
import { InstalledFeatures } from '../features/installed-features.ts'
import { sendStoredMails } from '../integrations/send-stored-mails.ts'
import { isResolvedAt } from '../model/alert.ts'
import { EventBus } from '../model/events/event-bus.ts'
import { type Duration, second } from '../model/time/instant.ts'
import { reportBug } from '../platform/bug-reports.ts'
import { runWithinBudget } from '../platform/event-loop/chunked.ts'
import { every, withTimeout } from '../platform/event-loop/clock.ts'
import { FairScheduler } from '../platform/event-loop/fair-scheduler.ts'
import { SlowMatches } from '../platform/event-loop/slow-matches.ts'
import { storageCounters, storageGauges } from '../platform/storage/storage-metrics.ts'
import { Logger } from '../platform/telemetry/logger.ts'
import { MetricRegistry } from '../platform/telemetry/metric-registry.ts'
import { readBuildInfo } from '../platform/version.ts'
import { apiSources, trackDeliveriesOfOthers } from './api-sources.ts'
import { joinCluster, membershipMetrics, sharedTables } from './join-cluster.ts'
import { openStores } from './open-stores.ts'
import { localURL, resolveExternalURL } from './options/external-url.ts'
import type { Options } from './options.ts'
import { overlayOptions } from './overlay-options.ts'
import type { Ports } from './ports.ts'
import { Readiness } from './readiness.ts'
import { trackDestinations } from './track-destinations.ts'
import { openTransports, prepareToSend } from './transports.ts'
import { openWebAccess } from './web-access.ts'

/** How long a shutdown waits for requests and attempts under way, in all. Alertmanager does not wait. */
const maxDrainTime: Duration = 5 * second

/** A running Tocsin server. */
export interface App {
  /** The HTTP server. Tests can inject requests into it before it listens. */
  readonly server: ApiServer
  readonly metrics: Pick<MetricRegistry, 'all'>
  /** See `Coordinator.overdueGroupsFlushed`. Await it before `listen`. */
  overdueGroupsFlushed(): Promise<unknown>
  /** Starts to listen. If an address is not available, throws an Error that names the address. */
  listen(): Promise<Listeners>
  /** Resolves when the code that `listen` has begun to load for the configured integrations is loaded. */
  prepared(): Promise<unknown>
  /**
   * Loads the configuration file again. If the file is invalid, throws an Error with all of its problems, and the
   * previous configuration stays in force.
   */
  reload(): Promise<void>
  /** Waits up to 5 s for current requests and for notifications that are being sent, and closes everything. */
  close(): Promise<void>
}

/**
 * Creates and starts everything except the listeners. Throws an Error if the configuration is invalid, or if the data
 * directory cannot be used.
 */
export async function createApp(options: Options, ports: Ports): Promise<App> {
  await using opened = new AsyncDisposableStack()
  const { random, network, mail, connections } = ports
  const { matcherMode } = options.features
  const clock = new CorrectedClock(ports.clock)
  const scheduler = new FairScheduler(clock)
  const build = readBuildInfo()
  const startedAt = clock.now()
  const logger = new Logger({ ...options.log, clock, sink: ports.logSink })
  // If a listener of the reports fails, a report about that would fail again.
  const bus = new EventBus((error, { type }) => type !== 'bug reported' && reportBug(error, `listener of ${type}`))
  opened.defer(ports.onBugReport((report) => bus.emit({ type: 'bug reported', ...report })))
  opened.defer(logEvents({ bus, logger, silences: options.silences.log }))
  logger.info('Starting Tocsin', { version: build.version, compatibleWith: build.compatibleWith, node: build.runtime })
  for (const warning of options.warnings) logger.warn(warning)
  let { externalURL } = options.web
  const basics = { clock, bus, logger, scheduler, build, network, mail, connections, externalURL: () => externalURL }

  const metrics = opened.use(new MetricRegistry(bus, build, ports.processMetrics))
  metrics.add(storageCounters())
  const lastResults = opened.use(new LastResults(basics))
  const operation = opened.use(new OperationalState(basics))
  const live = opened.use(new LiveFeed(basics))
  const { requestMatching, ...stores } = await openStores(options, ports, basics, opened)
  const { storage, records, alerts, silences, notificationLog } = stores
  opened.defer(sendStoredMails({ clock, logger, storage, mail }).cancel)
  const web = await openWebAccess(options, { ...basics, records }, opened)

  const transports = openTransports(ports, { ...basics, capacity: stores.capacity }, opened)
  const membership = opened.use(new Membership(basics))
  const installed = opened.use(new InstalledFeatures(bus))
  const readiness = new Readiness([membership.turns.settling, installed.hooks.catchingUp])
  const coordinator = new Coordinator({
    ...basics,
    ...stores,
    ...transports,
    ...installed.tracer,
    random,
    compactHeap: ports.compactHeap,
    turns: { ...membership.turns, settling: () => readiness.pending() },
    isNoticeOutdated: installed.hooks.isNoticeOutdated,
    isAlone: () => membership.cluster.members.length <= 1,
    retention: options.retention,
    peerTimeout: (options.cluster ?? options.engine)?.peerTimeout,
    startAt: startedAt + options.dispatch.startDelay,
    startedAt,
    configFile: options.configFile,
    loadConfig: configLoader(options.configFile, {
      clock,
      mode: matcherMode,
      environment: environmentOf(options),
      ...overlayOptions(options),
      partsDirectory: join(options.storagePath, 'config-parts'),
      resources: installed.hooks.configResources,
    }),
  })
  opened.defer(() => coordinator.close())
  const parts = { ...basics, ...stores, coordinator, membership }
  trackDeliveriesOfOthers({ ...parts, lastResults })
  trackDestinations({ ...parts, lastResults })
  clock.onStep((by) => {
    for (const part of [alerts, silences, coordinator, notificationLog]) part.clockStepped(by)
  })
  ports.clock.onStep((by) => logger.warn('The system clock was set', { by: `${by / second}s` }))

  const http = httpMetrics()
  const views = new ViewsFile(options.web.viewsFile, (err) => logger.error('The views file is invalid', { err }))
  const refusals = opened.use(new RefusalWatch({ clock, bus, onGap: () => void coordinator.unconfirmed.rejected() }))
  const hasStartedEmpty = Iterator.from(alerts.all()).every((alert) => isResolvedAt(alert, startedAt))
  const api: ApiDeps = {
    refusals,
    ...apiSources({ ...parts, lastResults, hasLogins: web.hasLogins }),
    clock,
    scheduler,
    bus,
    build,
    startedAt,
    alerts,
    silences,
    live,
    options: { ...options.web, matcherMode, pageDirectory: ports.pageDirectory },
    memoryLimit: ports.memoryLimit,
    capacity: stores.capacity,
    freeMemory: ports.freeMemory,
    slowMatches: new SlowMatches((input) => requestMatching.run('matchTexts', input)),
    parseMatcherTexts: (input) => requestMatching.run('parseMatcherTexts', input),
    metrics: () => metrics.expose(),
    operation: () => ({
      ...operation.state,
      hasStartedEmpty,
      directory: options.storagePath,
      problem: storage.problem,
      quarantinedFiles: storage.quarantinedFiles(),
      ...(!options.web.externalURLGiven && { defaultExternalURL: externalURL }),
    }),
    views: () => views.read(),
    observer: http.observer,
    ready: () => readiness.isReady,
    silenceChangeWritten: installed.hooks.silenceChangeWritten,
    traceRequest: installed.tracer.traceRequest,
  }
  metrics.add(...coreMetrics({ ...options.alerts, features: options.features, sources: metricSources(parts) }))
  metrics.add(storageGauges(storage), accessMetrics(), ...membershipMetrics(options, membership), http)

  await installed.install(features, { ...parts, api, webConfig: web.file, views, installed, options, ports })
  metrics.add(installed)
  await joinCluster(
    options,
    ports,
    {
      clock: ports.clock,
      bus,
      logger,
      random,
      scheduler,
      storage,
      membership,
      web,
      tables: sharedTables(options, parts),
      version: build.version,
      configHash: () => membership.configHash,
      hasImported: installed.all.some(({ hasImported }) => hasImported),
      correctClock: (by) => clock.correct(by),
    },
    opened,
  )
  await coordinator.load()
  installed.announce('start')
  const maintenance = every(clock, options.maintenanceInterval, () => {
    for (const store of [silences, records]) void store.gc()
    // After a long downtime, the first flushes need the expired entries to send the ends of their alerts.
    const resumedAt = Math.max(coordinator.unconfirmed.receivingSince, startedAt + options.dispatch.startDelay)
    const hasResumed = clock.now() > resumedAt + second
    coordinator.gc()
    if (hasResumed) void notificationLog.gc()
    installed.announce('maintain')
  })
  opened.defer(() => maintenance.cancel())
  const server = createServer(api, { access: web.access, ...installed.serverExtensions })
  opened.defer(() => server.close())

  const resources = opened.move()
  const listening = new AsyncDisposableStack()
  let prepared: Promise<unknown> = Promise.resolve()
  return {
    server,
    metrics,
    overdueGroupsFlushed: () => coordinator.overdueGroupsFlushed(),
    prepared: () => prepared,
    listen: async () => {
      const listeners = await listen(server, {
        targets: options.web.listenAddresses,
        webConfig: web.file,
        clock,
        onHandshakeFailed: (address, cause) => refusals.handshakeFailed(address, cause),
      })
      listening.defer(() => listeners.close())
      for (const { text, tls } of listeners.addresses)
        logger.info('Listening on', { address: text, tls, url: localURL({ text, tls }, options.web.routePrefix) })
      externalURL = externalURLOf(options.web, listeners)
      prepared = prepareToSend(coordinator.config, ports)
      installed.announce('listening')
      void runWithinBudget(silences.prepareQueries(), scheduler.startJob())
      return listeners
    },
    reload: () => coordinator.load(),
    close: async () => {
      const deadline = clock.now() + maxDrainTime
      live.close()
      await listening.disposeAsync()
      await installed.stop()
      coordinator.stop()
      await withTimeout(deadline - clock.now(), coordinator.deliveries.loops.drained(), clock)
      await resources.disposeAsync()
    },
  }
}

/**
 * Returns the external URL. The default URL contains the port. If the configured port is 0, the actual port is known
 * only after the server has started to listen.
 */
function externalURLOf({ externalURL, externalURLGiven }: Options['web'], { addresses }: Listeners): string {
  return externalURLGiven ? externalURL : resolveExternalURL({ external: '', port: addresses[0]?.port, hostname }).url
}

function environmentOf({ expandsEnvironment }: Options): NodeJS.ProcessEnv | undefined {
  return expandsEnvironment ? process.env : undefined
}
