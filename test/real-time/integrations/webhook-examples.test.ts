// The examples for services without an integration, over real connections, against mocks of these services.

import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { parse } from 'yaml'
import { buildIntegration } from '../../../src/integrations/integration.ts'
import type { Alert } from '../../../src/model/alert.ts'
import { SystemClock } from '../../../src/platform/event-loop/clock.ts'
import { HttpNetwork } from '../../../src/platform/network/http-client/http-network.ts'
import { attempt, deliveredAlert, deliveryOf } from '../../support/delivery.ts'
import { bareContext } from '../../support/integrations/bare-context.ts'
import { defaultRenderers } from '../../support/integrations/default-renderers.ts'
import { exampleText } from '../../support/integrations/integration-example.ts'
import { type Answer, type ServiceMock, serviceMocks } from '../../support/integrations/service-mocks.ts'
import { configuredEntry } from '../../support/integrations/vendor-fixture.ts'
import { createCertificate } from '../../support/servers/certificates.ts'
import { recordingServer } from '../../support/servers/recording-server.ts'
import { tunnelProxy } from '../../support/servers/tunnel-proxy.ts'

let answer: ServiceMock['answer']
let answered: Answer | undefined
let server: Awaited<ReturnType<typeof recordingServer>>
let proxy: Awaited<ReturnType<typeof tunnelProxy>>

beforeAll(async () => {
  const tls = createCertificate({ name: 'Service', for: ['service.example'] })
  server = await recordingServer(
    (request, response) => {
      answered = answer(request)
      // Some gateways put a byte order mark in front.
      response.writeHead(answered.status ?? 200).end(`\ufeff${JSON.stringify(answered.body)}`)
    },
    { tls },
  )
  proxy = await tunnelProxy(server)
})
afterAll(async () => {
  await proxy.close()
  await server.close()
})

/** Sends with the example's entry, through a proxy that leads every connection to the mock. */
async function send(name: string, alerts: readonly Alert[], respond: ServiceMock['answer'], acknowledgeURL?: string) {
  answer = respond
  const [entry] = parse(exampleText(name).replaceAll(/_file: .*/g, ': secret')).receivers[0].webhook_configs
  const http_config = {
    ...entry.http_config,
    proxy_url: `http://127.0.0.1:${proxy.port}`,
    tls_config: { insecure_skip_verify: true },
  }
  const clock = new SystemClock()
  const integration = buildIntegration(
    configuredEntry({ vendor: 'webhook', entry: JSON.stringify({ ...entry, http_config }) }),
    {
      ...bareContext,
      externalURL: 'http://am',
      clock,
      network: new HttpNetwork({ clock, version: '0', environment: {} }),
      ...defaultRenderers(),
    },
  )
  const result = await attempt(integration, { ...deliveryOf(alerts), acknowledgeURL }, AbortSignal.timeout(10_000))
  await integration.close()
  const { method, url, headers } = server.requests.at(-1) ?? {}
  return {
    result,
    shown: answered?.shown,
    request: `${method} ${headers?.host}${url} ${headers?.authorization ?? ''}`.trim(),
  }
}

const alert = (instance: string, summary: string) =>
  deliveredAlert({ alertname: 'Disk', instance }, { annotations: { summary } })

describe.each(Object.entries(serviceMocks))('%s', (name, mock) => {
  test('the text of an alert stays text', async () => {
    const summary = 'a: "b" \\ & c=d+e %41\n名前 🔥'
    const mentions = alert('db-2', '<users/all> <at user_id="all"></at> <@all> @room')
    const { result, shown, request } = await send(name, [alert('db-1', summary), mentions], mock.answer)
    expect(request).toMatch(mock.request)
    expect([result.sent, shown]).toEqual([true, expect.stringContaining(`NEW db-1 (since 12:00 UTC)\n${summary}\n`)])
    if (mock.mention !== undefined) expect(shown).not.toMatch(mock.mention)
  })

  test('an oversized group names its first alerts, and counts the others', async () => {
    const alerts = Array.from({ length: 4000 }, (_, n) => alert(`db-${n}`, '磁盘已满 "x" '.repeat(10) + n))
    const { shown = '' } = await send(name, alerts, mock.answer)
    expect(shown).toMatch(/^NEW db-0: 磁盘已满/m)
    expect(shown).toContain(` and ${4001 - shown.split('db-').length} more\n`)
  })

  test('an oversized alert is shortened', async () => {
    const { shown } = await send(name, [alert('db-1', '满"'.repeat(30_000))], mock.answer)
    expect(shown).toMatch(/^NEW db-1: (满")+满?\.\.\. \(since/m)
  })

  test('the link to acknowledge is never cut', async () => {
    const link = `http://am/#/acknowledge/${'0'.repeat(32)}?receiver=a`
    const { shown } = await send(name, [alert('db-1', '满'.repeat(30_000))], mock.answer, link)
    expect(shown).toContain(`Acknowledge: ${link}\nNEW db-1: 满`)
  })

  test('throttling is retried, and a wrong token is not', async () => {
    const alerts = [alert('db-1', 'full')]
    for (const one of [...mock.throttled, ...mock.refused]) {
      const { result } = await send(name, alerts, () => one)
      expect(result, JSON.stringify(one)).toMatchObject({ sent: false, retry: mock.throttled.includes(one) })
    }
  })
})
