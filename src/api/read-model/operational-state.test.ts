import { expect, test } from 'vitest'
import { ManualClock } from '../../../test/support/manual-clock.ts'
import { EventBus } from '../../model/events/event-bus.ts'
import { OperationalState } from './operational-state.ts'

test('a refused configuration is reported until another one is loaded', () => {
  const clock = new ManualClock()
  const bus = new EventBus()
  using record = new OperationalState({ clock, bus })
  const loaded = {
    type: 'config loaded',
    file: 'a.yml',
    hash: 1,
    receivers: [],
    integrations: [],
    inhibitRules: 0,
    warnings: ['a.yml:1:1: old'],
  } as const
  expect(record.state).toEqual({ loaded: undefined, refused: undefined, quarantined: [], clockDifference: undefined })
  bus.emit({ ...loaded, at: 1 })
  bus.emit({ type: 'config refused', file: 'a.yml', error: 'a.yml:3:5: no', at: 2 })
  expect(record.state).toMatchObject({
    loaded: { at: 1, file: 'a.yml', warnings: ['a.yml:1:1: old'] },
    refused: { at: 2, file: 'a.yml', error: 'a.yml:3:5: no' },
  })
  bus.emit({ ...loaded, at: 3 })
  expect(record.state).toMatchObject({ loaded: { at: 3 }, refused: undefined })
})

test('quarantined data is reported once per file and destination', () => {
  const clock = new ManualClock()
  const bus = new EventBus()
  using record = new OperationalState({ clock, bus })
  const file = {
    type: 'storage quarantined',
    file: 'alerts.db',
    to: 'alerts.db.corrupt-1',
    error: 'no database',
  } as const
  bus.emit({ ...file, recoveredRows: 7 })
  for (const error of ['row 1', 'row 2']) bus.emit({ ...file, to: 'table quarantine', error })
  const at = clock.now()
  expect(record.state.quarantined).toEqual([
    { at, file: 'alerts.db', to: 'alerts.db.corrupt-1', count: 1, error: 'no database', recoveredRows: 7 },
    { at, file: 'alerts.db', to: 'table quarantine', count: 2, error: 'row 2' },
  ])
})
