// The history of a process that is killed while it writes. history-recorder.test.ts shows that an entry is written
// within a second.

import { setTimeout as sleep } from 'node:timers/promises'
import { expect, test } from 'vitest'
import type { WireHistory } from '../../../src/features/history/schema.ts'
import { startRouter } from '../../support/processes/alert-router.ts'
import { scratchDirectory } from '../../support/scratch-directory.ts'

test('after kill -9, the history lacks only its last entries', async () => {
  await using scratch = await scratchDirectory()
  const configFile = await scratch.write('alertmanager.yml', 'route: { receiver: a }\nreceivers: [{ name: a }]\n')
  const start = () => startRouter('tocsin', { configFile, directory: scratch.path })
  const posted: string[] = []
  {
    await using router = await start()
    // The first write takes longer, because it starts the thread that writes.
    await expect.poll(() => router.metric('tocsin_history_size_bytes')).toBeGreaterThan(0)
    const end = Date.now() + 2600
    while (Date.now() < end) {
      const alertname = `Alert${posted.length}`
      const alerts = Array.from({ length: 20 }, (_, i) => ({ labels: { alertname, i: String(i) } }))
      expect((await router.post('/api/v2/alerts', alerts)).status).toBe(200)
      posted.push(alertname)
      await sleep(10)
    }
    router.process.signal('SIGKILL')
    await router.process.exited
  }
  await using router = await start()
  const recorded = new Set<string | undefined>()
  let cursor = ''
  do {
    const page = (await router.get(`/api/tocsin/v1/history?kind=alert+firing&limit=1000${cursor}`)) as WireHistory
    for (const { alerts } of page.entries) recorded.add(alerts[0]?.labels.alertname)
    cursor = page.next === undefined ? '' : `&cursor=${page.next}`
  } while (cursor !== '')
  expect(recorded.size).toBeGreaterThan(10)
  expect(recorded).toEqual(new Set(posted.slice(0, recorded.size)))
})
