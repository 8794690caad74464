import { expect, test } from 'vitest'
import { byError, findFailures } from './failures.ts'

const webhook = { name: 'webhook', index: 0 }
const lastFailed = { at: '2027-01-03T12:00:00Z', groupKey: '', error: 'status 503' }
const letter = (id: string, error: string, integration = webhook) => ({
  id,
  error,
  integration,
  receiver: 'tickets',
  groupKey: id,
  groupLabels: {},
  refusedAt: lastFailed.at,
  alerts: [],
  alertCount: 0,
  truncatedAlerts: 0,
})

test('each integration of a receiver has its own card', () => {
  const records = [
    {
      name: 'tickets',
      integrations: [
        { ...webhook, lastFailed },
        { name: 'email', index: 0 },
      ],
    },
  ]
  const letters = [letter('a', 'x', { name: 'email', index: 0 }), letter('b', 'x', { name: 'webhook', index: 1 })]
  expect(findFailures(records, letters).map(({ state, letters }) => [state, letters.map(({ id }) => id)])).toEqual([
    ['failing', []],
    ['unused', ['a']],
    ['removed', ['b']],
  ])
})

test('the current error has the letters whose error only adds to it', () => {
  const letters = [letter('a', 'status 400'), letter('b', 'its alerts ended before it was accepted: status 503')]
  expect(Array.from(byError(letters, 'status 503'), ([error, own]) => [error, own.map(({ id }) => id)])).toEqual([
    ['status 400', ['a']],
    ['status 503', ['b']],
  ])
})

test('the current error comes first if no letter has it', () => {
  expect([...byError([letter('a', 'status 400')], 'status 503').keys()]).toEqual(['status 503', 'status 400'])
})

test('the letters of a receiver that no route uses count as those of a removed integration', () => {
  const records = [{ name: 'tickets', integrations: [{ ...webhook, lastFailed, isUnused: true as const }] }]
  expect(findFailures(records, [])).toEqual([])
  expect(findFailures(records, [letter('a', 'x')])).toMatchObject([{ state: 'removed', isUnused: true }])
})
