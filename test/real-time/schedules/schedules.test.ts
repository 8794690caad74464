// Schedules and notices about silences with real processes: the command line, other clients, kill -9, clusters, and
// hostile rules.
// @module-tag alertmanager
// @module-tag redis

import { setTimeout as sleep } from 'node:timers/promises'
import { expect, test } from 'vitest'
import type { WireSilence } from '../../../src/api/v2/schema.ts'
import type { WireSchedule } from '../../../src/features/schedules/schema.ts'
import { type AlertRouter, startRouter } from '../../support/processes/alert-router.ts'
import { startProcess } from '../../support/processes/child-process.ts'
import { freePort } from '../../support/processes/free-port.ts'
import { peer } from '../../support/processes/peers.ts'
import { startRedisServer } from '../../support/processes/redis-server.ts'
import { runCommand } from '../../support/run-command.ts'
import { type ScratchDirectory, scratchDirectory } from '../../support/scratch-directory.ts'
import { openWebhookSink } from '../../support/servers/webhook-sink.ts'
import { backup, schedulesPath } from '../../support/timeline/schedule-timeline.ts'

const plain = 'route: {receiver: a}\nreceivers: [{name: a}]'

/** A daily occurrence that began ten minutes ago. */
const start = new Date(Date.now() - 600_000).toISOString().slice(0, 16)
const daily = { ...backup, rrule: 'FREQ=DAILY', start }

async function startAlone(scratch: ScratchDirectory): Promise<AlertRouter> {
  return startRouter('tocsin', { configFile: await scratch.write('plain.yml', plain), directory: scratch.path })
}

const silencesOf = async (router: AlertRouter) => (await router.get('/api/v2/silences')) as WireSilence[]
const statesOf = async (router: AlertRouter) => (await silencesOf(router)).map(({ status }) => status.state).join()

async function tocsin({ url }: AlertRouter, ...words: readonly string[]): Promise<string> {
  const { code, stdout, stderr } = await runCommand(['schedule', ...words, `--alertmanager.url=${url}`])
  expect({ code, stderr }).toEqual({ code: 0, stderr: '' })
  return stdout
}

test('what the command line does survives kill -9', async () => {
  await using scratch = await scratchDirectory()
  await using first = await startAlone(scratch)
  const rule = ['--rrule=FREQ=DAILY', `--start=${start}`, '--duration=1h']
  expect((await tocsin(first, 'preview', ...rule)).match(/planned/g)).toHaveLength(10)
  const id = (await tocsin(first, 'add', 'A', ...rule, '--comment=backup')).trim()
  expect(await tocsin(first, 'skip', id)).toContain('skipped')
  const before = await silencesOf(first)
  first.process.signal('SIGKILL')
  await first.process.exited

  await using second = await startAlone(scratch)
  expect(await tocsin(second, 'preview', id)).toMatch(/skipped.*\n(.*pending.*\n){3}(.*planned.*\n){6}$/)
  expect(await silencesOf(second)).toEqual(before)
  expect(await tocsin(second, 'skip', id, '--undo')).toContain('active')
  const update = ['update', id, '--cron=0 3 * * *', '--time-zone=Asia/Tokyo', `--alertmanager.url=${second.url}`]
  expect(await runCommand(['schedule', ...update])).toMatchObject({
    code: 0,
    stderr: expect.stringMatching(/^The window that was running since .* has ended\.\n$/),
  })
  expect(await tocsin(second)).toMatch(/alertname="A" +0 3 \* \* \* \(Asia\/Tokyo\) +1h .* 18:00:00 UTC .* backup/)
  await tocsin(second, 'delete', id)
  expect(await statesOf(second)).toMatch(/^(expired,?)+$/)
})

test('amtool and the requests of karma treat the silences like any other', async () => {
  await using scratch = await scratchDirectory()
  await using router = await startAlone(scratch)
  const amtool = async (...words: readonly string[]): Promise<string> => {
    await using child = startProcess([...peer('amtool'), `--alertmanager.url=${router.url}`, 'silence', ...words])
    expect((await child.exited).code, child.output()).toBe(0)
    return child.output()
  }
  const { next } = (await (await router.post(schedulesPath, daily)).json()) as WireSchedule
  const [active = '', pending = ''] = next.map(({ silenceID }) => silenceID)
  await router.post('/api/v2/alerts', [{ labels: { alertname: 'A' } }])
  expect(await router.get('/api/v2/alerts/groups')).toMatchObject([{ alerts: [{ status: { silencedBy: [active] } }] }])
  expect((await amtool('query', 'alertname=A')).match(/ada +backup/g)).toHaveLength(4)
  await amtool('expire', pending)
  // karma sends only the fields that it knows, so the annotations are missing.
  const { id, matchers, startsAt, endsAt, createdBy } = (await router.get(`/api/v2/silence/${active}`)) as WireSilence
  const edited = await router.post('/api/v2/silences', { id, matchers, startsAt, endsAt, createdBy, comment: 'edited' })
  expect(await edited.json()).toEqual({ silenceID: active })
  expect(await amtool('update', active, '--duration=2h')).toContain(active)
  expect(await statesOf(router)).toBe('active,pending,pending,expired')
  await router.post(`${schedulesPath}/skip`, next[0])
  expect(await statesOf(router)).toBe('pending,pending,expired,expired')
})

test.each(['peers', 'an engine'])('with %s, each occurrence has one silence and one notice', async (kind) => {
  await using scratch = await scratchDirectory()
  await using sink = await openWebhookSink()
  await using redis = kind === 'peers' ? undefined : await startRedisServer(scratch)
  const configFile = await scratch.write(
    'alertmanager.yml',
    `route: {receiver: a}\nreceivers: [{name: a, webhook_configs: [{url: "${sink.url}"}]}]\nsilence_events: [{receiver: a}]`,
  )
  const seed = await freePort()
  const join = (port: number) => {
    const flags = redis
      ? [`--cluster.engine=redis://127.0.0.1:${redis.port}`]
      : [`--cluster.listen-address=127.0.0.1:${port}`, `--cluster.peer=127.0.0.1:${seed}`]
    return startRouter('tocsin', { configFile, directory: `${scratch.path}/${port}`, flags })
  }
  await using a = await join(seed)
  await using b = await join(await freePort())
  for (const member of [a, b])
    await expect
      .poll(() => member.get('/api/v2/status'))
      .toMatchObject({ cluster: { status: 'ready', peers: [{}, {}] } })
  const saved = (await (await a.post(schedulesPath, daily)).json()) as WireSchedule
  await expect.poll(() => b.get(schedulesPath)).toEqual([saved])
  await b.post(`${schedulesPath}/skip`, saved.next[1])
  for (const member of [a, b]) await expect.poll(() => statesOf(member)).toBe('active,pending,pending,expired')
  const notices = () =>
    sink.arrivals.map(({ payload }) => payload.alerts[0]?.labels.alertname?.replace('Silence', '')).sort()
  await expect.poll(notices).toEqual(['Created', 'Created', 'Created', 'Created', 'Expired'])
  a.process.signal('SIGKILL')
  await tocsin(b, 'delete', saved.id)
  expect(await statesOf(b)).toBe('expired,expired,expired,expired')
})

test('the server answers while a hostile rule is computed, and refuses the rule', async () => {
  await using scratch = await scratchDirectory()
  await using router = await startAlone(scratch)
  let reply: Response | undefined
  const rrule = 'FREQ=SECONDLY;INTERVAL=2;BYSECOND=1;BYSETPOS=2;COUNT=999999'
  void router
    .post(schedulesPath, { ...backup, rrule, start: '1971-01-01', timeZone: 'Europe/Berlin' })
    .then((response) => {
      reply = response
    })
  let answered = 0
  for (; reply === undefined; answered++) await silencesOf(router)
  expect([reply.status, await reply.text()]).toEqual([400, expect.stringContaining('could not be computed')])
  expect(answered).toBeGreaterThan(20)
  expect((await router.post(schedulesPath, daily)).status).toBe(200)
})

test('an ordinary rule is accepted, although the server gets hardly any CPU time for eight seconds', async () => {
  await using scratch = await scratchDirectory()
  await using router = await startAlone(scratch)
  const reply = router.post(schedulesPath, { ...backup, cron: '0 22 * * SAT', timeZone: 'Europe/Berlin' })
  for (let round = 0; round < 8; round++) {
    await sleep(30)
    router.process.signal('SIGSTOP')
    await sleep(1000)
    router.process.signal('SIGCONT')
  }
  expect((await reply).status).toBe(200)
})

test('two replicas that create one name apart end with one schedule, and a second run changes nothing', async () => {
  await using scratch = await scratchDirectory()
  const configFile = await scratch.write('plain.yml', plain)
  const seed = await freePort()
  const open = (name: string, flags: string[] = []) =>
    startRouter('tocsin', { configFile, directory: `${scratch.path}/${name}`, flags })
  const add = (router: AlertRouter) =>
    tocsin(
      router,
      'add',
      'A',
      '--name=backup',
      '--rrule=FREQ=DAILY',
      `--start=${start}`,
      '--duration=1h',
      '-c',
      'backup',
    )
  const ids = new Set<string>()
  for (const name of ['a', 'b']) {
    await using alone = await open(name)
    ids.add(await add(alone))
  }
  await using a = await open('a', [`--cluster.listen-address=127.0.0.1:${seed}`])
  await using b = await open('b', [
    `--cluster.listen-address=127.0.0.1:${await freePort()}`,
    `--cluster.peer=127.0.0.1:${seed}`,
  ])
  for (const member of [a, b])
    await expect.poll(() => statesOf(member)).toBe('active,pending,pending,pending,expired,expired,expired,expired')
  const before = await silencesOf(a)
  ids.add(await add(a))
  expect([ids.size, await silencesOf(a)]).toEqual([1, before])
  expect(await tocsin(b)).toMatch(/^ID .* Name *\n.* backup +backup *\n$/)
  await tocsin(b, 'delete', 'backup')
  await expect.poll(() => a.get(schedulesPath)).toEqual([])
})
