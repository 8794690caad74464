// Sends spans to a collector with OTLP. This is the only file that knows the packages of OpenTelemetry. They are loaded
// when a configuration has a section `tracing`.

import type { AgentOptions } from 'node:http'
import { isIPv6 } from 'node:net'
import { checkServerIdentity, createSecureContext } from 'node:tls'
import type { ChannelCredentials } from '@grpc/grpc-js'
import { type Context, ROOT_CONTEXT, SpanKind, SpanStatusCode, trace } from '@opentelemetry/api'
import { parseTraceParent, setGlobalErrorHandler } from '@opentelemetry/core'
import { CompressionAlgorithm, OTLPExporterBase } from '@opentelemetry/otlp-exporter-base'
import { ProtobufTraceSerializer, TraceExporterMetricsHelper } from '@opentelemetry/otlp-transformer'
import { defaultResource, resourceFromAttributes } from '@opentelemetry/resources'
import {
  BatchSpanProcessor,
  ParentBasedSampler,
  type SpanExporter,
  TraceIdRatioBasedSampler,
  TracerProvider,
} from '@opentelemetry/sdk-trace'
import type { TracingConfig } from '../../alerting/config/schema/tracing-schema.ts'
import type { Duration } from '../../model/time/instant.ts'
import { type Clock, withTimeout } from '../../platform/event-loop/clock.ts'
import { explainConnectionFailure, settingsWith } from '../../platform/network/connection-failure.ts'
import { encodeHeader } from '../../platform/network/http-client/headers.ts'
import { createProxyChooser } from '../../platform/network/http-client/proxy/proxy.ts'
import { parseTarget } from '../../platform/network/http-client/target.ts'
import { checkTls, readTlsMaterial, tlsConnectOptions } from '../../platform/network/http-client/tls.ts'
import { serverNameOption } from '../../platform/network/server-name-option.ts'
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
  const settings = {
    ...settingsWith('endpoint', 'set insecure to true'),
    turnTlsOn: config.insecure ? 'set insecure to false' : undefined,
  }
  setGlobalErrorHandler((error) => onFailure(explainConnectionFailure(error, settings)))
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
    const httpAgentOptions = {
      keepAlive: true,
      ...serverNameOption(parseTarget(url).hostname),
      ...tls,
      ...proxyOptions(url),
    }
    return new OTLPTraceExporter({ ...common, url, headers, httpAgentOptions })
  }
  const [base, { credentials, Metadata }] = await Promise.all([
    import('@opentelemetry/otlp-grpc-exporter-base'),
    import('@grpc/grpc-js'),
  ])
  const metadata = new Metadata()
  for (const [name, value] of Object.entries(headers)) metadata.set(name, value)
  const options = base.convertLegacyOtlpGrpcOptions(
    { ...common, metadata, credentials: tls === undefined ? credentials.createInsecure() : secure() },
    'TRACES',
  )
  // The endpoint is a target of gRPC, as in Alertmanager. OpenTelemetry's own exporter takes it for a URL, which loses
  // the port of `host:80` and the host of `dns:///host:4317`. grpc-js resolves every name, so it has no need of Go's
  // scheme `passthrough`.
  return new OTLPExporterBase(
    base.createOtlpGrpcExportDelegate(
      { ...options, url: endpoint.replace(/^passthrough:\/\/\//, '') },
      ProtobufTraceSerializer,
      'otlp_grpc_span_exporter',
      TraceExporterMetricsHelper,
      undefined,
      'TraceExportService',
      '/opentelemetry.proto.collector.trace.v1.TraceService/Export',
    ),
  )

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

/**
 * Returns the options of an agent for the proxy that Go would choose by the environment. Throws an Error if it is a
 * SOCKS proxy.
 */
function proxyOptions(url: string): Pick<AgentOptions, 'proxyEnv'> {
  const choose = createProxyChooser({ proxyFromEnvironment: true, proxyUrl: undefined, noProxy: '' }, process.env)
  const proxy = choose(parseTarget(url))
  if (proxy === undefined) return {}
  const { kind, hostname, port, user } = proxy
  if (kind === 'socks5') throw new Error('traces cannot be sent through a SOCKS proxy: add the collector to NO_PROXY')
  const login = user === undefined ? '' : `${encodeURIComponent(user.name)}:${encodeURIComponent(user.password)}@`
  const address = `${kind}://${login}${isIPv6(hostname) ? `[${hostname}]` : hostname}:${port}`
  return { proxyEnv: { http_proxy: address, https_proxy: address } }
}

/** Returns one value for each header, as Alertmanager does (tracing/tracing.go, headersToMap). */
function headersOf({ headers = new Map() }: TracingConfig): Readonly<Record<string, string>> {
  return Object.fromEntries(
    [...headers].flatMap(([name, { values, secrets, files }]) => {
      const value = values[0] ?? secrets[0]?.reveal()
      if (value !== undefined) return [[name, encodeHeader(name, value)]]
      if (files.length > 0)
        throw new Error(`the header ${name} of tracing cannot be read from a file: use values or secrets`)
      return []
    }),
  )
}
