import { expect, test } from 'vitest'
import { FlushBench } from '../../../test/support/flushes.ts'
import { type ConfigParts, webhook } from '../../../test/support/timeline/timeline-words.ts'
import { isStillNeeded } from './needed-entries.ts'

const yearly = { route: { repeat_interval: '1y' } }
const rota = {
  route: { receiver: 'primary' },
  receivers: [
    { name: 'primary', rota: { rotations: [{ from: '2026-01-05 12:00', every: '1d', receivers: ['b', 'c'] }] } },
    ...['a', 'b', 'c'].map((name) => webhook(name)),
  ],
}

async function notified(parts: ConfigParts): Promise<FlushBench> {
  const bench = await FlushBench.start(parts)
  await bench.post('DiskFull')
  await bench.until('2m')
  return bench
}

/** Returns the receivers whose entries are needed at a time. */
function neededAt({ notificationLog, context, clock }: FlushBench, now = clock.now()): readonly string[] {
  return [...notificationLog.entries()].flatMap((entry) => (isStillNeeded(entry, context, now) ? entry.receiver : []))
}

test.each<[string, ConfigParts, string[]]>([
  ['an entry that repeats renew may expire', {}, []],
  ['an entry whose repeat comes after the retention is kept', yearly, ['a']],
  [
    'an entry that an acknowledge link reads is kept',
    { receivers: [{ ...webhook('a'), acknowledge_links: true }] },
    ['a'],
  ],
  [
    'the entry of a route with notify_resolved_when_muted is kept',
    { route: { notify_resolved_when_muted: true } },
    ['a'],
  ],
  [
    'the entry of a step is kept',
    { route: { escalate: [{ after: '1m', receiver: 'b' }] }, receivers: [webhook('b')] },
    ['b'],
  ],
])('%s', async (_, parts, receivers) => {
  expect(neededAt(await notified(parts))).toEqual(receivers)
})

test('the entry of an acknowledged alert is kept', async () => {
  const bench = await notified({})
  await bench.acknowledge('DiskFull')
  expect(neededAt(bench)).toEqual(['a'])
})

test('the entry of a receiver that a rota has replaced is kept', async () => {
  const bench = await notified({})
  await bench.reload(rota)
  expect(neededAt(bench)).toContain('a')
})

test('a resolved alert keeps its entry for one more group_interval', async () => {
  const bench = await notified(yearly)
  await bench.post('-DiskFull')
  const end = bench.clock.now() + bench.group().route.groupInterval
  expect([neededAt(bench, end - 1), neededAt(bench, end)]).toEqual([['a'], []])
})
