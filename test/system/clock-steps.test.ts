// A real server whose wall clock is wrong for a while, and which stands still for a while.
// test/virtual-time/restarts/clocks.test.ts has the same in virtual time, with hours in between.

import { globSync, renameSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { expect, test } from 'vitest'
import { type AlertRouter, serverCommand, startRouter } from '../support/processes/alert-router.ts'
import { scratchDirectory } from '../support/scratch-directory.ts'
import { openWebhookSink } from '../support/servers/webhook-sink.ts'

const [libfaketime] = globSync('/usr/lib/*/faketime/libfaketimeMT.so.1')

const hour = 3600
const day = 24 * hour

/** How long each phase of the test takes: several times the group interval. In milliseconds. */
const phase = 4000

test('a clock that is set, and a process that is stopped: nothing is notified twice, and silences hold', async ({
  skip,
}) => {
  if (libfaketime === undefined) return skip('libfaketime is missing: see test/support/processes/system-tools.sh')
  await using sink = await openWebhookSink()
  await using scratch = await scratchDirectory()
  const clockFile = join(scratch.path, 'clock')
  /**
   * Sets the clock of the server.
   * @param seconds how far it is ahead of the real time
   */
  const setClock = (seconds: number): void => {
    // The server may read the file at any time, so it has to be replaced at once.
    writeFileSync(`${clockFile}.new`, `${seconds < 0 ? '' : '+'}${seconds}`)
    renameSync(`${clockFile}.new`, clockFile)
  }
  setClock(0)
  const configFile = await scratch.write(
    'alertmanager.yml',
    `
route: { receiver: team, group_by: [alertname], group_wait: 200ms, group_interval: 1s, repeat_interval: 4h }
receivers: [{ name: team, webhook_configs: [{ url: '${sink.url}' }] }]
`,
  )
  const environment = [
    `LD_PRELOAD=${libfaketime}`,
    `FAKETIME_TIMESTAMP_FILE=${clockFile}`,
    'FAKETIME_NO_CACHE=1',
    'FAKETIME_DONT_FAKE_MONOTONIC=1',
    'NO_FAKE_STAT=1',
  ]
  const program = ['env', ...environment, ...serverCommand]
  await using router = await startRouter('tocsin', { configFile, directory: scratch.path, program })
  await silence(router, 'Silenced', 3 * day)
  await silence(router, 'BrieflySilenced', 3 * hour)

  const firing = new Set(['Old'])
  let isOver = false
  const client = (async () => {
    for (; !isOver; await sleep(500)) await post(router, [...firing])
  })()
  await sleep(phase)
  const phases = [
    ['HourBack', -hour],
    ['RightAgain', 0],
    ['DayAhead', day],
    ['RightAtLast', 0],
  ] as const
  for (const [alertname, seconds] of phases) {
    setClock(seconds)
    firing.add(alertname)
    // Silences start and end by the wall clock, so this one does not hold yet while the clock is an hour behind.
    if (alertname === 'RightAgain') firing.add('Silenced')
    await sleep(phase)
    expect(Math.abs((await serverTime(router)) - Date.now() - seconds * 1000)).toBeLessThan(60_000)
  }
  // A clock that is a day ahead ends this silence, until the clock is right again.
  firing.add('BrieflySilenced')
  router.process.signal('SIGSTOP')
  await sleep(phase)
  router.process.signal('SIGCONT')
  await sleep(phase)
  isOver = true
  await client
  await post(router, ['Old'], new Date().toISOString())
  await sink.waitFor(({ payload }) => payload.status === 'resolved')
  await sleep(phase)

  const notifications = sink.arrivals.map(({ payload }) => `${payload.groupLabels.alertname} ${payload.status}`)
  expect(notifications).toEqual(['Old firing', ...phases.map(([alertname]) => `${alertname} firing`), 'Old resolved'])
  const warnings = router.process.output().match(/.*level=(?:WARN|ERROR).*/g)
  expect(warnings).toEqual(phases.map(() => expect.stringContaining('The system clock was set')))
})

/** Posts alerts as a client does that leaves their end to the server. */
async function post(router: AlertRouter, names: readonly string[], endsAt?: string): Promise<void> {
  const response = await router.post(
    '/api/v2/alerts',
    names.map((alertname) => ({ labels: { alertname }, ...(endsAt !== undefined && { endsAt }) })),
  )
  expect(response.status).toBe(200)
}

async function silence(router: AlertRouter, alertname: string, seconds: number): Promise<void> {
  const [startsAt, endsAt] = [0, seconds * 1000].map((after) => new Date(Date.now() + after).toISOString())
  const matchers = [{ name: 'alertname', value: alertname, isRegex: false }]
  const response = await router.post('/api/v2/silences', { matchers, startsAt, endsAt, createdBy: 'me', comment: 'x' })
  expect(response.status).toBe(200)
}

/** The time of the server's clock when it received the last alerts. */
async function serverTime(router: AlertRouter): Promise<number> {
  const alerts = (await router.get('/api/v2/alerts')) as readonly { readonly updatedAt: string }[]
  return Math.max(...alerts.map(({ updatedAt }) => Date.parse(updatedAt)))
}
