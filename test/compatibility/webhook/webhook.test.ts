// Sends the recorded notifications of the real Alertmanager, and compares the requests byte for byte.

import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { bindIntegration } from '../../../src/integrations/integration.ts'
import { webhookConfig } from '../../../src/integrations/webhook/schema.ts'
import { webhook } from '../../../src/integrations/webhook/webhook.ts'
import type { Delivery } from '../../../src/model/notification.ts'
import { SystemClock } from '../../../src/platform/event-loop/clock.ts'
import { HttpNetwork } from '../../../src/platform/network/http-client/http-network.ts'
import { DecodeContext } from '../../../src/platform/schema/decode-context.ts'
import { SourceText } from '../../../src/platform/schema/source-text.ts'
import { readYaml } from '../../../src/platform/schema/yaml/yaml-reader.ts'
import { attempt } from '../../support/delivery.ts'
import { bareContext } from '../../support/integrations/bare-context.ts'
import { postedDeliveries } from '../../support/posted-alerts.ts'
import { type ScratchDirectory, scratchDirectory } from '../../support/scratch-directory.ts'
import { type RecordingServer, recordingServer } from '../../support/servers/recording-server.ts'
import recording from './webhook.json' with { type: 'json' }
import { caseNumber, fillPlaceholders, type WebhookCase, webhookCases, webhookYaml } from './webhook-cases.ts'

interface Recorded {
  readonly method: string
  readonly url: string
  readonly headers: readonly (readonly string[])[]
  readonly body: string
}

/** Headers that differ between HTTP clients, and the Idempotency-Key, which Alertmanager does not send. */
const incomparable: readonly string[] = ['host', 'connection', 'user-agent', 'content-length', 'idempotency-key']

let sink: RecordingServer
let files: ScratchDirectory
beforeAll(async () => {
  sink = await recordingServer()
  files = await scratchDirectory()
})
afterAll(async () => {
  await sink.close()
  await files[Symbol.asyncDispose]()
})

describe(`as ${recording.server} sends it`, () => {
  test.each(webhookCases.map((one) => [one.name, one] as const))('%s', async (name, one) => {
    const expected = (recording.cases as Readonly<Record<string, readonly Recorded[]>>)[name] ?? []
    expect(expected).toHaveLength(one.steps.length)
    const sent = await send(one)
    for (const [i, request] of expected.entries()) {
      const ours = sent[i]
      expect(ours?.body).toBe(one.since034?.body ?? withQuotedTexts(withRouteLabels(request.body)))
      expect(ours?.url).toBe(request.url)
      expect(ours?.method).toBe(request.method)
      expect(comparable(pairs(ours?.rawHeaders ?? []))).toEqual(comparable(request.headers))
    }
  })
})

/** Since 0.35, a text in quotes becomes the text inside them. */
function withQuotedTexts(body: string): string {
  return body.replace(String.raw`"quoted":"\"42\""`, '"quoted":"42"')
}

/** 0.34 also sends the labels of the route, which 0.33 does not have. */
function withRouteLabels(body: string): string {
  return body.replace(/("commonAnnotations":\{.*?\}),"externalURL"/, '$1,"routeLabels":{},"externalURL"')
}

async function send(one: WebhookCase) {
  const integration = await build(one)
  const before = sink.requests.length
  try {
    for (const delivery of deliveries(one)) {
      expect(await attempt(integration, delivery, new AbortController().signal)).toEqual({ sent: true })
    }
  } finally {
    await integration.close()
  }
  return sink.requests.slice(before)
}

async function build(one: WebhookCase) {
  const host = `127.0.0.1:${sink.port}`
  const urlFile = await files.write(`url-${caseNumber(one)}`, fillPlaceholders(one.urlFile ?? '', one, host))
  const text = webhookYaml(one, { host, urlFile })
  const { root, problems } = readYaml(text)
  expect(problems).toEqual([])
  const context = new DecodeContext({ source: new SourceText('webhook.yml', text), mode: 'fallback', directory: '/' })
  const config = context.decode(webhookConfig, root as NonNullable<typeof root>)
  expect(context.diagnostics.problems).toEqual([])
  return bindIntegration(
    webhook,
    { name: 'webhook', index: 0, sendResolved: config.sendResolved, config },
    {
      ...bareContext,
      externalURL: recording.externalURL,
      clock: new SystemClock(),
      network: new HttpNetwork({ clock: new SystemClock(), version: '0.0.0', environment: {} }),
    },
  )
}

function deliveries(one: WebhookCase): readonly Delivery[] {
  return postedDeliveries({
    receiver: receiverOf(one),
    label: caseNumber(one),
    groupBy: one.groupBy ?? ['alertname'],
    sendResolved: !(one.options ?? '').includes('send_resolved: false'),
    steps: one.steps,
  })
}

function receiverOf(one: WebhookCase): string {
  return one.receiver ?? `hook-${caseNumber(one)}`
}

function pairs(flat: readonly string[]): string[][] {
  return flat.flatMap((name, i) => (i % 2 === 0 ? [[name, flat[i + 1] as string]] : []))
}

function comparable(headers: readonly (readonly string[])[]): string[] {
  return headers
    .map(([name = '', value]) => [name.toLowerCase(), value] as const)
    .filter(([name]) => !incomparable.includes(name))
    .map(([name, value]) => `${name}: ${value}`)
    .sort((a, b) => (a.split(':')[0] as string).localeCompare(b.split(':')[0] as string))
}
