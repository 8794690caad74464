// Sends spans to a collector with OTLP. This is the only file that knows the packages of OpenTelemetry. They are loaded when a configuration
// has a section `tracing`.

import { checkServerIdentity, createSecureContext } from 'node:tls'
import type { ChannelCredentials } from '@grpc/grpc-js'
import { type Context, ROOT_CONTEXT, SpanKind, SpanStatusCode, trace } from '@opentelemetry/api'
import { parseTraceParent, setGlobalErrorHandler } from '@opentelemetry/core'
import { CompressionAlgorithm } from '@opentelemetry/otlp-exporter-base'
import { defaultResource, resourceFromAttributes } from '@opentelemetry/resources'
import {
  BatchSpanProcessor,
  ParentBasedSampler,
  type SpanExporter,
  TraceIdRatioBasedSampler,
  TracerProvider,
} from '@opentelemetry/sdk-trace'
import type { TracingConfig } from '../../alerting/config/schema/tracing-schema.ts'
import { errorMessage } from '../../model/error-message.ts'
import type { Duration } from '../../model/time/instant.ts'
import { type Clock, withTimeout } from '../../platform/event-loop/clock.ts'
import { checkTls, readTlsMaterial, tlsConnectOptions } from '../../platform/network/http-client/tls.ts'
import type { Span, SpanOptions, TraceExporter } from './span.ts'

export interface OtlpExporterOptions {
  readonly clock: Clock
  /** The version of Alertmanager that Tocsin is compatible with. */
  readonly version: string
  /** Called when spans could not be sent. They are lost. */
  readonly onFailure: (error: string) => void
}

/** How long `close` waits for the collector. Alertmanager waits as long. */
const closeTimeout: Duration = 5000

const kinds = { internal: SpanKind.INTERNAL, server: SpanKind.SERVER, client: SpanKind.CLIENT }

/** Connects to the collector with the first spans. Rejects if a certificate or a header is unusable. */
export async function openOtlpExporter(
  config: TracingConfig,
  { clock, version, onFailure }: OtlpExporterOptions,
): Promise<TraceExporter> {
  setGlobalErrorHandler((error) => onFailure(errorMessage(error)))
  const provider = new TracerProvider({
    sampler: new ParentBasedSampler({ root: new TraceIdRatioBasedSampler(config.samplingFraction) }),
    // The service has the name that dashboards and alerts of Alertmanager's users look for.
    resource: defaultResource().merge(
      resourceFromAttributes({ 'service.name': 'alertmanager', 'service.version': version }),
    ),
    spanProcessors: [new BatchSpanProcessor({ exporter: await createExporter(config) })],
  })
  const tracer = provider.getTracer('tocsin')
  return {
    start: (name, { kind, attributes, parent }) =>
      spanOf(tracer.startSpan(name, { kind: kinds[kind], attributes }, contextOf(parent))),
    close: () =>
      withTimeout(
        closeTimeout,
        provider.shutdown().catch(() => {}),
        clock,
      ),
  }
}

function spanOf(span: ReturnType<ReturnType<TracerProvider['getTracer']>['startSpan']>): Span {
  const { traceId, spanId, traceFlags } = span.spanContext()
  return {
    traceparent: `00-${traceId}-${spanId}-0${traceFlags}`,
    setAttributes: (attributes) => void span.setAttributes(attributes),
    end(error) {
      if (error !== undefined) span.setStatus({ code: SpanStatusCode.ERROR, message: error })
      span.end()
    },
  }
}

function contextOf(parent: SpanOptions['parent']): Context {
  const header = typeof parent === 'object' ? parent.traceparent : parent
  const context = header === undefined ? null : parseTraceParent(header)
  if (context === null) return ROOT_CONTEXT
  return trace.setSpanContext(ROOT_CONTEXT, { ...context, isRemote: typeof parent === 'string' })
}

async function createExporter(config: TracingConfig): Promise<SpanExporter> {
  const { clientType, endpoint, insecure, tlsConfig, timeout } = config
  checkTls(tlsConfig)
  const headers = headersOf(config)
  const tls = insecure ? undefined : tlsConnectOptions(tlsConfig, await readTlsMaterial(tlsConfig))
  const common = {
    compression: config.compression === 'gzip' ? CompressionAlgorithm.GZIP : CompressionAlgorithm.NONE,
    ...(timeout > 0 && { timeoutMillis: timeout }),
  }
  if (clientType === 'http') {
    const { OTLPTraceExporter } = await import('@opentelemetry/exporter-trace-otlp-proto')
    const url = `${insecure ? 'http' : 'https'}://${endpoint}/v1/traces`
    const name = tlsConfig?.serverName ? { servername: tlsConfig.serverName } : {}
    return new OTLPTraceExporter({ ...common, url, headers, httpAgentOptions: { keepAlive: true, ...tls, ...name } })
  }
  const [{ OTLPTraceExporter }, { credentials, Metadata }] = await Promise.all([
    import('@opentelemetry/exporter-trace-otlp-grpc'),
    import('@grpc/grpc-js'),
  ])
  const metadata = new Metadata()
  for (const [name, value] of Object.entries(headers)) metadata.set(name, value)
  return new OTLPTraceExporter({
    ...common,
    url: `${insecure ? 'http' : 'https'}://${endpoint}`,
    metadata,
    credentials: tls === undefined ? credentials.createInsecure() : secure(),
  })

  function secure(): ChannelCredentials {
    const expected = tlsConfig?.serverName
    return credentials.createFromSecureContext(createSecureContext(tls), {
      rejectUnauthorized: tls?.rejectUnauthorized ?? true,
      ...(expected && {
        checkServerIdentity: (_host: string, certificate) => checkServerIdentity(expected, certificate),
      }),
    })
  }
}

/** Returns one value for each header, as Alertmanager does (tracing/tracing.go, headersToMap). */
function headersOf({ headers = new Map() }: TracingConfig): Readonly<Record<string, string>> {
  return Object.fromEntries(
    [...headers].flatMap(([name, { values, secrets, files }]) => {
      const value = values[0] ?? secrets[0]?.reveal()
      if (value !== undefined) return [[name, value]]
      if (files.length > 0)
        throw new Error(`the header ${name} of tracing cannot be read from a file: use values or secrets`)
      return []
    }),
  )
}
