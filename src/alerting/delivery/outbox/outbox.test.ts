// Tocsin's own notices, from the outbox to the integration. rate-limits.test.ts shows that the outbox survives a crash.

import { expect, test } from 'vitest'
import { parseConfig } from '../../../../test/support/parse-config.ts'
import { SimulatedServer } from '../../../features/simulation/simulated-server.ts'
import type { Notice } from '../../../model/notice.ts'
import { day, minute } from '../../../model/time/instant.ts'

const text = `
route: { receiver: a, routes: [{ receiver: b }] }
receivers:
  - { name: a, webhook_configs: [{ url: 'http://a.test' }] }
  - { name: b, webhook_configs: [{ url: 'http://b.test' }], fallback: a }
`

interface Case {
  readonly name: string
  /** Times are in minutes. */
  readonly notices: readonly (Partial<Notice> & { readonly at?: number })[]
  readonly refusesUntil?: Readonly<Record<string, number>>
  /** When someone sends the first refused notification again. */
  readonly resentAt?: number
  readonly expected: readonly string[]
}

test.each<Case>([
  { name: 'is sent at once, and never repeated', notices: [{}], expected: ['0 a'] },
  { name: 'with a known id is ignored', notices: [{}, {}, { at: 600 }], expected: ['0 a'] },
  {
    name: 'with another id or receiver is sent',
    notices: [{}, { id: '2', at: 1 }, { receiver: 'b', at: 2 }],
    expected: ['0 a', '1 a', '2 b'],
  },
  { name: 'is sent again after a refusal', notices: [{}], refusesUntil: { a: 7 }, expected: ['10 a'] },
  {
    name: 'that was resent by hand is not retried',
    notices: [{}],
    refusesUntil: { a: 1 },
    resentAt: 2,
    expected: ['2 a'],
  },
  { name: 'goes to the fallback', notices: [{ receiver: 'b' }], refusesUntil: { b: 7 }, expected: ['2 a', '10 b'] },
  { name: 'is dropped after the retention', notices: [{}], refusesUntil: { a: 8000 }, expected: ['7200 expired'] },
  { name: 'for an unknown receiver is dropped', notices: [{ receiver: 'c' }], expected: ['5 unknown receiver'] },
])('a notice $name', async ({ notices, refusesUntil = {}, resentAt, expected }) => {
  const start = Date.UTC(2026, 0, 5)
  const { bus, clock, coordinator } = await SimulatedServer.start({
    config: parseConfig(text, { file: 'alertmanager.yml', mode: 'fallback' }),
    start,
    outage: ({ at, receiver }) => (at < start + (refusesUntil[receiver] ?? 0) * minute ? 403 : undefined),
    onAttempt: () => {},
  })
  const lines: string[] = []
  const note = (what: string) => lines.push(`${(clock.now() - start) / minute} ${what}`)
  bus.on('notification sent', ({ integration }) => note(integration.receiver))
  bus.on('notice dropped', ({ reason }) => note(reason))
  bus.on('notification failed', ({ integration, refused }) => {
    if (refused && resentAt)
      clock.at(
        start + resentAt * minute,
        () => void coordinator.deliveries.redeliver({ integration, ...refused, unsent: () => [], onAttempt() {} }),
      )
  })
  for (const { at = 0, ...notice } of notices) {
    await clock.advanceTo(start + at * minute)
    await coordinator.deliveries.sendNotice({
      id: '1',
      receiver: 'a',
      labels: { alertname: 'Reminder' },
      annotations: {},
      ...notice,
    })
  }
  await clock.advanceTo(start + 6 * day)
  expect(lines).toEqual(expected)
})
