// The last release and today's server take turns in one data directory, and form a cluster.

import { setTimeout as sleep } from 'node:timers/promises'
import { expect, test } from 'vitest'
import { type AlertRouter, startRouter } from '../support/processes/alert-router.ts'
import { startProcess } from '../support/processes/child-process.ts'
import { freePort } from '../support/processes/free-port.ts'
import { scratchDirectory } from '../support/scratch-directory.ts'
import { openWebhookSink } from '../support/servers/webhook-sink.ts'
import { install, use } from './installation.ts'
import { hasCommit, recordedReleases, sourcesOf, today } from './release.ts'
import { readStoredState } from './stored-state.ts'

const commit = recordedReleases().at(-1)?.split('-').at(-1) ?? ''

test('the last release refuses a directory that today has migrated, or has all of it', async ({ skip }) => {
  skip(!(await hasCommit(commit)), 'the clone does not have the commit of the release')
  const release = await sourcesOf(commit)
  await using scratch = await scratchDirectory()
  const flags = async () => [
    '--storage.path=data',
    `--web.listen-address=127.0.0.1:${await freePort()}`,
    '--cluster.listen-address=',
  ]
  const stateOf = async (program: readonly string[]) => {
    const all = await flags()
    await using server = startProcess([...program, ...all], { cwd: scratch.path })
    const listens = await server.printed(/Listening/).then(
      () => true,
      () => false,
    )
    if (!listens) return { ...(await server.exited), output: server.output() }
    const origin = `http://${all[1]?.split('=')[1]}`
    const state = await readStoredState((path) =>
      fetch(origin + path).then((response) => (response.ok ? response.json() : undefined)),
    )
    await server.stop()
    // A server salvages the rows of a file that it takes for damaged, so its state would look complete.
    expect(server.output()).not.toMatch(/Damaged data quarantined|Storage failed/)
    const { alerts, silences, acknowledgements, overrides, schedules } = state
    return { alerts, silences, acknowledgements, overrides, schedules }
  }
  await using server = await install(release, scratch.path)
  await use(server, scratch.path)
  await server.process.stop()
  const state = await stateOf(release.program)
  expect(state).toMatchObject({
    alerts: { length: 12 },
    silences: expect.any(Array),
    acknowledgements: { length: 1 },
    schedules: { length: 1 },
    overrides: { length: 1 },
  })
  expect(await stateOf(today.program)).toMatchObject(state)
  const back = await stateOf(release.program)
  if ('code' in back)
    expect(back).toMatchObject({ code: 1, output: expect.stringContaining('start the newer version') })
  else expect(back).toEqual(state)
  expect(await stateOf(today.program)).toMatchObject(state)
})

test('a cluster of the last release and today loses no page, also after both were down', async ({ skip }) => {
  skip(!(await hasCommit(commit)), 'the clone does not have the commit of the release')
  await using scratch = await scratchDirectory()
  await using sink = await openWebhookSink()
  await using started = new AsyncDisposableStack()
  const configFile = await scratch.write(
    'alertmanager.yml',
    `
route: { receiver: hook, group_by: [alertname], group_wait: 2s, group_interval: 2s }
receivers: [{ name: hook, webhook_configs: [{ url: '${sink.url}' }] }]
`,
  )
  const programs = [(await sourcesOf(commit)).program, today.program]
  const ports = [await freePort(), await freePort()]
  const start = async (index: number) => {
    const peers = ports.map((port) => `--cluster.peer=127.0.0.1:${port}`)
    const flags = [`--cluster.listen-address=127.0.0.1:${ports[index]}`, ...peers]
    const options = { configFile, directory: `${scratch.path}/${index}`, flags, program: programs[index] ?? [] }
    return started.use(await startRouter('tocsin', options))
  }
  const startsAt = new Date()
  const post = (router: AlertRouter, alertname: string, validity = 3_600_000) => {
    const times = {
      startsAt: alertname.startsWith('Brief') ? new Date() : startsAt,
      endsAt: new Date(Date.now() + validity),
    }
    return router.post('/api/v2/alerts', [{ labels: { alertname }, generatorURL: 'http://p.example', ...times }])
  }
  const lastOf = (name: string) =>
    sink.arrivals.findLast(({ payload }) => payload.groupLabels.alertname === name)?.payload.status
  const hasAll = (status: string, ...names: string[]) =>
    expect.poll(() => names.map(lastOf)).toEqual(names.map(() => status))

  let [old, current] = await Promise.all([start(0), start(1)])
  await Promise.all([
    post(old, 'ToOld'),
    post(current, 'ToNew'),
    post(old, 'BriefToOld', 8000),
    post(current, 'BriefToNew', 8000),
  ])
  await hasAll('firing', 'ToOld', 'ToNew', 'BriefToOld', 'BriefToNew')
  await Promise.all([old.process.stop(), current.process.stop()])
  await sleep(8000)

  current = await start(1)
  old = await start(0)
  await Promise.all([post(current, 'ToOld', 0), post(old, 'ToNew', 0)])
  await hasAll('resolved', 'ToOld', 'ToNew')
  // The release waits only seconds for the resends of these two, and may so have resolved them.
  await sleep(8000)
  await Promise.all([post(current, 'BriefToOld'), post(old, 'BriefToNew'), post(old, 'ToOld'), post(current, 'ToNew')])
  await hasAll('firing', 'ToOld', 'ToNew', 'BriefToOld', 'BriefToNew')
})

test.for([
  ['an upgrade', ['last'], ['today']],
  ['a rollback', ['today'], ['last']],
  ['the upgrade of one replica', ['last', 'last'], ['today', 'last']],
  ['the rollback of one replica', ['today', 'today'], ['last', 'today']],
] as const)('incidents that are owed before %s are closed after it', async ([, before, after], { skip }) => {
  skip(!(await hasCommit(commit)), 'the clone does not have the commit of the release')
  await using scratch = await scratchDirectory()
  await using sink = await openWebhookSink()
  await using started = new AsyncDisposableStack()
  const configFile = await scratch.write(
    'alertmanager.yml',
    `
route: { receiver: hook, group_by: [alertname], group_wait: 1s, group_interval: 1s, repeat_interval: 3s }
receivers: [{ name: hook, webhook_configs: [{ url: '${sink.url}' }] }]
`,
  )
  const programs = { last: (await sourcesOf(commit)).program, today: today.program }
  const ports = await Promise.all(before.map(() => freePort()))
  const start = async (version: keyof typeof programs, index: number) => {
    const peers = ports.map((port) => `--cluster.peer=127.0.0.1:${port}`)
    const flags = [`--cluster.listen-address=127.0.0.1:${ports[index]}`, ...peers, '--data.maintenance-interval=1s']
    const options = { configFile, directory: `${scratch.path}/${index}`, flags, program: programs[version] }
    return started.use(await startRouter('tocsin', options))
  }
  const routers = await Promise.all(before.map(start))
  const inAnHour = new Date(Date.now() + 3_600_000)
  const startsAt = new Date()
  const post = (alertname: string, pod: string, endsAt: Date) =>
    Promise.all(routers.map((each) => each.post('/api/v2/alerts', [{ labels: { alertname, pod }, startsAt, endsAt }])))
  const closed = () =>
    sink.arrivals.flatMap(({ payload }) =>
      payload.status === 'resolved' ? payload.alerts.map(({ labels }) => labels.pod) : [],
    )

  await Promise.all([post('Replaced', 'first', inAnHour), post('Repaired', 'only', inAnHour)])
  await expect.poll(() => new Set(sink.arrivals.map(({ payload }) => payload.groupKey)).size).toBe(2)
  const matchers = [{ name: 'pod', value: '.+', isRegex: true }]
  await routers[0]?.post('/api/v2/silences', {
    matchers,
    startsAt,
    endsAt: inAnHour,
    createdBy: 'ops',
    comment: 'work',
  })
  // Until the entries of both groups have expired.
  await sleep(10_000)
  sink.delayResponses(60_000)
  await post('Replaced', 'second', inAnHour)
  await Promise.all([post('Replaced', 'first', new Date()), post('Repaired', 'only', new Date())])
  await expect.poll(closed).toContain('only')
  await sleep(2000)

  await Promise.all(routers.map((each) => each[Symbol.asyncDispose]()))
  const unanswered = closed().length
  sink.delayResponses(0)
  routers.splice(0, routers.length, ...(await Promise.all(after.map(start))))
  await expect.poll(() => closed().slice(unanswered)).toEqual(['only'])
  await post('Replaced', 'second', new Date())
  await expect.poll(() => closed().slice(unanswered)).toEqual(['only', 'first'])
})
