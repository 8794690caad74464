import { expect, test, vi } from 'vitest'
import { FlushBench, longName, slowPattern } from '../../../test/support/flushes.ts'
import { prepareFlush } from './prepare-flush.ts'

test("the route's labels are rendered, and one that fails is reported and left out", async () => {
  const labels = { count: '{{ len .Alerts }}', broken: '{{ index .Alerts 9 }}' }
  const bench = await FlushBench.start({ route: { labels } })
  const failed: string[] = []
  bench.bus.on('route label failed', ({ label }) => failed.push(label))
  await bench.post('A B')
  const { passed } = await bench.runPhase(prepareFlush)
  expect(String(passed?.routeLabels)).toBe('{count="2"}')
  expect(failed).toEqual(['broken'])
})

test('without work for a worker thread, the flush goes on before anything else can happen', async () => {
  const bench = await FlushBench.start()
  await bench.post('A')
  const next = vi.fn(async () => true)
  void prepareFlush(bench.snapshot(), { ...bench.context, group: bench.group() }, next)
  expect(next).toHaveBeenCalledOnce()
})

async function withSlowSilence(): Promise<FlushBench> {
  const bench = await FlushBench.start()
  await bench.silence(slowPattern)
  await bench.post(longName)
  return bench
}

test('the later phases know the result of a slow silence', async () => {
  const bench = await withSlowSilence()
  const unsuppressed = () => bench.context.generation.pipeline.unsuppressed(bench.snapshot()).length
  expect(unsuppressed()).toBe(1)
  const next = vi.fn(async () => unsuppressed() === 0)
  expect(await prepareFlush(bench.snapshot(), { ...bench.context, group: bench.group() }, next)).toBe(true)
})

test('a flush ends if the group is flushed again while it waits for the worker thread', async () => {
  const bench = await withSlowSilence()
  const first = bench.runPhase(prepareFlush)
  bench.group().flushNow()
  expect(await first).toEqual({ passed: undefined, isDelivered: false })
})
