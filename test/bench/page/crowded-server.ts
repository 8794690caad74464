// A server with the alerts and silences for which the web page is measured.

import { manyAlerts, type PostedAlert } from '../../support/many-alerts.ts'
import { send } from '../load/load.ts'
import { postRequest } from '../load/request.ts'
import { silenceRequests } from '../load/silence-requests.ts'
import type { Server } from '../stage/server.ts'
import type { Stage } from '../stage/stage.ts'

export interface Crowd {
  readonly alerts: number
  readonly groups: number
  readonly silences: number
  /** How long alerts keep changing in each measurement. */
  readonly seconds: number
}

export const crowds = {
  full: { alerts: 100_000, groups: 5000, silences: 10_000, seconds: 10 },
  short: { alerts: 6000, groups: 300, silences: 100, seconds: 3 },
}

export const batchSize = 100

export interface CrowdedServer {
  readonly server: Server
  readonly url: string
  readonly alerts: readonly PostedAlert[]
}

const configuration = `
route: { receiver: none, group_by: [alertname, cluster], group_wait: 3h }
receivers: [{ name: none }]
`

export async function crowdedServer(stage: Stage, crowd: Crowd): Promise<CrowdedServer> {
  const server = await stage.start({ configuration })
  const { port } = server
  const alerts = manyAlerts({ count: crowd.alerts, groups: crowd.groups, now: Date.now() })
  await send({ port, requests: silenceRequests({ count: crowd.silences, matching: 0 }), connections: 32 })
  await send({ port, requests: inBatches(alerts) })
  await server.settled()
  return { server, url: `http://127.0.0.1:${port}`, alerts }
}

export function inBatches(alerts: readonly PostedAlert[]): readonly Buffer[] {
  return Array.from({ length: Math.ceil(alerts.length / batchSize) }, (_, batch) =>
    postRequest('/api/v2/alerts', JSON.stringify(alerts.slice(batch * batchSize, (batch + 1) * batchSize))),
  )
}
