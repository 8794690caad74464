// A cover that is entered more than once. `a` is on call for the whole week, and times are hours after noon.

import { expect, onTestFinished, test } from 'vitest'
import type { WireOverride } from '../../../src/features/rotas/schema.ts'
import { hour } from '../../../src/model/time/instant.ts'
import { StorageError } from '../../../src/platform/storage/storage-error.ts'
import { ManualClock } from '../../support/manual-clock.ts'
import { scratchDirectory } from '../../support/scratch-directory.ts'
import { memoryStorage } from '../../support/storage/memory-storage.ts'
import { config, webhook } from '../../support/timeline/timeline-words.ts'
import { virtualApp } from '../../support/virtual-app.ts'

const url = '/api/tocsin/v1/overrides'
const noon = Date.UTC(2026, 0, 5, 12)

async function start() {
  const rota = { rotations: [{ from: '2026-01-05 12:00', every: '7d', receivers: ['a', 'b', 'c'] }] }
  const receivers = [{ name: 'duty', rota }, ...['a', 'b', 'c'].map((name) => webhook(name))]
  const scratch = await scratchDirectory()
  const file = await scratch.write('am.yml', config({ route: { receiver: 'duty' }, receivers }))
  const disk = { isFull: false }
  const storage = memoryStorage((row) => {
    if (disk.isFull && row.startsWith('records')) throw new StorageError('full', 'the disk is full')
  })
  const app = await virtualApp([`--config.file=${file}`], {
    clock: new ManualClock(noon),
    openStorage: async () => storage,
  })
  onTestFinished(async () => {
    await app.close()
    await scratch[Symbol.asyncDispose]()
  })
  const list = async (): Promise<WireOverride[]> => (await app.server.inject(url)).json()
  return {
    disk,
    list,
    /** @param cover such as `a b 0 5`: b replaces a from noon for five hours */
    add(cover: string) {
      const [receiver, by, ...hours] = cover.split(' ')
      const [startsAt, endsAt] = hours.map((each) => new Date(noon + Number(each) * hour))
      return app.server.inject({ method: 'POST', url, payload: { receiver, by, startsAt, endsAt, createdBy: 'ann' } })
    },
    remove: (id: string) => app.server.inject({ method: 'DELETE', url: `${url}?id=${id}` }),
    effects: async () => (await list()).map(({ by, rotas, problem }) => `${by}: ${problem ?? rotas}`),
  }
}

test.each([
  ['the same', ['a b 0 5'], 'a b 0 5'],
  ['a longer one', ['a b 0 5'], 'a b 1 2'],
  ['two that adjoin', ['a b 0 2', 'a b 2 5'], 'a b 1 4'],
  ['one that is displaced at another time', ['a b 0 5', 'a c 3 5'], 'a b 0 3'],
])('a cover that is in force through %s changes nothing', async (_, earlier, cover) => {
  const server = await start()
  for (const each of earlier) await server.add(each)
  const before = await server.list()
  expect((await server.add(cover)).json()).toEqual({ ...before[0], kept: true })
  expect(await server.list()).toEqual(before)
})

test.each([
  ['lasts longer', ['a b 0 5'], 'a b 0 6'],
  ['closes a gap', ['a b 0 2', 'a b 3 5'], 'a b 0 5'],
  ['has been displaced', ['a b 0 5', 'a c 0 5'], 'a b 0 5'],
  ['has been displaced for a while', ['a b 0 5', 'a c 2 3'], 'a b 0 5'],
  ['is only in force through a third member', ['a b 0 5', 'b c 0 5'], 'a c 0 5'],
])('a cover that %s is added, and has an effect', async (_, earlier, cover) => {
  const server = await start()
  for (const each of earlier) await server.add(each)
  const added = (await server.add(cover)).json()
  expect([added.kept, added.rotas]).toEqual([undefined, ['duty']])
  expect(await server.list()).toHaveLength(earlier.length + 1)
})

test('a cover can be entered again after its removal', async () => {
  const server = await start()
  await server.remove((await server.add('a b 0 5')).json().id)
  await server.add('a b 0 5')
  expect(await server.effects()).toEqual(['b: duty'])
})

test('of two requests at once, one adds the cover', async () => {
  const server = await start()
  const responses = await Promise.all([server.add('a b 0 5'), server.add('a b 0 5')])
  expect(responses.filter((each) => each.json().kept)).toHaveLength(1)
  expect(await server.effects()).toEqual(['b: duty'])
})

test('no override of a cover that is in force twice is said to have no effect', async () => {
  const server = await start()
  for (const each of ['a b 0 5', 'a c 0 5', 'a b 0 5']) await server.add(each)
  expect(await server.effects()).toEqual(['b: duty', 'c: a later override of a covers this period', 'b: duty'])
  await server.remove((await server.list())[1]?.id ?? '')
  expect(await server.effects()).toEqual(['b: duty', 'b: duty'])
})

test('a repeated request is not confirmed until its cover is on disk', async () => {
  const server = await start()
  server.disk.isFull = true
  expect([(await server.add('a b 0 5')).statusCode, (await server.add('a b 0 5')).statusCode]).toEqual([500, 500])
  server.disk.isFull = false
  expect((await server.add('a b 0 5')).json()).toMatchObject({ kept: true })
})
