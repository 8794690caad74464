// Both a replica of 0.16 and today's create and expire the silences of schedules. They must agree on the result.

import { expect, test } from 'vitest'
import type { WireSilence } from '../../src/api/v2/schema.ts'
import type { WireSchedule } from '../../src/features/schedules/schema.ts'
import { day, hour, minute } from '../../src/model/time/instant.ts'
import { versionHeader } from '../../src/model/version-header.ts'
import { clientOf } from '../support/identity/secured-server.ts'
import { type AlertRouter, startRouter } from '../support/processes/alert-router.ts'
import { freePort } from '../support/processes/free-port.ts'
import { scratchDirectory } from '../support/scratch-directory.ts'
import { backup, schedulesPath } from '../support/timeline/schedule-timeline.ts'
import { hasCommit, sourcesOf, today } from './release.ts'

/** The last release that replaces edited silences when their schedule is saved. */
const commit = '981f6cc1'

test('skips, expired and extended windows of 0.16 outlast an upgrade, and changes beside 0.16', async ({ skip }) => {
  skip(!(await hasCommit(commit)), 'the clone does not have the commit of the release')
  await using scratch = await scratchDirectory()
  await using started = new AsyncDisposableStack()
  const configFile = await scratch.write('alertmanager.yml', 'route: {receiver: a}\nreceivers: [{name: a}]')
  const release = (await sourcesOf(commit)).program
  const ports = [await freePort(), await freePort()]
  const start = async (index: number, program: readonly string[]): Promise<AlertRouter> => {
    const flags = [
      `--cluster.listen-address=127.0.0.1:${ports[index]}`,
      ...ports.map((port) => `--cluster.peer=127.0.0.1:${port}`),
    ]
    return started.use(
      await startRouter('tocsin', { configFile, directory: `${scratch.path}/${index}`, flags, program }),
    )
  }
  const first = Math.floor(Date.now() / minute) * minute - 10 * minute
  const at = (offset: number): string => new Date(first + offset).toISOString()
  const liveAt = async (router: AlertRouter): Promise<readonly WireSilence[]> =>
    ((await router.get('/api/v2/silences')) as WireSilence[]).filter(({ status }) => status.state !== 'expired')

  // Today's window is extended, tomorrow's expired, and the next one skipped.
  const before = await start(0, release)
  const fields = { ...backup, rrule: 'FREQ=DAILY', start: at(0).slice(0, 16) }
  const { id, next } = (await (await before.post(schedulesPath, fields)).json()) as WireSchedule
  await before.post('/api/v2/silences', { ...(await liveAt(before))[0], endsAt: at(5 * hour) })
  await clientOf(before.url).send(`DELETE /api/v2/silence/${next[1]?.silenceID}`)
  await before.post(`${schedulesPath}/skip`, next[2])
  const silences = await liveAt(before)
  await before.process.stop()

  const [current, old] = await Promise.all([start(0, today.program), start(1, release)])
  const agreeOn = async (comment: string): Promise<void> => {
    for (const router of [current, old]) {
      await expect.poll(() => router.get(schedulesPath)).toMatchObject([{ id, comment }])
      await expect
        .poll(() => liveAt(router))
        .toMatchObject([
          { comment, endsAt: at(5 * hour), status: { state: 'active' } },
          { comment, endsAt: at(3 * day + hour) },
        ])
    }
    await expect.poll(() => liveAt(old)).toEqual(await liveAt(current))
    const [schedule] = (await old.get(schedulesPath)) as WireSchedule[]
    expect(
      schedule?.next
        .slice(0, 4)
        .map(({ state }) => state)
        .join(),
    ).toMatch(/^active,(expired|skipped),skipped,pending$/)
  }
  await agreeOn('backup')
  expect(await liveAt(current)).toEqual(silences)

  await current.post(schedulesPath, { ...fields, id, comment: 'saved today' })
  await agreeOn('saved today')

  const { send } = clientOf(current.url)
  const deleted = (await send(`DELETE /api/tocsin/v1/schedule/${id}`)).json()
  for (const router of [current, old]) await expect.poll(() => liveAt(router)).toEqual([])
  await send(`POST ${schedulesPath}`, { [versionHeader]: deleted.updatedAt }, deleted)
  await agreeOn('saved today')

  // The release can still end what today's replica has written.
  await old.post(`${schedulesPath}/skip`, next[0])
  for (const router of [current, old]) await expect.poll(() => liveAt(router)).toHaveLength(1)
})
