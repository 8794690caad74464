// Connects tracing with the configuration: each load replaces the exporter.

import type { EventBus } from '../events/event-bus.ts'
import type { Logger } from '../telemetry/log/logger.ts'
import type { TraceExporter } from '../tracing/span.ts'
import { Tracing } from '../tracing/tracing.ts'
import type { TracingConfig } from '../tracing/tracing-schema.ts'
import type { Ports } from './ports.ts'

export interface StartTracingOptions {
  readonly bus: EventBus
  readonly logger: Logger
  readonly openTraceExporter: Ports['openTraceExporter']
  /** Returns the section `tracing` of the configuration in force. */
  readonly config: () => TracingConfig
}

/** Call this function before the configuration is loaded: the event `config loaded` makes it open the exporter. */
export function startTracing({ bus, logger, openTraceExporter, config }: StartTracingOptions): Tracing {
  const tracing = new Tracing()
  const onFailure = (error: string): void => logger.warn('Traces could not be sent', { err: error })
  let opened: Promise<void> = Promise.resolve()
  bus.on('config loaded', ({ isPartial }) => {
    if (isPartial) return
    const settings = config()
    const { endpoint } = settings
    opened = opened.then(async () => {
      const exporter = endpoint === '' ? undefined : await open(settings)
      await tracing.use(exporter)
      if (exporter !== undefined) logger.info('Traces are sent', { endpoint })
    })
  })
  return tracing

  async function open(settings: TracingConfig): Promise<TraceExporter | undefined> {
    try {
      return await openTraceExporter?.(settings, onFailure)
    } catch (error) {
      onFailure(error instanceof Error ? error.message : String(error))
      return undefined
    }
  }
}
