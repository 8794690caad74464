// A seeded incident: one database takes 40 services with it. It has 160 alerts, three responders, an outage of the
// chat, and a handover.

import { randomNumbers } from './random.ts'
import { withScriptedServices } from './scripted-services.ts'
import { webhook } from './timeline/timeline-words.ts'

export interface Received {
  readonly at: number
  readonly receiver: string
  readonly isAccepted: boolean
  readonly groupKey: string
  readonly status: string
  readonly alerts: readonly {
    readonly fingerprint: string
    readonly status: string
    readonly labels: Record<string, string>
    readonly annotations: Record<string, string>
  }[]
}

const config = {
  route: {
    receiver: 'chat',
    group_by: ['alertname', 'service'],
    group_wait: '30s',
    group_interval: '1m',
    routes: [
      { receiver: 'chat', group_by: ['alertname'], continue: true },
      { receiver: 'primary', matchers: ['severity="critical"'], escalate: [{ after: '3m', receiver: 'secondary' }] },
    ],
  },
  receivers: [
    {
      name: 'primary',
      rota: {
        rotations: [{ from: '2026-01-05 09:00', every: '7d', receivers: ['ana', 'bo', 'cy'] }],
        notices: [{}, { receiver: 'chat' }],
      },
    },
    { name: 'secondary', rota: { next_in: 'primary' } },
    ...['ana', 'bo', 'cy', 'chat'].map((name) => webhook(name)),
  ],
}

export const notes = {
  cause: 'Replaying the WAL after a full disk. Do NOT restart pg-1, or the replay starts over',
  symptoms: 'Only symptoms of the database',
  silence: 'Queues drain once the database is back',
  escalation: 'I need a second pair of eyes',
  override: 'I have to see a doctor',
}

/** Plays the incident up to a second. It begins at 60, has its handover at 540, and is over at 1200. */
export async function databaseOutage(seed: number, end = 1200) {
  const random = randomNumbers(seed)
  const received: Received[] = []
  let isChatDown = false
  const server = await withScriptedServices(config, {
    http(url, body) {
      const receiver = url.split('/').at(-1) ?? ''
      const isAccepted = !(isChatDown && receiver === 'chat')
      received.push({ ...JSON.parse(body), receiver, isAccepted, at: server.now() })
      return isAccepted ? undefined : { status: 503, body: 'down' }
    },
  })
  const acknowledge = async (path: string, alertname: string, createdBy: string, comment: string) => {
    const alerts: Received['alerts'] = await server.call('GET', `/api/v2/alerts?filter=alertname=${alertname}`)
    const fingerprints = alerts.map(({ fingerprint }) => fingerprint)
    await server.call('POST', `/api/tocsin/v1/${path}`, { fingerprints, createdBy, comment })
  }
  const inSeconds = (seconds: number) => new Date(server.now() + seconds * 1000)
  const cause = { instance: 'pg-1', severity: 'critical' }
  const steps: [number, () => unknown][] = [
    [60, () => server.fire('PostgresDown', cause)],
    [200, () => (isChatDown = true)],
    [300, () => acknowledge('acknowledgements', 'PostgresDown', 'bo', notes.cause)],
    [330, () => acknowledge('escalations', 'HighErrorRate', 'ana', notes.escalation)],
    [360, () => (isChatDown = false)],
    [400, () => acknowledge('acknowledgements', 'HighErrorRate', 'ana', notes.symptoms)],
    [
      450,
      () =>
        server.call('POST', '/api/v2/silences', {
          matchers: [{ name: 'alertname', value: 'QueueBacklog', isRegex: false }],
          startsAt: inSeconds(0),
          endsAt: inSeconds(7200),
          createdBy: 'cy',
          comment: notes.silence,
        }),
    ],
    [
      540,
      () =>
        server.call('POST', '/api/tocsin/v1/overrides', {
          receiver: 'ana',
          by: 'cy',
          endsAt: inSeconds(36_000),
          createdBy: 'ana',
          comment: notes.override,
        }),
    ],
    [700, () => server.resolve('PostgresDown', cause)],
  ]
  const symptoms = [
    ['HighErrorRate', 34, 'critical', 90],
    ['HighLatency', 40, 'warning', 100],
    ['PoolExhausted', 40, 'warning', 110],
    ['QueueBacklog', 29, 'critical', 150],
    ['PodNotReady', 12, 'warning', 180],
    ['SloBurn', 4, 'critical', 240],
  ] as const
  for (const [index, [name, count, severity, start]] of symptoms.entries()) {
    for (let number = 1; number <= count; number++) {
      const labels = {
        service: `shop-${number}`,
        instance: `10.0.0.${number}:80`,
        cluster: `eu${1 + (number % 2)}`,
        severity,
      }
      steps.push([start + random(75), () => server.fire(name, labels)])
      steps.push([730 + 25 * index + random(90), () => server.resolve(name, labels)])
    }
  }
  for (const [second, step] of steps.sort(([one], [other]) => one - other)) {
    if (second > end) break
    await server.until(second)
    await step()
  }
  await server.until(end)
  return Object.assign(server, { received })
}
