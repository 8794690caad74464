// Requirements for all integrations: those in the registry, and one that only tests have.
// @module-tag bulk

import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { missingLinks } from '../../../src/alerting/config/checks/acknowledge-links.ts'
import { loadConfig } from '../../../src/alerting/config/load-config.ts'
import { type IntegrationDefinition, IntegrationError, type SendResult } from '../../../src/integrations/contract.ts'
import { bindIntegration } from '../../../src/integrations/integration.ts'
import { integrations } from '../../../src/integrations/registry.ts'
import { SystemClock } from '../../../src/platform/event-loop/clock.ts'
import { HttpNetwork } from '../../../src/platform/network/http-client/http-network.ts'
import type { HttpRequest, HttpResponse, Network } from '../../../src/platform/network/network.ts'
import { TemplateSet } from '../../../src/platform/template/template-set.ts'
import { deliveredAlert, deliveryOf } from '../../support/delivery.ts'
import { bareContext } from '../../support/integrations/bare-context.ts'
import { defaultRenderers } from '../../support/integrations/default-renderers.ts'
import {
  canary,
  decodeExample,
  type ExampleEntry,
  exampleEntry,
  exampleText,
  membersOf,
} from '../../support/integrations/integration-example.ts'
import { ManualClock, settle } from '../../support/manual-clock.ts'
import { createCertificate } from '../../support/servers/certificates.ts'
import { type Responder, recordingServer } from '../../support/servers/recording-server.ts'
import { tunnelProxy } from '../../support/servers/tunnel-proxy.ts'
import { planted, plantedExample } from './planted/planted.ts'

const examples = join(import.meta.dirname, '../../../config/examples')
// The registry also forgets the types of the other integrations.
const plantedDefinition = planted as unknown as IntegrationDefinition
const all = [...integrations, plantedDefinition]
const overHttp = all.filter(({ config }) => membersOf(config).http_config !== undefined)
const named = (definitions: readonly IntegrationDefinition[]) => definitions.map((one) => [one.name, one] as const)

const labels = { alertname: 'A', severity: 'critical', team: 'db', cluster: 'c', job: 'j' }
const delivery = deliveryOf([
  deliveredAlert(labels, { annotations: { summary: 's', runbook_url: 'http://r.example' } }),
])
const reasons = [
  'other',
  'clientError',
  'serverError',
  'contextCanceled',
  'contextDeadlineExceeded',
  'authError',
  'rateLimited',
]

/** The reasons for a failed connection and for the configured timeout. Only notify/pagerduty has its own. */
const networkReasons = (name: string) =>
  name === 'pagerduty'
    ? { failed: 'requestError', timeout: 'contextDeadlineExceeded' }
    : { failed: 'other', timeout: 'other' }

function entryOf(definition: IntegrationDefinition, more: ExampleEntry = {}): ExampleEntry {
  const text = definition === plantedDefinition ? plantedExample : exampleText(definition.name)
  return { ...exampleEntry(definition, text), ...more }
}

interface SendOptions {
  readonly network: Network
  readonly more?: ExampleEntry
  readonly clock?: ManualClock
  readonly signal?: AbortSignal
}

/** Sends one notification with the example's entry. Any exception but an IntegrationError fails the test. */
async function send(
  definition: IntegrationDefinition,
  { network, more, clock, signal }: SendOptions,
): Promise<SendResult> {
  const { entry, problems } = decodeExample(definition, entryOf(definition, more))
  expect(problems).toEqual([])
  const bugs: unknown[] = []
  const watch = async <T>(run: () => T | Promise<T>): Promise<T> => {
    try {
      return await run()
    } catch (error) {
      if (!(error instanceof IntegrationError)) bugs.push(error)
      throw error
    }
  }
  const watched: IntegrationDefinition = {
    ...definition,
    // The message must survive the way from a worker thread.
    compose: (input) => watch(async () => structuredClone(await definition.compose(input))),
    createSend: () => {
      const own = definition.createSend()
      return (attempt, message) => watch(() => own(attempt, message))
    },
  }
  const integration = bindIntegration(watched, entry, {
    ...bareContext,
    externalURL: 'http://am.example',
    clock: clock ?? new SystemClock(),
    network,
    ...defaultRenderers(),
  })
  const result = await integration.send(delivery, signal ?? new AbortController().signal)
  await integration.close()
  expect(bugs).toEqual([])
  return result
}

function respondingWith(response: Pick<HttpResponse, 'status' | 'body'>): Network {
  return { request: async () => ({ headers: { 'content-type': 'application/json' }, ...response }) }
}

/** Never responds, and fails when the signal aborts. */
const hanging: Network = {
  request: (_: HttpRequest, { signal }) =>
    new Promise((resolve) =>
      signal.addEventListener('abort', () => resolve({ error: 'Post: aborted' }), { once: true }),
    ),
}

test.each(integrations.map(({ name }) => name))('the example of %s loads without a warning', async (name) => {
  const config = await loadConfig(join(examples, `${name}.yml`), {
    clock: new ManualClock(),
    mode: 'fallback',
    purpose: 'check',
  })
  expect(config.receivers.flatMap((receiver) => receiver.integrations.map((one) => one.name))).toEqual([name])
  expect(config.warnings).toEqual([])
})

test('the advice about a missing acknowledgement link names only options that exist', () => {
  const advice = integrations.flatMap(({ name, config }) => {
    // An entry without templates has no link. The check reads no other fields of a receiver.
    const receiver = { acknowledgeLinks: true, integrations: [{ name, index: 0, config: {} }] } as never
    return missingLinks(receiver, { templateSet: new TemplateSet() }, 0).map(({ hint = '' }) => {
      const [, option = ''] = /^Add this to its (\w+):/.exec(hint) ?? []
      return { name, option, exists: option in membersOf(config) }
    })
  })
  expect(advice).toContainEqual({ name: 'slack', option: 'text', exists: true })
  // An integration without a row in the table gets advice about "its message".
  expect(advice.filter(({ option, exists }) => !exists && option !== 'message')).toEqual([])
})

describe.each(named(all))('the schema of %s', (name, definition) => {
  test('has a key of its name, and documents all members', () => {
    expect(definition.key).toBe(`${name}_configs`)
    for (const [key, { documentation }] of Object.entries(membersOf(definition.config))) {
      expect(documentation, key).toMatch(/^\S.*[.:]$/s)
    }
  })

  test('reports an unknown key with its line', () => {
    const { problems } = decodeExample(definition, { first: 1, ...entryOf(definition), last: 2 })
    const lines = JSON.stringify(entryOf(definition), undefined, 1).split('\n').length
    expect(problems.filter(({ message }) => message.startsWith('unknown key')).map(({ line }) => line)).toEqual([
      2,
      lines + 1,
    ])
  })

  test('decodes send_resolved', () => {
    const { send_resolved: _, ...entry } = entryOf(definition)
    expect(decodeExample(definition, entry).entry.sendResolved).toBe(
      membersOf(definition.config).send_resolved?.initial,
    )
    for (const value of [true, false])
      expect(decodeExample(definition, { ...entry, send_resolved: value }).entry.sendResolved).toBe(value)
  })

  test('prints no secret', () => {
    const { entry } = decodeExample(definition, entryOf(definition))
    expect(JSON.stringify(definition.config.encode(entry.config))).not.toContain(canary)
    expect(JSON.stringify(entry.config)).not.toContain(canary)
  })
})

for (const [name, definition] of named(overHttp))
  describe(name, () => {
    test.each([500, 502, 503, 504, 599])('retries after %d', async (status) => {
      const result = await send(definition, { network: respondingWith({ status, body: 'no' }) })
      expect(result).toMatchObject({ sent: false, retry: true })
    })

    test.each([300, 304, 400, 401, 403, 404, 408, 413, 422, 429, 999])('has a reason for %d', async (status) => {
      const result = await send(definition, { network: respondingWith({ status, body: 'no' }) })
      expect(result).toMatchObject({ sent: false, retry: expect.any(Boolean), error: expect.stringMatching(/\S/) })
      expect(reasons).toContain(result.sent ? undefined : result.reason)
    })

    test.each([
      'the cause',
      '{"message":"the cause"}',
      '{"message":"invalid","errors":[{"detail":"the cause"}]}',
      '{"ok":false,"success":false,"why":"the cause"}',
    ])('its error has the reason in %s', async (body) => {
      for (const status of [200, 400, 403, 429, 502]) {
        const result = await send(definition, { network: respondingWith({ status, body }) })
        if (status !== 200 || !result.sent)
          expect(result).toMatchObject({ error: expect.stringContaining('the cause') })
      }
    })

    test('a byte order mark changes no outcome', async () => {
      const body = '{"ok":true,"success":true,"errcode":0,"access_token":"t","issues":[]}'
      expect(await send(definition, { network: respondingWith({ status: 200, body: `\ufeff${body}` }) })).toMatchObject(
        {
          sent: true,
        },
      )
    })

    const oddBodies = [
      '',
      'no',
      'null',
      '[]',
      '{}',
      '5',
      '"ok"',
      '{"ok"',
      '{"ok":null,"issues":{},"errcode":"0","access_token":5}',
      '{"ok":true,"issues":[null],"access_token":{}}',
      '{"issues":[{"key":5,"fields":{"status":[]}}]}',
      '<a>',
      '\u0000',
      '['.repeat(60_000),
    ]

    test.each(oddBodies.map((body) => [JSON.stringify(body), body]))('throws no exception for $0', async (_, body) => {
      for (const status of [200, 400, 500])
        expect(await send(definition, { network: respondingWith({ status, body }) })).toHaveProperty('sent')
    })

    test.each([
      ['TimeoutError', 'contextDeadlineExceeded'],
      ['AbortError', 'contextCanceled'],
    ])('fails when the signal aborts: %s', async (kind, reason) => {
      const abort = new AbortController()
      const sent = send(definition, { network: hanging, signal: abort.signal })
      setImmediate(() => abort.abort(new DOMException('over', kind)))
      expect(await sent).toMatchObject({ sent: false, reason })
    })

    test('its errors contain no secret, even when the server repeats the request', async () => {
      await using peer = await vendor((request, response) => {
        response.writeHead(400, { 'Content-Type': 'application/json' })
        const echo = `${request.url} ${JSON.stringify(request.headers)} ${request.body}`
        response.end(JSON.stringify({ message: echo, error: echo, errors: [echo], description: echo, errmsg: echo }))
      })
      const result = await send(definition, { network: peer.network, more: peer.through(definition) })
      expect(peer.requests.length).toBeGreaterThan(0)
      expect(result).toMatchObject({ sent: false })
      expect(JSON.stringify(result)).not.toContain(canary)
    })

    test('the error of a failed connection contains no secret', async () => {
      await using peer = await vendor((_, response) => response.destroy())
      const result = await send(definition, { network: peer.network, more: peer.through(definition) })
      expect(result).toMatchObject({ sent: false, reason: networkReasons(name).failed })
      expect(JSON.stringify(result)).not.toContain(canary)
    })

    test('follows redirects, unless http_config forbids it', async () => {
      await using peer = await vendor((request, response) => {
        if (request.url === '/elsewhere') response.writeHead(500).end()
        else response.writeHead(307, { Location: '/elsewhere' }).end()
      })
      const { network } = peer
      await send(definition, { network, more: peer.through(definition) })
      expect(peer.requests.map(({ url }) => url)).toEqual([expect.anything(), '/elsewhere'])
      const result = await send(definition, { network, more: peer.through(definition, { follow_redirects: false }) })
      expect(peer.requests).toHaveLength(3)
      expect(result).toMatchObject({ sent: false })
    })

    test('rejects a certificate that http_config does not trust', async () => {
      await using peer = await vendor((_, response) => response.end())
      const more = peer.through(definition, { tls_config: {} })
      expect(await send(definition, { network: peer.network, more })).toMatchObject({
        sent: false,
        reason: networkReasons(name).failed,
      })
      expect(peer.requests).toEqual([])
    })
  })

describe.each(named(overHttp.filter(({ config }) => membersOf(config).timeout !== undefined)))(
  '%s with a timeout',
  (name, definition) => {
    test('ends an attempt after the timeout, and retries', async () => {
      const clock = new ManualClock()
      const sent = send(definition, { network: hanging, more: { timeout: '5s' }, clock })
      while (clock.pending === 0) await settle()
      clock.advance(5000)
      expect(await sent).toMatchObject({ sent: false, retry: true, reason: networkReasons(name).timeout })
    })
  },
)

/** A server, and a proxy that leads every TLS connection to it. */
async function vendor(respond: Responder) {
  const server = await recordingServer(respond, { tls: createCertificate({ name: 'Vendor', for: ['vendor.example'] }) })
  const proxy = await tunnelProxy(server)
  return {
    network: new HttpNetwork({ clock: new SystemClock(), version: '0', environment: {} }),
    requests: server.requests,
    /** The example's http_config with the proxy. */
    through(definition: IntegrationDefinition, more: ExampleEntry = {}): ExampleEntry {
      const own = entryOf(definition).http_config as ExampleEntry | undefined
      const proxyOptions = { proxy_url: `http://127.0.0.1:${proxy.port}`, tls_config: { insecure_skip_verify: true } }
      return { http_config: { ...own, ...proxyOptions, ...more } }
    },
    async [Symbol.asyncDispose]() {
      await proxy.close()
      await server.close()
    },
  }
}
