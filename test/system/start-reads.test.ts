// How often the start has to wait for the disk. strace records all reads and writes. Only the first read of a part of a
// file needs the disk, because the operating system then has it in memory, and so does a part that was written.

import { readFileSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { dataDirectory, serverCommand, startRouter } from '../support/processes/alert-router.ts'
import { scratchDirectory } from '../support/scratch-directory.ts'
import { fillDirectory, startConfiguration } from '../support/storage/filled-directory.ts'
import { joinedCalls } from './crash-states/file-trace.ts'

const mebibyte = 1024 * 1024

/** The operating system reads at least this much from the disk, in bytes. */
const blockSize = 4096

test('the start reads each file once from the disk, in large parts', async () => {
  await using scratch = await scratchDirectory()
  const directory = dataDirectory('tocsin', scratch.path)
  await fillDirectory(directory, { alerts: 60_000, groups: 1000, silences: 1000 })
  const log = join(directory, 'alerts.db-wal')
  const { size } = statSync(log)
  expect(size).toBeGreaterThan(16 * mebibyte)
  const output = join(scratch.path, 'trace')
  const calls = 'trace=openat,read,pread64,pwrite64'
  await using router = await startRouter('tocsin', {
    configFile: await scratch.write('alertmanager.yml', startConfiguration),
    directory: scratch.path,
    program: [
      'strace',
      '-D',
      '-f',
      '--seccomp-bpf',
      '-ttt',
      '-y',
      '-s',
      '0',
      '-o',
      output,
      '-e',
      calls,
      ...serverCommand,
    ],
  })
  expect(await router.get('/api/v2/alerts?filter=instance="host-59999.example:9100"')).toHaveLength(1)
  await router.process.stop()
  const reads = readsFromDisk(readFileSync(output, 'latin1'))
  expect(reads.get(log)).toBeLessThanOrEqual(Math.ceil(size / mebibyte))
  for (const name of ['alerts.db', 'silences.db', 'silences.db-wal']) expect(reads.get(join(directory, name))).toBe(1)
})

/** Counts the reads of each file that include a block which was neither read nor written before. */
function readsFromDisk(trace: string): ReadonlyMap<string, number> {
  const counts = new Map<string, number>()
  const known = new Set<string>()
  /** Where the next `read` of a file starts. Other calls name the position. */
  const positions = new Map<string, number>()
  for (const { call } of joinedCalls(trace)) {
    const [, opened] = /^openat\(.*\) = \d+<(.*)>$/.exec(call) ?? []
    if (opened !== undefined) positions.set(opened, 0)
    const [, name, file = '', position, length] =
      /^(read|pread|pwrite)\w*\(\d+<(.*?)>.*?(?:, (\d+))?\) = (\d+)$/.exec(call) ?? []
    if (name === undefined) continue
    const start = name === 'read' ? (positions.get(file) ?? 0) : Number(position)
    const end = start + Number(length)
    if (name === 'read') positions.set(file, end)
    let isNew = false
    for (let block = Math.floor(start / blockSize); block * blockSize < end; block++) {
      isNew ||= !known.has(`${file} ${block}`)
      known.add(`${file} ${block}`)
    }
    if (isNew && name !== 'pwrite') counts.set(file, (counts.get(file) ?? 0) + 1)
  }
  return counts
}
