import { expect, test } from 'vitest'
import { FlushBench } from '../../../test/support/flushes.ts'
import { namesOf } from '../../../test/support/named-alerts.ts'
import { fire, timelineOf } from '../../../test/support/timeline/intervention-words.ts'
import { config, defaultTimings, receiver, silence } from '../../../test/support/timeline/timeline-words.ts'
import { at } from '../../../test/support/times-of-day.ts'
import { minute } from '../../model/time/instant.ts'
import { previewStages, removeSuppressed } from './remove-suppressed.ts'

/** Returns a bench whose receiver has got A and B at 12:00:30. */
async function notified({ sendsWhenMuted = false, responseTime = 0 } = {}): Promise<FlushBench> {
  const bench = await FlushBench.start({ route: { notify_resolved_when_muted: sendsWhenMuted } })
  bench.responseTime = responseTime
  await bench.post('A B')
  await bench.until('1m')
  return bench
}

const withOption = { sendsWhenMuted: true }
const beingSent = { responseTime: 2 * minute }

test.each<[string, Parameters<typeof notified>[0], [silenced: string, posted: string], string | undefined, boolean]>([
  ['the flush goes on without the suppressed alerts', {}, ['A', ''], 'B', true],
  ['the flush ends if all alerts are suppressed', {}, ['A|B', ''], undefined, true],
  ['a suppressed resolution is dropped', {}, ['A|B', '-A -B'], undefined, true],
  ['with notify_resolved_when_muted, a suppressed resolution is sent', withOption, ['A|B', '-A -B'], '-A -B', true],
  [
    'notify_resolved_when_muted sends no resolution of an alert that the receiver never got',
    withOption,
    ['C', '-C'],
    'A B',
    true,
  ],
  [
    'with notify_resolved_when_muted, the group keeps a resolution while another suppressed alert fires',
    withOption,
    ['A|B', '-A'],
    undefined,
    false,
  ],
  [
    'the group keeps a suppressed resolution while its alert is being sent as firing',
    beingSent,
    ['A', '-A'],
    'B',
    false,
  ],
  [
    'a fully suppressed group keeps a resolution while its alert is being sent as firing',
    beingSent,
    ['A|B', '-A'],
    undefined,
    false,
  ],
])('%s', async (_, setting, [silenced, posted], names, isDelivered) => {
  const bench = await notified(setting)
  await bench.silence(silenced)
  await bench.post(posted)
  const result = await bench.runPhase(removeSuppressed)
  expect([result.passed && namesOf(result.passed.alerts), result.isDelivered]).toEqual([names, isDelivered])
})

test('an alert that has resolved under a silence is sent when it fires again', async () => {
  const bench = await notified()
  await bench.silence('A|B')
  await bench.post('-A -B')
  await bench.until('2h')
  await bench.post('A')
  await bench.until('2h1m')
  expect(bench.sent.slice(1)).toEqual([expect.stringMatching(/^2h30s a .*: A$/)])
})

test('a flush in which all alerts are suppressed ends the retries of the previous one', async () => {
  const steps = {
    '0s': [receiver('/a', { answers: 503 }), fire('A')],
    '1m': silence('short', 'alertname="A"', { until: 'now+5m' }),
    '5m40s': receiver('/a', { answers: 200 }),
  }
  await timelineOf(config({ route: defaultTimings }), steps)
    .until('11m')
    .delivers('10m30s /a first notification: A')
})

test('a preview applies the silences as they will be', async () => {
  const bench = await notified()
  await bench.silence('A')
  const previewAt = (time: string) => previewStages(bench.snapshot(), { at: at(time) }, bench.context).notification
  expect([namesOf(previewAt('13:00').alerts), namesOf(previewAt('13:01').alerts)]).toEqual(['B', 'A B'])
})
