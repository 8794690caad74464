// Real servers and sockets for a minute of real time: unavailable receivers, reloads every second, and kills. The tests
// run concurrently, since they mostly wait.

import { setTimeout as sleep } from 'node:timers/promises'
import { expect, test } from 'vitest'
import { type AlertRouter, startRouter } from '../../support/processes/alert-router.ts'
import { loadConfig, notificationsByGroup, playLoad } from '../../support/same-load.ts'
import { scratchDirectory } from '../../support/scratch-directory.ts'
import { type Absence, openAbsentReceiver } from '../../support/servers/absent-receivers.ts'
import { openWebhookSink } from '../../support/servers/webhook-sink.ts'

const minute = 60_000

interface Scene {
  readonly router: () => AlertRouter
  readonly configure: (changes: Parameters<typeof loadConfig>[1]) => Promise<unknown>
  /** Kills the server with SIGKILL, and starts it again. */
  readonly kill: () => Promise<void>
  readonly hasEnded: () => boolean
}

/** The notifications of the load while the server is disturbed: all the time, or after each step. */
async function runLoad({
  beside = async () => {},
  afterStep = async () => {},
}: {
  readonly beside?: (scene: Scene) => Promise<void>
  readonly afterStep?: (step: number, scene: Scene) => Promise<void>
}): Promise<ReturnType<typeof notificationsByGroup>> {
  await using sink = await openWebhookSink()
  await using scratch = await scratchDirectory()
  await using servers = new AsyncDisposableStack()
  const configure = async (changes?: Parameters<typeof loadConfig>[1]): Promise<string> =>
    scratch.write('alertmanager.yml', loadConfig(sink.url, changes))
  const configFile = await configure()
  const start = async () => servers.use(await startRouter('tocsin', { configFile, directory: scratch.path }))
  let router = await start()
  const kills: number[] = []
  let hasEnded = false
  const scene: Scene = {
    router: () => router,
    configure,
    kill: async () => {
      router.process.signal('SIGKILL')
      kills.push(Date.now())
      await router.process.exited
      router = await start()
    },
    hasEnded: () => hasEnded,
  }
  const disturbances: Promise<void>[] = [beside(scene)]
  await playLoad({ router: scene.router, sink, onStep: (step) => disturbances.push(afterStep(step, scene)) })
  hasEnded = true
  await Promise.all(disturbances)
  return notificationsByGroup(sink.arrivals, kills)
}

test.concurrent('reloads every second, and kills between a change and its notification, do not affect the notifications', async () => {
  let reloads = 0
  const files = [
    {},
    { more: '- { receiver: b, matchers: [team="other"], group_wait: 1s }' },
    { teamB: 'team=~"b|other"' },
  ]
  const [undisturbed, reloaded, killed] = await Promise.all([
    runLoad({}),
    runLoad({
      beside: async ({ router, configure, hasEnded }) => {
        for (; !hasEnded(); reloads++) {
          await configure(files[reloads % files.length])
          if (reloads % 2 === 0) router().process.signal('SIGHUP')
          else expect((await router().post('/-/reload')).status).toBe(200)
          await sleep(1000)
        }
      },
    }),
    runLoad({
      // Kills happen before the first flush of some groups, and between two flushes of others.
      afterStep: async (step, { kill }) => {
        await sleep(Math.random() * 1000)
        if (step % 2 === 0) await kill()
      },
    }),
  ])
  expect(Object.keys(undisturbed)).toHaveLength(41)
  expect(Object.values(undisturbed).flat().length).toBeGreaterThan(100)
  expect(reloaded).toEqual(undisturbed)
  expect(killed).toEqual(undisturbed)
  expect(reloads).toBeGreaterThan(40)
}, 300_000)

test.concurrent('receivers that were unavailable for a minute get the final state of each group once, and do not affect another receiver', async () => {
  await using stack = new AsyncDisposableStack()
  const well = stack.use(await openWebhookSink())
  const scratch = stack.use(await scratchDirectory())
  const absences: readonly Absence[] = ['refuses', 'hangs', 'fails', 'throttles', 'throttles for a while']
  const receivers = await Promise.all(absences.map(async (absence) => stack.use(await openAbsentReceiver(absence))))
  const webhooks = [well, ...receivers].map(({ url }, i) => ({ name: `r${i}`, webhook_configs: [{ url }] }))
  const configFile = await scratch.write(
    'alertmanager.yml',
    JSON.stringify({
      route: {
        receiver: 'r0',
        group_by: ['alertname'],
        group_wait: '500ms',
        group_interval: '2s',
        routes: webhooks.map(({ name }) => ({ receiver: name, continue: true })),
      },
      receivers: webhooks,
    }),
  )
  const router = stack.use(await startRouter('tocsin', { configFile, directory: scratch.path }))
  const post = async (...alerts: readonly (readonly [name: string, instance: string, over?: true])[]) => {
    const now = new Date().toISOString()
    const body = alerts.map(([alertname, instance, over]) => ({
      labels: { alertname, instance },
      ...(over === undefined ? { startsAt: now, endsAt: '2099-01-01T00:00:00Z' } : { endsAt: now }),
    }))
    expect((await router.post('/api/v2/alerts', body)).status).toBe(200)
  }
  const notified = (name: string, ...alerts: readonly string[]) => ({ name, alerts })
  const notificationsIn = (
    payloads: readonly {
      groupLabels: Readonly<Record<string, string>>
      alerts: readonly { status: string; labels: Readonly<Record<string, string>> }[]
    }[],
  ) =>
    payloads
      .map(({ groupLabels, alerts }) =>
        notified(
          groupLabels.alertname ?? '',
          ...alerts.map(({ status, labels }) => `${status === 'firing' ? '' : '-'}${labels.instance}`),
        ),
      )
      .toSorted((x, y) => (x.name < y.name ? -1 : 1))

  await post(['Steady', '1'], ['Ends', '1'], ['Flaps', '1'], ['Grows', '1'])
  await expect.poll(() => receivers.map(({ received }) => received.length)).toEqual(receivers.map(() => 4))
  await Promise.all(receivers.map((receiver) => receiver.goAway()))
  const left = Date.now()
  await sleep(5000)
  await post(['New', '1'], ['NewEnds', '1'], ['NewFlaps', '1'], ['Grows', '2'], ['Flaps', '1', true])
  await sleep(15_000)
  await post(['Ends', '1', true], ['NewFlaps', '1', true], ['NewEnds', '1', true])
  await sleep(15_000)
  await post(['Flaps', '1'], ['NewFlaps', '1'], ['Grows', '3'])
  await sleep(Math.max(left + minute - Date.now(), 0))
  // At least the final notifications are pending, and at most one attempt and one newer notification for each group.
  const pending = await router.metric('tocsin_notifications_pending')
  expect(pending).toBeGreaterThanOrEqual(receivers.length * 4)
  expect(pending).toBeLessThanOrEqual(receivers.length * 7 * 2)
  for (const { rejected: turnedAway, received } of receivers) {
    expect(received).toHaveLength(4)
    expect(turnedAway).toBeLessThan(7 * 30)
  }

  await Promise.all(receivers.map((receiver) => receiver.comeBack()))
  // Waits for the longest back-off, and a little longer to detect repeated notifications.
  await expect.poll(() => router.metric('tocsin_notifications_pending'), { timeout: 60_000, interval: 500 }).toBe(0)
  await sleep(3000)
  const finalAfter = (absence: Absence) => [
    notified('Ends', '-1'),
    // A receiver that hangs may have handled the resolution of this alert, so it is told that the alert is back.
    ...(absence === 'hangs' ? [notified('Flaps', '1')] : []),
    notified('Grows', '1', '2', '3'),
    notified('New', '1'),
    notified('NewFlaps', '1'),
  ]
  expect(receivers.map(({ received }) => notificationsIn(received.slice(4)))).toEqual(absences.map(finalAfter))
  expect(receivers.slice(1).every(({ rejected: turnedAway }) => turnedAway > 10)).toBe(true)
  expect(notificationsIn(well.arrivals.map(({ payload }) => payload))).toEqual([
    notified('Ends', '1'),
    notified('Ends', '-1'),
    notified('Flaps', '1'),
    notified('Flaps', '-1'),
    notified('Flaps', '1'),
    notified('Grows', '1'),
    notified('Grows', '1', '2'),
    notified('Grows', '1', '2', '3'),
    notified('New', '1'),
    notified('NewEnds', '1'),
    notified('NewEnds', '-1'),
    notified('NewFlaps', '1'),
    notified('NewFlaps', '-1'),
    notified('NewFlaps', '1'),
    notified('Steady', '1'),
  ])
}, 150_000)
