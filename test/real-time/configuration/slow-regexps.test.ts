// Regular expressions that take long to match, on the built server: worker threads match them for routes, inhibition
// rules, silences and filters.

import { expect, test } from 'vitest'
import { routerUnderTest, startRouter } from '../../support/processes/alert-router.ts'
import { scratchDirectory } from '../../support/scratch-directory.ts'
import { openWebhookSink } from '../../support/servers/webhook-sink.ts'

/** Takes a thousand steps for each character. */
const slow = '(a?){200}a{200}'
const text = 'a'.repeat(300)

test('routes, inhibition rules, silences and filters match as usual', async () => {
  await using scratch = await scratchDirectory()
  await using sink = await openWebhookSink()
  const configFile = await scratch.write(
    'alertmanager.yml',
    `
route:
  receiver: other
  group_by: [alertname]
  group_wait: 1s
  group_interval: 1s
  routes:
    - receiver: slow
      matchers: ['text=~"${slow}[rs]"']
inhibit_rules:
  - source_matchers: ['text=~"${slow}s"']
    target_matchers: ['text=~"${slow}t"']
receivers:
  - name: slow
    webhook_configs: [{url: '${sink.url}slow'}]
  - name: other
    webhook_configs: [{url: '${sink.url}other'}]
`,
  )
  await using router = await startRouter(routerUnderTest, { configFile, directory: scratch.path })
  const list = async (query = ''): Promise<readonly Listed[]> => {
    const response = await fetch(`${router.url}/api/v2/alerts?${query}`)
    return (await response.json()) as readonly Listed[]
  }

  const silenced = await router.post('/api/v2/silences', {
    matchers: [{ name: 'text', value: `${slow}u`, isRegex: true, isEqual: true }],
    startsAt: new Date().toISOString(),
    endsAt: new Date(Date.now() + 60_000).toISOString(),
    createdBy: 'me',
    comment: 'slow',
  })
  expect(silenced.status).toBe(200)
  const names = { routed: 'r', source: 's', inhibited: 't', silenced: 'u', other: 'v' }
  const alerts = Object.entries(names).map(([alertname, end]) => ({ labels: { alertname, text: text + end } }))
  expect((await router.post('/api/v2/alerts', alerts)).status).toBe(200)

  expect((await list()).map(summary).sort()).toEqual([
    'inhibited: other, inhibited',
    'other: other',
    'routed: slow',
    'silenced: other, silenced',
    'source: slow',
  ])
  const filtered = await list(new URLSearchParams({ filter: `text=~"${slow}[rv]"` }).toString())
  expect(filtered.map(({ labels }) => labels.alertname).sort()).toEqual(['other', 'routed'])

  await Promise.all(
    ['routed', 'source', 'other'].map((name) => sink.waitFor(({ payload }) => payload.groupLabels.alertname === name)),
  )
  const notified = sink.arrivals.map(({ path, payload }) => `${payload.groupLabels.alertname}: ${path}`)
  expect([...new Set(notified)].sort()).toEqual(['other: /other', 'routed: /slow', 'source: /slow'])
})

interface Listed {
  readonly labels: { readonly alertname: string }
  readonly receivers: readonly { readonly name: string }[]
  readonly status: { readonly silencedBy: readonly string[]; readonly inhibitedBy: readonly string[] }
}

function summary({ labels, receivers, status }: Listed): string {
  const silenced = status.silencedBy.length > 0 ? ', silenced' : ''
  const inhibited = status.inhibitedBy.length > 0 ? ', inhibited' : ''
  return `${labels.alertname}: ${receivers.map(({ name }) => name).join()}${silenced}${inhibited}`
}
