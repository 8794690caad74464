// Pins the order of the phases. Each phase is recognized by the first call of a method that it uses.

import { expect, onTestFinished, test, vi } from 'vitest'
import { FlushBench } from '../../../test/support/flushes.ts'
import { addressedTo } from '../../model/notification.ts'
import { IncidentCloser } from '../closing/incident-closer.ts'
import { Fallbacks } from '../delivery/fallbacks/fallbacks.ts'
import { DeliveryLoops } from '../delivery/retries/delivery-loops.ts'
import { Sender } from '../delivery/retries/sender.ts'
import { RotaDelivery } from '../delivery/rotas/rota-delivery.ts'
import { Dispatcher } from '../dispatch/dispatcher.ts'
import { Escalator } from '../escalation/escalator.ts'
import { Generation } from '../generation/generation.ts'
import { Pipeline } from '../pipeline/pipeline.ts'
import { UnconfirmedAlerts } from '../unconfirmed/unconfirmed-alerts.ts'
import type { Delivered, FlushContext } from './flush-context.ts'
import { flushGroup, flushStep } from './flush-phases.ts'

/** Returns the phases and the layers that one flush passes, in order. */
async function phasesOf(flush: (bench: FlushBench, context: FlushContext) => Delivered): Promise<readonly string[]> {
  // The option and the resolved alert give each phase something to check.
  const bench = await FlushBench.start({ route: { notify_resolved_when_muted: true } })
  await bench.post('A B')
  await bench.post('-B')
  onTestFinished(() => void vi.restoreAllMocks())
  const trace = vi.fn((_: unknown, notify: () => Delivered) => notify())
  const spies = Object.entries({
    trace,
    // The real method would call `waitsUntil`.
    scheduleEarlyFlush: vi.spyOn(UnconfirmedAlerts.prototype, 'scheduleEarlyFlush').mockReturnValue(),
    escalate: vi.spyOn(Escalator.prototype, 'flush'),
    leaveResolutionsToDuplicate: vi.spyOn(Dispatcher.prototype, 'groupsWithKey'),
    prepareFlush: vi.spyOn(Generation.prototype, 'renderRouteLabels'),
    postponeResolutions: vi.spyOn(UnconfirmedAlerts.prototype, 'waitsUntil'),
    resolveRetiredPaths: vi.spyOn(IncidentCloser.prototype, 'atFlush'),
    removeSuppressed: vi.spyOn(Pipeline.prototype, 'run'),
    RotaDelivery: vi.spyOn(RotaDelivery.prototype, 'notify'),
    Fallbacks: vi.spyOn(Fallbacks.prototype, 'notify'),
    DeliveryLoops: vi.spyOn(DeliveryLoops.prototype, 'notify'),
    Sender: vi.spyOn(Sender.prototype, 'attempt'),
  })
  const delivered = flush(bench, { ...bench.context, traceFlush: trace })
  await bench.until('1s')
  expect(await delivered).toBe(true)
  return spies
    .flatMap(([name, { mock }]) => mock.invocationCallOrder.slice(0, 1).map((order) => ({ name, order })))
    .sort((a, b) => a.order - b.order)
    .map(({ name }) => name)
}

const delivery = ['RotaDelivery', 'Fallbacks', 'DeliveryLoops', 'Sender']

test('the flush of a group passes all phases, and then the three delivery layers', async () => {
  expect(await phasesOf((bench, context) => flushGroup(bench.snapshot(), bench.group(), context))).toEqual([
    'scheduleEarlyFlush',
    'escalate',
    'trace',
    'leaveResolutionsToDuplicate',
    'prepareFlush',
    'postponeResolutions',
    'resolveRetiredPaths',
    'removeSuppressed',
    ...delivery,
  ])
})

test("the flush of a step skips the group's own phases, and leaves retired paths to the group", async () => {
  const phases = await phasesOf((bench, context) => {
    const own = bench.snapshot()
    const toStep = addressedTo(own, { path: { ...own.path, step: { from: 'a', id: 'a' } }, receiver: 'a' })
    return flushStep(toStep, { isCurrent: () => true }, context)
  })
  expect(phases).toEqual([
    'leaveResolutionsToDuplicate',
    'prepareFlush',
    'postponeResolutions',
    'removeSuppressed',
    ...delivery,
  ])
})

test('each phase gets the notification as the earlier ones have changed it', async () => {
  const bench = await FlushBench.start()
  await bench.post('A B')
  await bench.silence('B')
  await bench.until('1m')
  expect(bench.sent).toEqual(['30s a first notification: A'])
})
