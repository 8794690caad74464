// A fixed workload for the event recorder, which causes every type of event.

import { readFile, rename } from 'node:fs/promises'
import { setTimeout as sleep } from 'node:timers/promises'
import { type RouterKind, startRouter } from './processes/alert-router.ts'
import { scratchDirectory } from './scratch-directory.ts'
import { openWebhookSink } from './servers/webhook-sink.ts'

const groupInterval = 600

const configuration = (webhook: string, events: string, kafkaOutputs: readonly object[]): string => `
route:
  receiver: a
  group_by: [alertname]
  group_wait: 200ms
  group_interval: ${groupInterval}ms
  routes:
    - { matchers: [team="b"], receiver: b, continue: true }
    - { matchers: [team=~"b|c"], group_by: [team] }
inhibit_rules:
  - { source_matchers: [severity="critical"], target_matchers: [severity="warning"], equal: [cluster] }
receivers:
  - { name: a, webhook_configs: [{ url: '${webhook}' }] }
  - { name: b, webhook_configs: [{ url: '${webhook}', send_resolved: false }] }
event_recorder:
  file_outputs: [{ path: '${events}' }]
  kafka_outputs: ${JSON.stringify(kafkaOutputs)}
`

/**
 * Lets a server group, silence, inhibit, notify, repeat and resolve. Returns the lines of the files that it has
 * written.
 */
export async function record(kind: RouterKind, kafkaOutputs: readonly object[] = []): Promise<readonly string[]> {
  await using sink = await openWebhookSink()
  await using scratch = await scratchDirectory()
  const events = `${scratch.path}/events.jsonl`
  const rotated = `${scratch.path}/events.jsonl.1`
  const configFile = await scratch.write('alertmanager.yml', configuration(sink.url, events, kafkaOutputs))
  const flags = ['--enable-feature=event-recorder']
  await using router = await startRouter(kind, { configFile, directory: scratch.path, flags })
  const startsAt = new Date(Date.now() - 60_000).toISOString()
  const inAnHour = (): string => new Date(Date.now() + 3_600_000).toISOString()
  const fire = (labels: object, more = {}): Promise<Response> =>
    router.post('/api/v2/alerts', [{ labels, annotations: { summary: 'é' }, startsAt, ...more }])

  const matchers = [
    { name: 'alertname', value: 'Sil.*', isRegex: true },
    { name: 'team', value: 'b', isRegex: false, isEqual: false },
  ]
  /** Waits until a receiver was notified of the disks in these states. */
  const notified = (receiver: string, ...states: readonly string[]): Promise<unknown> =>
    sink.waitFor(({ payload }) => {
      const disks = payload.alerts.filter(({ labels }) => labels.alertname === 'Disk')
      return payload.receiver === receiver && disks.map(({ status }) => status).join() === states.join()
    })

  const silence = { matchers, startsAt: new Date().toISOString(), endsAt: inAnHour(), createdBy: 'ana', comment: 'c' }
  await router.post('/api/v2/silences', silence)
  await fire({ alertname: 'Down', severity: 'critical', cluster: 'eu' })
  // These alerts are old, so their groups flush at once. Alertmanager's inhibitor may not have seen the source by then.
  await sink.waitFor(({ payload }) => payload.alerts.some(({ labels }) => labels.alertname === 'Down'))
  await fire({ alertname: 'Slow', severity: 'warning', cluster: 'eu' })
  await fire({ alertname: 'Silent' })
  await fire({ alertname: 'Disk', team: 'b' })
  await Promise.all([notified('a', 'firing'), notified('b', 'firing')])
  await rename(events, rotated)
  await fire({ alertname: 'Disk', team: 'b', instance: '2' })
  await Promise.all([notified('a', 'firing', 'firing'), notified('b', 'firing', 'firing')])
  await fire({ alertname: 'Disk', team: 'b' }, { endsAt: new Date().toISOString() })
  await notified('a', 'firing', 'resolved')
  const [stored] = (await router.get('/api/v2/silences')) as readonly [object]
  await router.post('/api/v2/silences', { ...stored, comment: 'longer' })
  // Receiver b has send_resolved: false, so nothing shows that its group was flushed.
  await sleep(groupInterval)
  const read = async () => (await Promise.all([rotated, events].map((file) => readFile(file, 'utf8')))).join('')
  while (!/silenceMutedAlert.*longer/.test(await read())) await sleep(50)
  router.process.signal('SIGTERM')
  await router.process.exited
  return (await read()).trimEnd().split('\n')
}
