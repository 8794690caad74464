// Traces, as a collector receives them. The real Alertmanager runs the same test.

import { expect, test } from 'vitest'
import { type RouterKind, serverCommand, startRouter } from '../../support/processes/alert-router.ts'
import { scratchDirectory } from '../../support/scratch-directory.ts'
import { createCertificate } from '../../support/servers/certificates.ts'
import { recordingServer } from '../../support/servers/recording-server.ts'
import { type CollectedSpan, openTraceCollector, type TraceCollector } from '../../support/servers/trace-collector.ts'

const clientTrace = '0af7651916cd43dd8448eb211c80319c'
const clientSpan = 'b7ad6b7169203331'

/** Sends one alert to a server that traces everything, and stops the server when the receiver has been notified. */
async function traceOneAlert(
  kind: RouterKind,
  collector: TraceCollector,
  tracing: string,
  { endpoint = collector.endpoint, environment = [] as readonly string[] } = {},
): Promise<string | undefined> {
  const receiver = await recordingServer((_, response) => response.writeHead(400).end('no such team'))
  await using scratch = await scratchDirectory()
  const configFile = await scratch.write(
    'alertmanager.yml',
    `
tracing: { endpoint: '${endpoint}', sampling_fraction: 1, headers: { X-Team: { secrets: [database] } }, ${tracing} }
route: { receiver: team, group_by: [alertname], group_wait: 100ms }
receivers: [{ name: team, webhook_configs: [{ url: '${receiver.url}/s3cret' }] }]
`,
  )
  await using router = await startRouter(kind, {
    configFile,
    directory: scratch.path,
    ...(environment.length > 0 && { program: ['env', ...environment, ...serverCommand] }),
  })
  // Tocsin opens the connection to the collector after the start.
  await expect.poll(() => router.process.output()).toMatch(/Traces are sent|installed a new tracer provider/)
  const response = await fetch(`${router.url}/api/v2/alerts`, {
    method: 'POST',
    headers: { 'content-type': 'application/json', traceparent: `00-${clientTrace}-${clientSpan}-01` },
    body: JSON.stringify([{ labels: { alertname: 'Disk' } }]),
  })
  expect(response.status).toBe(200)
  await expect.poll(() => receiver.requests.length, { timeout: 10_000 }).toBe(1)
  // Only spans that have ended are sent at the shutdown.
  await expect.poll(() => router.process.output()).toMatch(/Notify for alerts failed|Notification failed/)
  router.process.signal('SIGTERM')
  await router.process.exited
  await receiver.close()
  return receiver.requests[0]?.headers.traceparent?.toString()
}

function ancestors(span: CollectedSpan, spans: readonly CollectedSpan[]): readonly string[] {
  const parent = spans.find(({ spanId }) => spanId === span.parentId)
  return parent === undefined ? [] : [parent.name, ...ancestors(parent, spans)]
}

const authority = createCertificate({ name: 'authority' })
const certificate = createCertificate({ name: 'collector', for: ['collector.example'], issuer: authority })

for (const { kind, protocol, tracing, ...more } of [
  { kind: 'alertmanager', protocol: 'grpc', tracing: 'insecure: true' },
  { kind: 'tocsin', protocol: 'grpc', tracing: 'insecure: true' },
  { kind: 'tocsin', protocol: 'grpc', tracing: 'compression: gzip', tls: true },
  { kind: 'tocsin', protocol: 'http', tracing: 'insecure: true, client_type: http, compression: gzip' },
] as const)
  test(`${kind} sends the trace of an alert over ${protocol}, ${tracing}`, {
    tags: kind === 'alertmanager' ? [kind] : [],
  }, async () => {
    const tls = 'tls' in more ? certificate : undefined
    await using collector = await openTraceCollector({ protocol, ...(tls && { tls }) })
    await using scratch = await scratchDirectory()
    const ca = await scratch.write('ca.pem', authority.cert)
    const options =
      tls === undefined ? tracing : `${tracing}, tls_config: { ca_file: '${ca}', server_name: collector.example }`
    const traceparent = await traceOneAlert(kind, collector, options)

    const { spans } = collector
    const find = (name: string): CollectedSpan => {
      const found = spans.find((span) => span.name === name)
      if (found === undefined) throw new Error(`no span ${name} among ${spans.map((span) => span.name).join(', ')}`)
      return found
    }
    expect(collector.headers[0]).toMatchObject({ 'x-team': 'database' })
    expect(find('POST /api/v2/alerts')).toMatchObject({
      kind: 'server',
      traceId: clientTrace,
      parentId: clientSpan,
      attributes: { 'http.request.method': 'POST', 'url.path': '/api/v2/alerts', 'http.response.status_code': 200 },
      resource: { 'service.name': 'alertmanager' },
    })
    const flush = find('dispatch.AggregationGroup.flush')
    expect(flush).toMatchObject({
      kind: 'internal',
      parentId: '',
      attributes: { 'alerting.aggregation_group.key': '{}:{alertname="Disk"}', 'alerting.alerts.count': 1 },
      error: 'notification failed',
    })
    const attempt = find('notify.Integration.Notify')
    expect(attempt).toMatchObject({
      kind: 'client',
      traceId: flush.traceId,
      attributes: {
        'alerting.notify.integration.name': 'webhook',
        'alerting.alerts.count': 1,
        'alerting.notify.error.recoverable': false,
      },
      error: expect.stringContaining('unexpected status code 400'),
    })
    expect(ancestors(attempt, spans)).toContain(flush.name)
    expect(find('dispatch.Dispatcher.routeAlert').traceId).toBe(clientTrace)
    const stages = spans.filter(({ name }) => /(?:Mute|Active|Dedup)Stage/.test(name))
    expect(stages.map(({ name }) => name)).toEqual(
      ['Mute', 'TimeActive', 'TimeMute', 'Mute', 'Dedup'].map((name) => `notify.${name}Stage.Exec`),
    )
    for (const stage of stages) {
      expect(ancestors(stage, spans)).toContain(flush.name)
      expect(stage.attributes).toMatchObject({ 'alerting.alerts.count': 1 })
    }
    // The receiver continues the trace.
    expect(traceparent).toContain(attempt.traceId)
    if (kind === 'tocsin')
      expect(JSON.stringify(spans, (_, value) => (typeof value === 'bigint' ? `${value}` : value))).not.toContain(
        's3cret',
      )
  })

test.each(['dns:///', 'passthrough:///'])('the endpoint is a target of gRPC: %sHOST:PORT', async (scheme) => {
  await using collector = await openTraceCollector({ protocol: 'grpc' })
  await traceOneAlert('tocsin', collector, 'insecure: true', { endpoint: scheme + collector.endpoint })
  expect(collector.spans).not.toEqual([])
})

test('the endpoint of gRPC keeps port 80', { tags: ['root'] }, async () => {
  await using collector = await openTraceCollector({ protocol: 'grpc', address: '127.0.0.79:80' })
  await traceOneAlert('tocsin', collector, 'insecure: true')
  expect(collector.spans).not.toEqual([])
})

test('traces over HTTP take the proxy of the environment', async () => {
  await using proxy = await openTraceCollector({ protocol: 'http' })
  await traceOneAlert('tocsin', proxy, 'insecure: true, client_type: http', {
    endpoint: 'collector.invalid:4318',
    environment: [`HTTP_PROXY=ada:secret@${proxy.endpoint}`],
  })
  expect(proxy.headers[0]).toMatchObject({
    host: 'collector.invalid:4318',
    'proxy-authorization': `Basic ${btoa('ada:secret')}`,
  })
  expect(proxy.spans).not.toEqual([])
})
