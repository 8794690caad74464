// Many or unusual requests, each of which Alertmanager takes too.

import { writeFile } from 'node:fs/promises'
import { connect } from 'node:net'
import { setTimeout as sleep } from 'node:timers/promises'
import { Connection } from '../load/connection.ts'
import { send } from '../load/load.ts'
import { alertBatches } from '../load/prometheus-alerts.ts'
import { getRequest, postRequest } from '../load/request.ts'
import type { Server } from '../stage/server.ts'
import type { Attack } from './attack.ts'

const alerts = '/api/v2/alerts'

export const requestAttacks: readonly Attack[] = [
  {
    name: 'matchers',
    title: 'Three silences with 10,000 regular expressions each, and listing 5,000 alerts',
    prepare: postAlerts,
    async run(server) {
      for (let silence = 0; silence < 3; silence++) await request(server, silenceWith(10_000, `v${silence}`))
      await request(server, getRequest(alerts))
    },
  },
  {
    name: 'many-filters',
    title: 'Eight clients that list 5,000 alerts by 400 filters',
    prepare: postAlerts,
    run: (server) => atOnce(8, () => request(server, getRequest(`${alerts}?${filters(400)}`))),
  },
  {
    name: 'reloads',
    title: '300 reloads at the same time, with 5,000 alerts',
    prepare: postAlerts,
    run: (server) => atOnce(300, () => request(server, postRequest('/-/reload', ''))),
  },
  {
    name: 'mistakes',
    title: 'Reloads of a file with 1,000 unknown receivers, and of one with 20,000 syntax errors',
    async run(server) {
      const routes = Array.from({ length: 1000 }, (_, index) => ({ receiver: `absent-${index}` }))
      const unknown = JSON.stringify({ route: { receiver: 'team', routes }, receivers: [{ name: 'team' }] })
      for (const text of [unknown, `a:\n  b: [\n${'c,\n'.repeat(20_000)}`]) {
        await writeFile(server.configFile, text)
        await request(server, postRequest('/-/reload', ''))
      }
    },
  },
  {
    name: 'groups',
    title: '30,000 groups, and listing them',
    async run(server) {
      for (let batch = 0; batch < 10; batch++) {
        const posted = Array.from({ length: 3000 }, (_, index) => ({ labels: { alertname: `${batch}-${index}` } }))
        await request(server, postRequest(alerts, JSON.stringify(posted)))
      }
      await request(server, getRequest(`${alerts}/groups`))
    },
  },
  {
    name: 'urls',
    title: '20 alerts whose URLs have 900,000 characters, and listing them',
    async run(server) {
      for (let index = 0; index < 20; index++) {
        const alert = { labels: { alertname: `${index}` }, generatorURL: `http://x/${'a'.repeat(900_000)}` }
        await request(server, postRequest(alerts, JSON.stringify([alert])))
      }
      await request(server, getRequest(alerts))
    },
  },
  {
    name: 'readers',
    title: '60 clients that list 5,000 alerts, and do not read the response for 3 s',
    prepare: postAlerts,
    async run({ port }) {
      const sockets = Array.from({ length: 60 }, () => connect(port, '127.0.0.1').on('error', () => {}))
      for (const socket of sockets) socket.write(getRequest(alerts))
      await sleep(3000)
      for (const socket of sockets) socket.destroy()
    },
  },
]

function postAlerts({ port }: Server): Promise<unknown> {
  return send({ port, requests: alertBatches({ count: 5000, batchSize: 256 }) })
}

function silenceWith(count: number, prefix: string): Buffer {
  const matchers = Array.from({ length: count }, (_, index) => ({
    name: 'alertname',
    value: `${prefix}-${index}.*`,
    isRegex: true,
    isEqual: false,
  }))
  const times = { startsAt: new Date().toISOString(), endsAt: '2036-01-01T00:00:00Z' }
  return postRequest('/api/v2/silences', JSON.stringify({ matchers, ...times, createdBy: 'x', comment: 'x' }))
}

function filters(count: number): URLSearchParams {
  return new URLSearchParams(Array.from({ length: count }, (_, index) => ['filter', `job!~"x${index}.*y"`]))
}

function atOnce(count: number, run: () => Promise<void>): Promise<unknown> {
  return Promise.all(Array.from({ length: count }, run))
}

async function request(server: Server, bytes: Buffer): Promise<void> {
  using connection = await Connection.open(server.port)
  await connection.request(bytes)
}
