// `silence import` creates nothing from a file that it refuses, and reads the encodings of Windows.

import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { runCommand } from '../../../../test/support/run-command.ts'
import { scratchDirectory } from '../../../../test/support/scratch-directory.ts'
import { listeningServer } from '../../../../test/support/servers/listening-server.ts'

let server: Awaited<ReturnType<typeof listeningServer>>
beforeEach(async () => {
  server = await listeningServer()
})
afterEach(() => server.listeners.close())

const run = (argv: readonly string[], stdin?: string) =>
  runCommand(['silence', ...argv, `--alertmanager.url=http://127.0.0.1:${server.port}`], stdin)
const stored = async (): Promise<unknown> => JSON.parse((await run(['query', '-o', 'json'])).stdout)

const valid = {
  matchers: [{ name: 'größe', value: 'XL', isRegex: false }],
  startsAt: '2020-01-01T00:00:00Z',
  endsAt: '2999-01-01T00:00:00Z',
  createdBy: 'ada',
  comment: 'Überlast',
}

test.each([
  [{ comment: undefined }, 'comment is missing: write it like "New disks"'],
  [{ createdBy: 7 }, 'createdBy is 7: write it like "night-shift"'],
  [{ endsAt: 'tomorrow' }, 'endsAt is "tomorrow": write it like "2026-01-31T05:00:00Z"'],
  [{ endsAt: '2019-01-01T00:00:00Z' }, 'start time must be before end time'],
  [{ matchers: [] }, 'matchers is []: write it like [{"name"'],
  [{ matchers: [{ name: 'a', value: '(', isRegex: true }] }, 'invalid regular expression'],
  [{ matchers: [{ name: 'a', value: '.*', isRegex: true }] }, 'must not match the empty string'],
  [{ annotations: { tocsin_renotify: 'perhaps' } }, 'tocsin_renotify'],
])('nothing is created if a later silence has %j', async (change, reason) => {
  const { code, stdout, stderr } = await run(['import'], JSON.stringify([valid, { ...valid, ...change, id: 'b' }]))
  expect({ code, stdout }).toEqual({ code: 1, stdout: '' })
  expect(stderr).toContain("Error in silence 2, id='b': ")
  expect(stderr).toContain(reason)
  expect(stderr).toContain("couldn't import 1 out of 2 silences, so none was imported")
  expect(await stored()).toEqual([])
})

test('a silence that has ended is left out, and a file with nothing else is refused', async () => {
  const ended = { ...valid, endsAt: '2021-01-01T00:00:00Z', id: 'b' }
  expect((await run(['import'], JSON.stringify([ended]))).code).toBe(1)
  const result = await run(['import'], JSON.stringify([ended, valid]))
  expect(result).toMatchObject({ code: 0, stderr: "Silence 1, id='b' has ended, and is left out\n" })
  expect(await stored()).toHaveLength(1)
})

test('--output=json lists the invalid silences', async () => {
  const { stdout } = await run(['import', '-o', 'json'], JSON.stringify([{ id: 'a' }, valid, { id: 'c' }]))
  expect(JSON.parse(stdout)).toEqual(['a', 'c'].map((id) => ({ id, error: 'comment in body is required' })))
})

const marked = `\ufeff${JSON.stringify([valid])}\r\n`

test.each([
  ['UTF-8', Buffer.from(marked)],
  ['UTF-16LE', Buffer.from(marked, 'utf16le')],
  ['UTF-16BE', Buffer.from(marked, 'utf16le').swap16()],
])('a file in %s with a byte order mark is read', async (_, bytes) => {
  await using scratch = await scratchDirectory()
  const file = join(scratch.path, 'silences.json')
  await writeFile(file, bytes)
  expect((await run(['import', file])).code).toBe(0)
  expect(await stored()).toMatchObject([{ comment: 'Überlast', matchers: [{ name: 'größe' }] }])
})
