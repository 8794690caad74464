// A whole server in real time, whose sending thread dies or hangs while it has notifications under way.

import { randomUUID } from 'node:crypto'
import { BroadcastChannel, Worker } from 'node:worker_threads'
import { expect, test, vi } from 'vitest'
import { createApp } from '../../../src/app/create-app.ts'
import { parseOptions } from '../../../src/app/options.ts'
import { systemPorts } from '../../../src/app/ports.ts'
import { SystemClock } from '../../../src/platform/event-loop/clock.ts'
import { WorkerPool } from '../../../src/platform/event-loop/workers/worker-pool.ts'
import type { Network } from '../../../src/platform/network/network.ts'
import { ThreadedNetwork } from '../../../src/platform/network/sending/threaded-network.ts'
import { HttpFixture } from '../../support/integrations/http-network.ts'

const file = new URL('../../support/workers/blockable-worker.ts', import.meta.url)

type Harm = (worker: Worker, channel: BroadcastChannel) => unknown

test.for<[string, Harm]>([
  ['is killed', (worker) => worker.terminate()],
  ['hangs', (_, channel) => channel.postMessage('hang')],
])('every notification is delivered although the sending thread %s', async ([, harm], { onTestFinished }) => {
  const fixture = new HttpFixture()
  const channelName = randomUUID()
  const channel = new BroadcastChannel(channelName)
  onTestFinished(() => fixture.close().then(() => channel.close()))
  // The webhook answers only the main thread, and takes long enough for requests to overlap.
  const unanswered = new Set<string>()
  const delivered = new Set<string>()
  const webhook = await fixture.serve(({ url = '', headers }, response) => {
    if (headers['x-thread'] !== 'main') return void unanswered.add(url)
    setTimeout(() => response.end(() => delivered.add(url)), 300)
  })
  const directory = await fixture.files()
  const configuration = `
route: { receiver: team, group_by: [alertname], group_wait: 0s, group_interval: 1h }
receivers: [{ name: team, webhook_configs: [{ url: '${webhook.url}/{{ .GroupLabels.alertname }}' }] }]
`
  const parsed = parseOptions([
    `--config.file=${await directory.write('alertmanager.yml', configuration)}`,
    `--storage.path=${directory.path}/data`,
    '--cluster.listen-address=',
  ])
  if (!parsed.ok) throw new Error(parsed.message)

  const clock = new SystemClock()
  const log: string[] = []
  const ports = systemPorts({ clock, logSink: { write: (line) => void log.push(line) } })
  const local: Network = {
    request: (request, options) =>
      ports.network.request({ ...request, headers: { ...request.headers, 'X-Thread': 'main' } }, options),
    release: async (owner) => ports.network.release?.(owner),
  }
  const worker = new Worker(file, { workerData: channelName })
  const load = { isHigh: true, count: () => load.isHigh, suspend: () => void Object.assign(load, { isHigh: false }) }
  const app = await createApp(parsed.options, {
    ...ports,
    processMetrics: false,
    openThreadedNetwork: (onFailure) =>
      new ThreadedNetwork({
        clock,
        version: '1.2.3',
        local,
        load,
        onFailure,
        pool: new WorkerPool({ clock, file, startWorker: () => worker }),
      }),
  })
  onTestFinished(() => app.close())

  let alerts = 0
  await vi.waitUntil(async () => {
    const payload = [{ labels: { alertname: `Alert${alerts++}` } }]
    await app.server.inject({ method: 'POST', url: '/api/v2/alerts', payload })
    return unanswered.size >= 20
  }, 30_000)
  await harm(worker, channel)

  await vi.waitFor(() => expect(delivered.size).toBe(alerts), 60_000)
  expect(log.filter((line) => line.includes('The thread that sends notifications has failed'))).toHaveLength(1)
})
