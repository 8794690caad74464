import { expect, test } from 'vitest'
import { deliveredAlert, deliveryOf } from '../../../test/support/delivery.ts'
import { ManualClock } from '../../../test/support/manual-clock.ts'
import { eventRecorderConfig } from '../../alerting/config/schema/event-recorder-schema.ts'
import { readDelimited } from '../../formats/delimited-protobuf.ts'
import { delimited } from '../../formats/protobuf-writer.ts'
import type { TocsinEvent } from '../../model/events/event.ts'
import { EventBus } from '../../model/events/event-bus.ts'
import { runWithinBudget } from '../../platform/event-loop/chunked.ts'
import { FairScheduler } from '../../platform/event-loop/fair-scheduler.ts'
import { decodeText } from '../../platform/schema/decode-text.ts'
import type { EventOutput, EventSchema } from './event-output.ts'
import { EventRecorder } from './event-recorder.ts'
import { encodeEvent } from './kafka/event-protobuf.ts'
import { fileOutput, stdoutOutput } from './line-outputs.ts'

/** A recorder on a bus of its own. The test emits events, and reads what the bus reports about the recorder. */
function open() {
  const clock = new ManualClock(Date.UTC(2026, 0, 5, 12, 0, 0, 250))
  const bus = new EventBus()
  const reports: TocsinEvent[] = []
  for (const type of ['event recorded', 'event dropped', 'event output failed'] as const)
    bus.on(type, (event) => reports.push(event))
  const recorder = new EventRecorder({
    clock,
    bus,
    scheduler: new FairScheduler(clock),
    instance: 'host',
    clusterPosition: () => 1,
    build: { version: '1.0.0', context: '' },
    sources: {
      clock,
      matchersOf: () => [],
      groupKeys: () => [],
      findSilence: () => undefined,
      findInhibitRule: () => undefined,
    },
  })
  return { bus, recorder, reports }
}

function memoryOutput(
  name = 'memory',
  schema: EventSchema = 'v1',
): EventOutput & { readonly lines: string[]; isClosed: boolean } {
  const lines: string[] = []
  return {
    name,
    schema,
    lines,
    isClosed: false,
    async write(events) {
      lines.push(...events.map(({ json }) => json))
      return events.map(({ json }) => json.length)
    },
    async close() {
      this.isClosed = true
    },
  }
}

const started =
  '{"@timestamp":"2026-01-05T12:00:00.250Z","instance":"host","data":{"alertmanagerStartupEvent":{"version":"1.0.0"}},"clusterPosition":1}'
const stopped = started.replace('{"alertmanagerStartupEvent":{"version":"1.0.0"}}', '{"alertmanagerShutdownEvent":{}}')

test('events wait for the first outputs, and all outputs get them', async () => {
  const { recorder, reports } = open()
  const outputs = [memoryOutput('a'), memoryOutput('b')]
  expect(recorder.waiting).toBe(1)
  recorder.setOutputs(outputs)
  await recorder[Symbol.asyncDispose]()
  expect(outputs.map(({ lines }) => lines)).toEqual([
    [started, stopped],
    [started, stopped],
  ])
  expect(outputs.map(({ isClosed }) => isClosed)).toEqual([true, true])
  expect(reports).toContainEqual({
    type: 'event recorded',
    eventType: 'alertmanager_startup_event',
    output: 'a',
    bytes: started.length,
  })
})

test('an output that fails does not affect the others', async () => {
  const { recorder, reports } = open()
  const failing = memoryOutput('failing')
  const working = memoryOutput()
  failing.write = async () => Promise.reject(new Error('disk full'))
  recorder.setOutputs([failing, working])
  await recorder[Symbol.asyncDispose]()
  expect(working.lines).toHaveLength(2)
  expect(reports).toContainEqual({ type: 'event output failed', output: 'failing', error: 'disk full' })
  expect(reports).toContainEqual({
    type: 'event recorded',
    eventType: 'alertmanager_startup_event',
    output: 'failing',
    bytes: undefined,
  })
})

// events/v2/events.proto of Alertmanager 0.35.
test('each output gets its schema, in JSON and in Protocol Buffers', async () => {
  const { recorder, bus } = open()
  const outputs = [memoryOutput('old'), memoryOutput('new', 'v2')]
  recorder.setOutputs(outputs)
  const disk = deliveredAlert({ alertname: 'Disk' })
  const load = deliveredAlert({ alertname: 'Load' })
  const { notification, alerts, reason } = deliveryOf([disk])
  const whole = { ...notification, alerts: [disk, load] }
  const silenced = [{ fingerprint: load.labels.fingerprint, by: [] }]
  // The recorder needs no further fields of these events.
  bus.emit({
    type: 'notification stopped',
    reason: 'silenced',
    notification: whole,
    alerts: silenced,
  } as unknown as TocsinEvent)
  bus.emit({
    type: 'notification sent',
    notification,
    alerts,
    reason,
    integration: { name: 'webhook', index: 0 },
  } as TocsinEvent)
  await recorder[Symbol.asyncDispose]()
  const [first, second] = outputs.map(({ lines }) => JSON.parse(lines[1] as string))
  const [diskId, loadId] = [disk, load].map(({ labels }) => String(BigInt(`0x${labels.fingerprint}`)))
  expect(first.clusterPosition).toBe(1)
  expect(first.data.notification.alerts).toMatchObject([
    { hash: expect.any(String), details: { labels: { labels: [{ key: 'alertname', value: 'Disk' }] } } },
  ])
  expect(second.clusterPosition).toBe('1')
  expect(second.data.notification).toMatchObject({
    alerts: [
      { fingerprint: diskId, details: { labels: { alertname: 'Disk' } } },
      { fingerprint: loadId, details: { labels: { alertname: 'Load' } } },
    ],
    firingAlerts: [{ fingerprint: diskId }],
    mutedAlerts: [{ fingerprint: loadId }],
    groupInfo: { groupLabels: { alertname: 'Disk' } },
  })
  expect(second.data.notification.alerts[0].details).not.toHaveProperty('annotations')
  const job = new FairScheduler(new ManualClock()).startJob()
  const bytes = await runWithinBudget(encodeEvent(JSON.stringify(second), 'v2'), job)
  const [grouped] = readDelimited(delimited(bytes), (event) => event.message(3)?.message(6)?.messages(1)[0]).found
  expect(grouped?.unsigned64(1).map(String)).toEqual([diskId])
  expect(
    grouped
      ?.message(2)
      ?.messages(3)
      .map((pair) => [pair.text(1), pair.text(2)]),
  ).toEqual([['alertname', 'Disk']])
})

// eventrecorder/config.go of Alertmanager 0.35.
test('an output with a name has it in metrics, and gets v2', () => {
  const decode = (text: string) => decodeText(eventRecorderConfig, { text, file: 'events.yml' })
  const { fileOutputs, stdoutOutputs } = decode(
    '{ file_outputs: [{ name: a, path: /a }, { path: /b }], stdout_outputs: [{ name: a }] }',
  )
  expect([...fileOutputs.map(fileOutput), ...stdoutOutputs.map(stdoutOutput)]).toMatchObject([
    { name: 'file:a', schema: 'v2' },
    { name: 'file:/b', schema: 'v1' },
    { name: 'stdout:a', schema: 'v2' },
  ])
  expect(() => decode('stdout_outputs: [{ name: a }, { name: a }]')).toThrow('two outputs have the name "a"')
  expect(() => decode('stdout_outputs: [{ name: a/b }]')).toThrow('not a valid name')
})

test('a group has its UUID until it closes', async () => {
  const { recorder, bus } = open()
  const output = memoryOutput()
  recorder.setOutputs([output])
  const { notification, alerts, reason } = deliveryOf([deliveredAlert({ alertname: 'Disk' })])
  const { groupKey, receiver } = notification
  const integration = { receiver, name: 'webhook', index: 0 }
  // The recorder needs no further fields of this event.
  const sent = { type: 'notification sent', notification, alerts, reason, integration } as TocsinEvent
  for (let times = 0; times < 2; times++) {
    bus.emit({ type: 'group opened', groupKey, receiver, groups: 1 })
    bus.emit(sent)
    bus.emit(sent)
    bus.emit({ type: 'group closed', groupKey, groups: 0 })
  }
  await recorder[Symbol.asyncDispose]()
  const uuids = output.lines.flatMap((line) => /"groupUuid":"(.{36})"/.exec(line)?.[1] ?? [])
  expect(uuids.map((uuid) => uuids.indexOf(uuid))).toEqual([0, 0, 2, 2])
})

test('while an output hangs, 8192 events wait, and further ones are dropped', async () => {
  const { recorder, bus, reports } = open()
  const silence = { id: 'x', matchers: [], createdBy: '', comment: '' }
  for (let count = 1; count <= 8192; count++) {
    // The events are never described, so the silence needs no more fields.
    bus.emit({ type: 'silence set', silence: silence as never, previous: undefined })
  }
  expect(recorder.waiting).toBe(8192)
  expect(reports).toEqual([{ type: 'event dropped', eventType: 'silence_created' }])
})

test('a new configuration closes the previous outputs; without outputs, events are discarded', async () => {
  const { recorder } = open()
  const replaced = memoryOutput()
  recorder.setOutputs([replaced])
  recorder.setOutputs([])
  expect(replaced.isClosed).toBe(true)
  await recorder[Symbol.asyncDispose]()
  expect([recorder.waiting, replaced.lines]).toEqual([0, []])
})
