// A backup of the history needs room for a temporary copy, and must never cost entries.

import { randomBytes } from 'node:crypto'
import { statfsSync, writeFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { ManualClock } from '../support/manual-clock.ts'
import { scratchDirectory } from '../support/scratch-directory.ts'
import { encodeBatch, loggedHistory } from '../support/storage/history.ts'
import { mountSmallDisk } from '../support/storage/small-disk.ts'

const mebibyte = 1024 * 1024

/** Returns a history of about 4 MiB on a disk of 32 MiB, of which it leaves 16 MiB free. */
async function historyOnSmallDisk() {
  await using stack = new AsyncDisposableStack()
  const folder = `${stack.use(await scratchDirectory()).path}/data`
  const disk = stack.use(await mountSmallDisk(folder, { size: '32m' }))
  const file = { path: `${folder}/history.db`, retention: 1e13, maxSize: 1e9 }
  const history = stack.use(loggedHistory(file, new ManualClock(0)))
  let id = 0
  const write = (length = 1) => {
    const entries = Array.from({ length }, () => {
      const payload = randomBytes(8000).toString('base64')
      return { id: ++id, at: id, kind: 'notification sent', payload } as const
    })
    return history.write(encodeBatch({ entries, repetitions: [] }))
  }
  const lost = async () => id - (await history.search({ limit: 1000 })).entries.length
  for (let round = 0; round < 10; round++) await write(50)
  expect(await lost()).toBe(0)
  const free = () => statfsSync(folder).bavail * statfsSync(folder).bsize
  const resources = stack.move()
  return {
    disk,
    write,
    lost,
    free,
    leaveFree: (bytes: number) => writeFileSync(`${folder}/other`, Buffer.alloc(free() - bytes)),
    copy: async () => history.copy?.(new AbortController().signal),
    [Symbol.asyncDispose]: () => resources.disposeAsync(),
  }
}

test('a backup is refused if its copy would take the space that is kept for silences', async () => {
  await using history = await historyOnSmallDisk()
  history.leaveFree(19 * mebibyte)
  await expect(history.copy()).rejects.toThrow('no room for a temporary copy')
  await history.write()
  expect(await history.lost()).toBe(0)
})

test('the history does not shrink for a copy that only just fits', async () => {
  await using history = await historyOnSmallDisk()
  history.leaveFree(21 * mebibyte)
  const copy = await history.copy()
  await history.write()
  expect([await history.lost(), copy?.stream.destroyed]).toEqual([0, false])
})

test('when the disk fills during a download, the copy gives way before any entry', async () => {
  await using history = await historyOnSmallDisk()
  const copy = await history.copy()
  history.leaveFree(15.5 * mebibyte)
  await history.write()
  expect([await history.lost(), copy?.stream.destroyed]).toEqual([0, true])
  expect(history.free()).toBeGreaterThan(19 * mebibyte)
})

test('a backup fails on a full disk, and works once there is space again', async () => {
  await using history = await historyOnSmallDisk()
  await history.write()
  history.disk.fill()
  await expect(history.copy()).rejects.toThrow(/full|space|I\/O/)
  history.disk.free()
  expect((await history.copy())?.size).toBeGreaterThan(3 * mebibyte)
  expect(await history.lost()).toBe(0)
})
