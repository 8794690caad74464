// Runs the server in this process until a signal or an uncaught error ends it.

import path from 'node:path'
import { type Duration, second } from '../model/time/instant.ts'
import { reportIfBug } from '../platform/bug-reports.ts'
import { type Clock, SystemClock, type Timer } from '../platform/event-loop/clock.ts'
import { ConfigError } from '../platform/schema/config-error.ts'
import type { DiskThread } from '../platform/storage/sqlite/disk-thread.ts'
import { descriptorWriter, LogOutput } from '../platform/telemetry/log-output.ts'
import { Logger } from '../platform/telemetry/logger.ts'
import { type App, createApp } from './create-app.ts'
import { isUnreadable } from './name-file-flags.ts'
import type { Options } from './options.ts'
import { systemPorts } from './ports.ts'
import { RestartPolicy } from './restart-policy.ts'
import { applyV8Settings } from './v8-settings.ts'

const stderr = 2

/** The delay before a write to a full pipe is retried. */
const logRetryDelay: Duration = 0.05 * second

/** How long an exiting process waits until the last log lines are written. The reader of the log may have stalled. */
const maxLogDrainTime: Duration = second

/**
 * Runs the server until SIGTERM or SIGINT, and reloads the configuration on SIGHUP. Resolves with the exit code, which
 * is 1 if the start failed and 0 otherwise.
 */
export async function serve(options: Options, disk: DiskThread): Promise<number> {
  const clock = new SystemClock()
  const output = logOutput(clock)
  const logger = new Logger({ ...options.log, clock, sink: output })
  using restarts = new RestartPolicy({ clock, logger, exit: () => process.exit(1) })
  process.on('uncaughtException', (error) => restarts.uncaughtException(error))
  process.on('unhandledRejection', (error) => restarts.unhandledRejection(error))
  const shutdown = shutdownSignal()
  const onReload = reloadSignal()
  try {
    const starting = createApp(options, systemPorts({ clock, logSink: output, disk }))
    const app = await Promise.race([starting, shutdown])
    if (typeof app === 'string') exitDuringStart(app, logger, output)
    // The error can be ignored, because the coordinator emits an event about a refused configuration, and this event is
    // logged.
    onReload(() => void app.reload().catch(() => {}))
    await run(app, { clock, logger, shutdown })
    return 0
  } catch (error) {
    logger.error('Tocsin could not run', { err: describe(error, options) })
    return 1
  } finally {
    const timeout = clock.at(clock.now() + maxLogDrainTime, () => output.flushSync())
    await output.drained()
    timeout.cancel()
  }
}

async function run(
  app: App,
  {
    clock,
    logger,
    shutdown,
  }: { readonly clock: Clock; readonly logger: Logger; readonly shutdown: Promise<NodeJS.Signals> },
): Promise<void> {
  let settings: Timer | undefined
  try {
    await app.overdueGroupsFlushed()
    await app.listen()
    await app.prepared()
    settings = applyV8Settings(clock, process.constrainedMemory())
    logger.info('Stopping', { signal: await shutdown })
  } finally {
    settings?.cancel()
    await app.close()
  }
}

/**
 * Exits without waiting for the rest of the start. This is safe: the server has not answered any client yet, and the
 * files in the data directory are consistent at any time.
 */
function exitDuringStart(signal: NodeJS.Signals, logger: Logger, output: LogOutput): never {
  logger.info('Stopping during the start', { signal })
  output.flushSync()
  // `process.exit` would wait for the disk thread, which may be waiting for another process to release a database. So
  // the signal itself ends the process. Only the first process of a container survives it.
  process.removeAllListeners(signal).kill(process.pid, signal)
  process.exit(0)
}

function logOutput(clock: Clock): LogOutput {
  const output = new LogOutput({
    writer: descriptorWriter(stderr),
    pause: (resume) => clock.at(clock.now() + logRetryDelay, resume),
  })
  process.on('exit', () => output.flushSync())
  return output
}

/**
 * Returns the function that sets the handler of SIGHUP. A signal that arrives before that is passed on then, because
 * the start may have read the configuration already.
 */
function reloadSignal(): (handler: () => void) => void {
  let isPending = false
  process.once('SIGHUP', () => {
    isPending = true
  })
  return (handler) => {
    process.on('SIGHUP', handler)
    if (isPending) handler()
  }
}

function shutdownSignal(): Promise<NodeJS.Signals> {
  return new Promise((resolve) => {
    for (const signal of ['SIGTERM', 'SIGINT'] as const) {
      const earlyHandlers = process.listeners(signal)
      // The handler must stay after the first signal. Ctrl-C under npm arrives twice, from the terminal and from npm,
      // and the second signal would kill a process without a handler.
      process.on(signal, () => resolve(signal))
      // These handlers were installed by main.ts. They are removed only after the new handler was added: without any
      // handler, Node.js would drop a signal that has already arrived.
      for (const handler of earlyHandlers) process.off(signal, handler)
    }
  })
}

/**
 * Describes an error for the log. The description of a refused configuration is short, because its problems have
 * already been logged, line by line. Those of the other files have not.
 */
function describe(error: unknown, { web, cluster, engine, configFile, overlayFile }: Options): string {
  const otherFiles = [web.configFile, overlayFile, cluster?.tlsConfigFile, engine?.configFile]
  if (!(error instanceof ConfigError) || error.problems.some(({ file }) => otherFiles.includes(file)))
    return reportIfBug(error, 'start')
  return error.problems.some((problem) => problem.file === configFile && isUnreadable(problem))
    ? `cannot read ${path.resolve(configFile)}: name the configuration file with --config.file`
    : 'the configuration was refused'
}
