import { expect, test } from 'vitest'
import { deliveredAlert, resolvedAt } from '../../../test/support/delivery.ts'
import type { TimeBudget } from '../../platform/event-loop/time-budget.ts'
import { countAlertStates } from './count-alert-states.ts'
import type { Group } from './group.ts'

test('each firing alert counts once, and a long count yields to the event loop', async () => {
  const [active, silenced, fresh] = ['active', 'silenced', 'fresh'].map((alertname) => deliveredAlert({ alertname }))
  const alerts = [active, silenced, fresh, deliveredAlert({ alertname: 'resolved' }, { endsAt: resolvedAt })]
  const group = { alerts, isUnprocessed: (each: string) => each === fresh!.labels.fingerprint } as unknown as Group
  let yields = 0
  const budget = { countItem: () => true, yield: async () => void yields++ } as unknown as TimeBudget
  const context = { isSuppressed: (labels: unknown) => labels === silenced!.labels, now: resolvedAt.at + 1, budget }
  expect(await countAlertStates([group, group], context)).toEqual({ active: 1, suppressed: 1, unprocessed: 1 })
  expect(yields).toBe(8)
})
