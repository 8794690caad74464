import { expect, test } from 'vitest'
import { receiverRows } from './receiver-rows.ts'

const at = (minute: number) => ({ at: `2026-11-21T12:${String(minute).padStart(2, '0')}:00.000Z`, groupKey: '{}' })

test('failing integrations first, then working and unused ones', () => {
  const rows = receiverRows([
    { name: 'none', integrations: [] },
    { name: 'new', integrations: [{ name: 'webhook', index: 0 }] },
    {
      name: 'recovered',
      integrations: [{ name: 'webhook', index: 0, lastSent: at(5), lastFailed: { ...at(4), error: 'x' } }],
    },
    {
      name: 'mixed',
      integrations: [
        { name: 'webhook', index: 0, lastSent: at(1) },
        { name: 'email', index: 0, lastSent: at(1), lastFailed: { ...at(2), error: 'refused' } },
      ],
    },
  ])
  expect(rows.map(({ receiver, state }) => `${receiver} ${state}`)).toEqual([
    'mixed failing',
    'recovered working',
    'mixed working',
    'new unused',
    'none empty',
  ])
})

test('a notification that has lost a part stands between failing and working ones, until a later one is whole', () => {
  const email = { name: 'email', index: 0 }
  const lastFailed = { ...at(2), error: 'no such recipient', isPartial: true } as const
  const rows = receiverRows([
    { name: 'mended', integrations: [{ ...email, lastSent: at(3), lastFailed }] },
    { name: 'team', integrations: [{ ...email, lastSent: at(2), lastFailed }] },
    { name: 'down', integrations: [{ ...email, lastFailed: { ...at(2), error: 'refused' } }] },
  ])
  expect(rows.map(({ receiver, state }) => `${receiver} ${state}`)).toEqual([
    'down failing',
    'team partial',
    'mended working',
  ])
})

test.each([
  ['working', { lastSentByOther: at(1) }],
  ['failing', { lastSentByOther: at(1), lastFailed: { ...at(2), error: 'x' } }],
  ['failed here', { lastSentByOther: at(3), lastFailed: { ...at(2), error: 'x' }, lastSent: at(1) }],
  ['working', { lastSentByOther: at(3), lastFailed: { ...at(2), error: 'x' }, lastSent: at(4) }],
])('with another replica, the state is %s after %j', (state, results) => {
  expect(receiverRows([{ name: 'a', integrations: [{ name: 'email', index: 0, ...results }] }])).toMatchObject([
    { state },
  ])
})
