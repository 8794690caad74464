// `npm run record-release -- COMMIT`: builds a commit, writes its public surface to surface.txt, and records two data
// directories that it has written.

import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join, relative } from 'node:path'
import { setTimeout } from 'node:timers/promises'
import { framesIn, logFilesAmong } from '../../src/features/history/log/log-format.ts'
import { scratchDirectory } from '../support/scratch-directory.ts'
import { declaredSurface } from './declared-surface.ts'
import { coverWithinBounds, type Installation, install, interrupt, resolveUnclearly, use } from './installation.ts'
import { observedSurface } from './observed-surface.ts'
import { storeRareRecords } from './rare-records.ts'
import { buildRelease, type Checkout, mustRun, recordings, surfaceFile, today } from './release.ts'
import { burstSize, mailPort, readStoredState, type StateRecording, signals } from './stored-state.ts'

const say = (text: string) => process.stderr.write(`${text}\n`)
const commit = (await mustRun(['git', 'rev-parse', '--short=8', process.argv[2] ?? 'HEAD'], today.directory)).trim()
say(`building ${commit}`)
const release = await buildRelease(commit)
const { version } = JSON.parse(readFileSync(join(release.directory, 'package.json'), 'utf8'))
const folder = join(recordings, `${version}-${commit}`)
mkdirSync(folder, { recursive: true })

say('recording the public surface')
// What only one of two runs shows depends on chance.
const observed = new Set(await observedSurface(release)).intersection(new Set(await observedSurface(release)))
const surface = new Set([...observed, ...(await declaredSurface(release))])
writeFileSync(surfaceFile, `${[...surface].sort().join('\n')}\n`)
for (const signal of signals) {
  say(`recording a data directory after ${signal}`)
  await recordDataDirectory(release, signal)
}
say(`recorded ${relative('', folder)} and ${relative('', surfaceFile)}: commit them`)

async function recordDataDirectory(checkout: Checkout, signal: NodeJS.Signals): Promise<void> {
  await using scratch = await scratchDirectory()
  await using server = await install(checkout, scratch.path, { mailPort })
  await coverWithinBounds(server, scratch.path)
  const deletedSchedule = await storeRareRecords(server, scratch.path)
  await interrupt(server)
  await server.joinReplica()
  await resolveUnclearly(server)
  await use(server, scratch.path)
  // A kill may lose what is written behind: see "What survives" in docs/architecture/storage-and-recovery.md.
  await setTimeout(1500)
  const get = (path: string) =>
    server.send(`GET ${path}`).then(({ status, body }) => (status === 200 ? body : undefined))
  const state = await readStoredState(get)
  const page = (await get('/api/tocsin/v1/history?limit=1000')) as { entries: Record<string, unknown>[] } | undefined
  if (page !== undefined) await postBurst(server)
  if (!JSON.stringify(await get('/api/v2/alerts')).includes('"Interrupted"'))
    throw new Error('the server was so slow that Interrupted is no longer unconfirmed: record it again')
  server.process.signal(signal)
  await server.process.exited
  if (signal === 'SIGKILL') assertHistoryLog(join(scratch.path, 'data'))

  const groupKeysAt = (paths: RegExp) =>
    Object.fromEntries(
      server.received
        .filter(({ path }) => paths.test(path))
        .map(({ path, body }) => [path, (body as { groupKey: string }).groupKey]),
    )
  const recording: StateRecording = {
    at: new Date().toISOString(),
    state,
    ...(page && { history: page.entries }),
    ...(server.hasOverrides && { incidents: groupKeysAt(/^\/member-/) }),
    endedUnreported: groupKeysAt(/^\/(?:brisk|interrupted)$/),
    maybeResolved: groupKeysAt(/^\/proxied$/),
    deletedSchedule,
  }
  writeFileSync(join(folder, `${signal}.json`), `${JSON.stringify(recording, undefined, 2)}\n`)
  await mustRun(['tar', '--numeric-owner', '-czf', join(folder, `${signal}.tar.gz`), '.'], scratch.path)
}

/** The history indexes its log only when someone reads it, which no one does afterwards. */
async function postBurst({ send }: Installation): Promise<void> {
  const burst = Array.from({ length: burstSize }, (_, n) => ({
    labels: { alertname: 'Burst', team: 'discard', n: `${n}` },
  }))
  await send('POST /api/v2/alerts', burst)
  await setTimeout(2000)
}

/**
 * A kill leaves the burst in the log of the history, which later versions must be able to index. A shutdown may index
 * it itself.
 */
function assertHistoryLog(dataDirectory: string): void {
  const files = logFilesAmong(readdirSync(dataDirectory), join(dataDirectory, 'history.db'))
  const frames = files.flatMap(({ path }) => [...framesIn(readFileSync(path))])
  if (!frames.some(({ entryCount }) => entryCount > 0))
    throw new Error('the server has indexed the log of its history before it ended: record it again')
}
