// Starts Tocsin on the data directory of a real Alertmanager. Its silences are there, no notification is repeated, and
// alerts that it has notified of are resolved.
// @module-tag alertmanager

import { cp } from 'node:fs/promises'
import { expect, test } from 'vitest'
import { dataDirectory, startRouter } from '../../support/processes/alert-router.ts'
import { scratchDirectory } from '../../support/scratch-directory.ts'
import { openWebhookSink } from '../../support/servers/webhook-sink.ts'

interface ListedSilence {
  readonly id: string
  readonly matchers: unknown
  readonly createdBy: string
  readonly comment: string
  readonly startsAt: string
  readonly endsAt: string
  readonly updatedAt: string
  readonly status: unknown
}

test('silences and the notification log of Alertmanager are imported', async () => {
  await using scratch = await scratchDirectory()
  await using sink = await openWebhookSink()
  const configFile = await scratch.write(
    'alertmanager.yml',
    `
route: { receiver: team, group_by: [alertname], group_wait: 2s, group_interval: 1s, repeat_interval: 4h }
receivers: [{ name: team, webhook_configs: [{ url: '${sink.url}hook' }] }]
`,
  )
  const at = (seconds: number): string => new Date(Date.now() + seconds * 1000).toISOString()
  const alert = (name: string, endsAt = at(3600)) => ({ labels: { alertname: name, ü: 'x' }, startsAt: at(-1), endsAt })
  let startsAt: string
  const fromRule = (instance: string, endsAt = at(240)) => ({
    labels: { alertname: 'Pair', instance },
    startsAt,
    endsAt,
    generatorURL: 'http://prometheus.example/graph',
  })
  let before: ListedSilence[]
  {
    await using old = await startRouter('alertmanager', { configFile, directory: scratch.path })
    for (const [name, matcher] of [
      ['Quiet', { name: 'alertname', value: 'Quiet', isRegex: false, isEqual: true }],
      ['Re', { name: 'alertname', value: 'Re.+', isRegex: true, isEqual: true }],
      ['Not', { name: 'alertname', value: '.*', isRegex: true, isEqual: false }],
    ] as const) {
      const silence = {
        matchers: [matcher],
        startsAt: at(0),
        endsAt: at(3600),
        createdBy: 'me',
        comment: `für ${name}`,
      }
      expect((await old.post('/api/v2/silences', silence)).status).toBe(200)
    }
    // An older alert would be flushed at once, perhaps before the other one of the pair has joined it.
    startsAt = at(0)
    await old.post('/api/v2/alerts', [alert('Notified'), alert('Ends'), alert('Quiet'), fromRule('x'), fromRule('y')])
    await expect.poll(() => sink.arrivals.length, { timeout: 10_000 }).toBe(3)
    await new Promise((resolve) => setTimeout(resolve, 500))
    before = (await old.get('/api/v2/silences')) as ListedSilence[]
    await old.process.stop()
  }
  await cp(dataDirectory('alertmanager', scratch.path), dataDirectory('tocsin', scratch.path), { recursive: true })

  await using router = await startRouter('tocsin', { configFile, directory: scratch.path })
  expect(await router.get('/api/v2/silences')).toEqual(before)
  // The other alert of the pair is not resent yet, so their incident must stay open.
  await router.post('/api/v2/alerts', [alert('Notified'), alert('Quiet'), alert('Ends', at(0)), fromRule('x', at(0))])
  await expect.poll(() => sink.arrivals.length, { timeout: 10_000 }).toBe(4)
  await new Promise((resolve) => setTimeout(resolve, 2000))
  expect(sink.arrivals.slice(3).map(({ payload }) => [payload.groupLabels.alertname, payload.status])).toEqual([
    ['Ends', 'resolved'],
  ])
})

/** Services with incident keys, and how to read the key, and whether the incident is closed, from a request. */
const incidents: readonly {
  readonly name: string
  readonly config: (url: string) => string
  readonly read: (path: string, payload: Readonly<Record<string, unknown>>) => { key: unknown; closes: boolean }
}[] = [
  {
    name: 'pagerduty',
    config: (url) => `pagerduty_configs: [{ url: '${url}', routing_key: x }]`,
    read: (_, { dedup_key, event_action }) => ({ key: dedup_key, closes: event_action === 'resolve' }),
  },
  {
    name: 'opsgenie',
    config: (url) => `opsgenie_configs: [{ api_url: '${url}/', api_key: x }]`,
    read: (path, { alias }) => {
      const [, closed] = /\/v2\/alerts\/([^/]+)\/close/.exec(path) ?? []
      return { key: alias ?? closed, closes: closed !== undefined }
    },
  },
  {
    name: 'victorops',
    config: (url) => `victorops_configs: [{ api_url: '${url}/', api_key: x, routing_key: y }]`,
    read: (_, { entity_id, message_type }) => ({ key: entity_id, closes: message_type === 'RECOVERY' }),
  },
  {
    name: 'incidentio',
    config: (url) => `incidentio_configs: [{ url: '${url}', alert_source_token: x }]`,
    read: (_, { groupKey, status }) => ({ key: groupKey, closes: status === 'resolved' }),
  },
]

test('incidents that Alertmanager opened are closed under their own keys, and not opened again', async () => {
  await using scratch = await scratchDirectory()
  await using sink = await openWebhookSink()
  const configFile = await scratch.write(
    'alertmanager.yml',
    [
      'route: { receiver: team, group_by: [alertname], group_wait: 500ms, group_interval: 1s, repeat_interval: 4h }',
      'receivers:',
      '  - name: team',
      ...incidents.map(({ name, config }) => `    ${config(`${sink.url}${name}`)}`),
    ].join('\n'),
  )
  /** What one service has received since an arrival: `opened KEY` or `closed KEY`. */
  const changes = (name: string, since = 0): readonly string[] =>
    sink.arrivals
      .slice(since)
      .filter(({ path }) => path.startsWith(`/${name}`))
      .map(({ path, payload }) => {
        const { key, closes } = incidents.find((each) => each.name === name)?.read(path, payload) ?? {}
        return `${closes ? 'closed' : 'opened'} ${key}`
      })
      .sort()
  const at = (seconds: number): string => new Date(Date.now() + seconds * 1000).toISOString()
  const alert = (alertname: string, endsAt = at(3600)) => ({ labels: { alertname }, startsAt, endsAt })
  const startsAt = at(-1)
  {
    await using old = await startRouter('alertmanager', { configFile, directory: scratch.path })
    await old.post('/api/v2/alerts', [alert('Stays'), alert('Ends'), alert('EndsMeanwhile')])
    await expect.poll(() => sink.arrivals.length, { timeout: 15_000 }).toBe(3 * incidents.length)
    // Alertmanager records the last responses.
    await new Promise((resolve) => setTimeout(resolve, 500))
    await old.process.stop()
  }
  const opened = new Map(incidents.map(({ name }) => [name, changes(name)]))
  for (const [name, keys] of opened) expect(new Set(keys), name).toHaveLength(3)
  await cp(dataDirectory('alertmanager', scratch.path), dataDirectory('tocsin', scratch.path), { recursive: true })

  await using router = await startRouter('tocsin', { configFile, directory: scratch.path })
  const before = sink.arrivals.length
  await router.post('/api/v2/alerts', [alert('Stays'), alert('Ends')])
  await new Promise((resolve) => setTimeout(resolve, 2500))
  expect(sink.arrivals).toHaveLength(before)

  // Prometheus keeps sending resolved alerts for 15 minutes, including one that resolved while no server was running.
  await router.post('/api/v2/alerts', [alert('Stays'), alert('Ends', at(0)), alert('EndsMeanwhile', at(-0.5))])
  await expect.poll(() => sink.arrivals.length, { timeout: 15_000 }).toBe(before + 2 * incidents.length)
  await new Promise((resolve) => setTimeout(resolve, 2500))
  for (const { name } of incidents) {
    const closed = changes(name, before)
    expect(closed, name).toHaveLength(2)
    const keys = opened.get(name) ?? []
    for (const line of closed) expect(keys, name).toContain(line.replace(/^closed/, 'opened'))
    expect(new Set(closed), name).toHaveLength(2)
  }
})
