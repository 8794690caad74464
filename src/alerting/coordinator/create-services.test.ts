import { expect, test, vi } from 'vitest'
import { FlushBench, longName, slowPattern } from '../../../test/support/flushes.ts'
import { alertsOf, labelsOf } from '../../../test/support/named-alerts.ts'
import { at } from '../../../test/support/times-of-day.ts'
import { soleTurns } from '../delivery/turns.ts'

test('a waiting message is rechecked only once the instance has caught up with its cluster', async () => {
  const caughtUp = Promise.withResolvers<void>()
  let settling: Promise<void> | undefined
  const bench = await FlushBench.start({}, { turns: { ...soleTurns, settling: () => settling } })
  const { currentState } = bench.coordinator.deliveries
  expect(currentState.prepare(alertsOf('A'))).toBeUndefined()
  settling = caughtUp.promise
  const prepared = vi.fn()
  void currentState.prepare(alertsOf('A'))?.then(prepared)
  await bench.until('1m')
  expect(prepared).not.toHaveBeenCalled()
  settling = undefined
  caughtUp.resolve()
  await bench.until('1m')
  expect(prepared).toHaveBeenCalled()
})

test('the recheck of a message waits for the result of a slow silence', async () => {
  const bench = await FlushBench.start()
  const { currentState } = bench.coordinator.deliveries
  await bench.silence(slowPattern)
  const copies = alertsOf(longName)
  const prepared = currentState.prepare(copies)
  expect(prepared).toBeInstanceOf(Promise)
  await prepared
  expect(currentState.recheck(copies, () => ({ receiver: 'a' })).map(({ verdict }) => verdict)).toEqual(['suppressed'])
})

test('the acknowledgement of a group covers the alerts that join it, and not those of other routes', async () => {
  const bench = await FlushBench.start({ route: { routes: [{ matchers: ['alertname="Other"'], receiver: 'b' }] } })
  const { acknowledgements } = bench.coordinator
  await bench.post('A')
  const input = { createdBy: 'ada', comment: '', endsAt: at('13:00') }
  await acknowledgements.acknowledge([bench.stored('A')], input, { boundLabels: [] })
  await bench.until('1m')
  await bench.post('B Other')
  const authors = ['B', 'Other'].map((name) => acknowledgements.find(labelsOf(name).fingerprint)?.createdBy)
  expect(authors).toEqual(['ada', undefined])
})
