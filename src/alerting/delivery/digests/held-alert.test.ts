import { expect, test, vi } from 'vitest'
import { deliveredAlert } from '../../../../test/support/delivery.ts'
import { deliverySources, forStep } from '../../../../test/support/delivery-bench.ts'
import { firingAlert, namesOf, resolvedAlert } from '../../../../test/support/named-alerts.ts'
import { withMarks } from '../../../model/marks.ts'
import { noticeLabel } from '../../../model/notice.ts'
import { recheckHeld } from './held-alert.ts'

const notice = (alertname: string) => deliveredAlert({ alertname, [noticeLabel]: '1' })

test('alerts get their current state, and a notice between them passes unless it is outdated', () => {
  const { alerts, server, currentState } = deliverySources()
  alerts.replace([resolvedAlert('A', '10:00')])
  server.outdated = ['Old']
  server.rechecks = { B: { verdict: 'rerouted' }, Reminder: { verdict: 'suppressed' } }
  const held = recheckHeld(
    [notice('Old'), firingAlert('A'), notice('Reminder'), firingAlert('B')],
    'team',
    currentState,
  )
  expect(namesOf(held.map(({ copy }) => copy))).toBe('Old A Reminder B')
  expect(namesOf(held.map(({ alert }) => alert))).toBe('Old -A Reminder B')
  expect(held.map(({ verdict }) => verdict)).toEqual(['suppressed', 'passes', 'passes', 'rerouted'])
})

test.each([
  ['directly', firingAlert('A'), { receiver: 'team' }],
  ['through a step', forStep(firingAlert('A')), { receiver: 'team', from: 'first' }],
  ['through a fallback', withMarks(firingAlert('A'), { fallbackFor: 'failed' }), { receiver: 'failed' }],
])('an alert that has come %s is checked against the routes that brought it', (_, copy, scope) => {
  const { currentState } = deliverySources()
  const recheck = vi.fn(currentState.recheck)
  recheckHeld([copy], 'team', { ...currentState, recheck })
  expect(recheck.mock.lastCall?.[1](copy)).toEqual({ ...scope, isInDigest: true })
})
