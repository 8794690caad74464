// What the page of a link and the history have once got wrong. The files in `scenarios` have only messages.
// @module-tag bulk

import { expect, test } from 'vitest'
import { check } from './check.ts'
import type { Setup } from './scenario.ts'
import type { HistoryEntry } from './trace.ts'

const integrations = [{ kind: 'webhook', sendResolved: true }] as const
const receivers = [
  { name: 'chat', integrations },
  { name: 'second', integrations, limit: { notifications: 1, per: 600 } },
]
const setup: Setup = { groupBy: 'alertname', groupWait: 5, groupInterval: 60, repeatInterval: 14_400, receivers }
const fire = (at: number, alert = 'DatabaseDown') => ({ at, do: 'fire', alert }) as const

test('the page of a link lists a step that a digest has paged', async () => {
  const { trace, violations } = await check({
    members: 1,
    lifetime: 86_400,
    setup: { ...setup, escalate: [{ after: 47, receiver: 'second' }], hasLinks: true },
    steps: [fire(10, 'DiskFull'), fire(30), { at: 700, do: 'glance' }],
  })
  const page = trace.pages.find(({ alerts }) => alerts.includes('DatabaseDown'))
  expect(page?.notified.map(({ receiver, at = 0 }) => `${receiver} ${(at - trace.start) / 1000}`)).toEqual([
    'chat 35',
    'second 600',
  ])
  expect(violations).toEqual([])
})

test('the history says that an alert has ended within group_wait', async () => {
  const { trace } = await check({
    members: 1,
    lifetime: 86_400,
    setup,
    steps: [
      fire(10),
      { at: 12, do: 'resolve', alert: 'DatabaseDown' },
      { at: 100, do: 'explain', alert: 'DatabaseDown', offset: 0 },
    ],
  })
  expect(trace.histories[0]?.map(({ text }) => text)).toContainEqual(
    expect.stringContaining('resolved before group_wait elapsed'),
  )
})

test('the history of each replica has the resolution of a silenced alert', async () => {
  const alert = 'DatabaseDown'
  const { trace } = await check({
    members: 2,
    lifetime: 86_400,
    setup,
    steps: [
      fire(10),
      { at: 60, do: 'silence', alert, for: 3600 },
      { at: 200, do: 'resolve', alert },
      { at: 400, do: 'explain', alert, offset: 0 },
    ],
  })
  const isResolution = ({ kind, at, alerts }: HistoryEntry) =>
    kind === 'notification sent' && alerts.includes(alert) && at > trace.start + 200_000 && at < trace.start + 400_000
  const senders = trace.histories.map((history) => history.filter(isResolution).map((each) => each.isSentByOther))
  expect(senders.flat().sort()).toEqual([false, true])
})
