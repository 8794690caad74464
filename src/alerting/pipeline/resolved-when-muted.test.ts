import { expect, test } from 'vitest'
import { notificationWith } from '../../../test/support/delivery.ts'
import { alertsOf, namesOf } from '../../../test/support/named-alerts.ts'
import { noon } from '../../../test/support/times-of-day.ts'
import { addResolved } from './resolved-when-muted.ts'

/** `unknown` are the alerts that no integration has as firing. */
type Flush = { readonly all: string; readonly passed: string; readonly unknown?: string }

test.each<[string, Flush, string, boolean]>([
  ['a suppressed alert that has resolved is sent', { all: '-A', passed: '' }, '-A', false],
  ['a suppressed alert that fires is not sent, and nothing waits', { all: 'A', passed: '' }, '', false],
  ['a resolution waits while another suppressed alert fires', { all: '-A B', passed: '' }, '', true],
  ['the resolutions are sent once all suppressed alerts have resolved', { all: '-A -B', passed: '' }, '-A -B', false],
  [
    'a suppressed resolution joins a message that is sent anyway, in the order of the alerts',
    { all: '-A B C', passed: 'C' },
    '-A C',
    false,
  ],
  [
    'a resolution does not wait for a suppressed alert that was never sent',
    { all: '-A B', passed: '', unknown: 'B' },
    '-A',
    false,
  ],
  ['an alert that was never sent needs no resolution', { all: '-A B', passed: 'B', unknown: 'A' }, 'B', false],
])('%s', (_, { all, passed, unknown = '' }, sent, isPostponed) => {
  const alerts = alertsOf(all)
  const named = (names: string) => alerts.filter(({ labels }) => names.includes(labels.get('alertname')))
  const open = new Set(alerts).difference(new Set(named(unknown)))
  const result = addResolved(notificationWith({ alerts, now: noon }), { passed: named(passed), open })
  expect([namesOf(result.alerts), result.isPostponed]).toEqual([sent, isPostponed])
})
