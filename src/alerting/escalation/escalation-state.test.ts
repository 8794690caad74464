import { expect, test } from 'vitest'
import { notificationWith } from '../../../test/support/delivery.ts'
import { at } from '../../../test/support/times-of-day.ts'
import { directPath } from '../../model/delivery-path.ts'
import { minute } from '../../model/time/instant.ts'
import { withNextStep } from './escalation-state.ts'

/** The wait has begun at 10:00. */
const steps = [
  { id: 'lead', receiver: 'lead', after: 10 * minute },
  { id: 'deputy', receiver: 'deputy', after: 10 * minute },
  { id: 'boss', receiver: 'boss', after: 30 * minute },
]

test.each<[string, { readonly to?: string; readonly requested?: string[] }, [at: string, minutes: number] | undefined]>(
  [
    ["the first step follows the route's receiver", {}, ['10:10', 10]],
    ['a step is followed by the next later one, not by one with the same time', { to: 'lead' }, ['10:30', 20]],
    ['nothing follows the last step', { to: 'boss' }, undefined],
    ['a step that someone has asked for is overdue', { to: 'boss', requested: ['boss'] }, ['10:00', 30]],
    ['a step before the requested one is overdue', { to: 'lead', requested: ['boss'] }, ['10:00', 10]],
    ['a request for an earlier step does not hurry a later one', { to: 'boss', requested: ['lead'] }, undefined],
    ["a request does not hurry the route's receiver", { requested: ['lead'] }, ['10:10', 10]],
  ],
)('%s', (_, { to, requested = [] }, next) => {
  const path = { ...directPath('{}:{}'), step: to === undefined ? undefined : { from: 'team', id: to } }
  const state = { steps, since: at('10:00'), requested, newWaits: [], bypass: undefined }
  const { nextStep } = withNextStep(notificationWith({ path }), state)
  expect(nextStep).toEqual(next && { at: at(next[0]), after: next[1] * minute })
})

test('a group that does not escalate has no next step', () => {
  expect(withNextStep(notificationWith({}), undefined).nextStep).toBeUndefined()
})
