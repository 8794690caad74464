// Requests that wait while a backup copies the history do not keep other readers out.

import { expect, test } from 'vitest'
import { ManualClock } from '../../support/manual-clock.ts'
import { scratchDirectory } from '../../support/scratch-directory.ts'
import { discardedHistory } from '../../support/storage/history.ts'
import { virtualApp } from '../../support/virtual-app.ts'

test.each(['history', 'explain?labels=a=b'])('%s takes no slot while it waits for a copy', async (path) => {
  await using scratch = await scratchDirectory()
  const file = await scratch.write('am.yml', 'route: { receiver: a }\nreceivers: [{ name: a }]')
  const copying = Promise.withResolvers<void>()
  const copied = Promise.withResolvers<never>()
  let searching = Promise.withResolvers<void>()
  let searched = Promise.withResolvers<{ entries: [] }>()
  const app = await virtualApp([`--config.file=${file}`, '--web.get-concurrency=1'], {
    clock: new ManualClock(),
    openHistory: (history) => ({
      ...discardedHistory(history),
      copy() {
        copying.resolve()
        return copied.promise
      },
      search() {
        searching.resolve()
        return searched.promise
      },
    }),
  })
  await using _ = { [Symbol.asyncDispose]: () => app.close() }
  const get = async (url: string) => (await app.server.inject(url)).statusCode
  const statusOfAlerts = async () => {
    searching = Promise.withResolvers()
    searched = Promise.withResolvers()
    const waiting = get(`/api/tocsin/v1/${path}`)
    await searching.promise
    const status = await get('/api/v2/alerts')
    searched.resolve({ entries: [] })
    expect(await waiting).toBe(200)
    return status
  }

  const backup = get('/api/tocsin/v1/backup?file=history.db')
  await copying.promise
  expect(await statusOfAlerts()).toBe(200)
  copied.reject(new Error('the disk is full'))
  await backup
  expect(await statusOfAlerts()).toBe(503)
})
