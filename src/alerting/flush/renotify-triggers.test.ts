import { expect, test } from 'vitest'
import { notificationWith } from '../../../test/support/delivery.ts'
import { alertsOf } from '../../../test/support/named-alerts.ts'
import { at, noon } from '../../../test/support/times-of-day.ts'
import { directPath, toFallbackOf } from '../../model/delivery-path.ts'
import type { Notification, NotificationReason } from '../../model/notification.ts'
import { timestampOf } from '../../model/time/timestamp.ts'
import type { EscalationState } from '../escalation/escalation-state.ts'
import { type RenotifyTriggers, withRenotify } from './renotify-triggers.ts'

const early = at('10:10')
const late = at('10:30')
/** All alerts have begun to fire at this time. */
const start = at('10:20')
const begun = (names: string) => alertsOf(names).map((alert) => ({ ...alert, startsAt: timestampOf(start) }))

const escalating = (fields: Partial<EscalationState>): RenotifyTriggers => ({
  escalation: { steps: [], since: start, requested: [], newWaits: [], bypass: undefined, ...fields },
})
const waitAgain = escalating({ newWaits: [undefined, { at: late, reason: 'acknowledgement ended' }] })
const bypass = escalating({ bypass: { at: late, reason: 'new alerts added' } })
const path = directPath('{}:{}')
const toStep = { path: { ...path, step: { from: 'team', id: 'lead' } } }

test.each<[string, RenotifyTriggers, ([number, NotificationReason] | undefined)?, Partial<Notification>?]>([
  ['without a trigger, nothing is sent again', {}],
  ['the end of a silence is a trigger', { silenceEnd: early }, [early, 'silence ended']],
  ["the start of a route's shift is a trigger", { shiftStart: early }, [early, 'shift began']],
  ["the start of a member's duty is a trigger", { dutyStart: early }, [early, 'shift began']],
  ['the latest trigger counts', { silenceEnd: early, shiftStart: late }, [late, 'shift began']],
  [
    'the end of a silence wins over a start of duty at the same time',
    { silenceEnd: late, dutyStart: late },
    [late, 'silence ended'],
  ],
  ['a rollback outdates what was sent before the alert began', { routeRestoredAt: late }, [start, 'new alerts added']],
  [
    'for an alert that began after a rollback, only what was sent before the rollback is outdated',
    { routeRestoredAt: early },
    [early, 'new alerts added'],
  ],
  ['a rollback does not count for a resolved alert', { routeRestoredAt: late }, undefined, { alerts: begun('-A') }],
  ['the latest new episode counts', { episodeStarts: [() => late, () => early] }, [late, 'new alerts added']],
  [
    'a new episode does not count for a resolved alert',
    { episodeStarts: [() => late] },
    undefined,
    { alerts: begun('-A') },
  ],
  ['a wait that begins again is a trigger', waitAgain, [late, 'acknowledgement ended']],
  ['a wait that begins again is a trigger for a step', waitAgain, [late, 'acknowledgement ended'], toStep],
  ["a bypass is a trigger for the route's receiver", bypass, [late, 'new alerts added']],
  ['a bypass is not a trigger for a step', bypass, undefined, toStep],
  ['a bypass is not a trigger for a fallback', bypass, undefined, { path: toFallbackOf(path, 'team') }],
  [
    'a later trigger that the notification has already is kept',
    { silenceEnd: early },
    [late, 'suppression ended'],
    { renotify: { at: late, reason: 'suppression ended' } },
  ],
])('%s', (_, triggers, expected = undefined, fields = {}) => {
  const { renotify } = withRenotify(notificationWith({ alerts: begun('A'), now: noon, ...fields }), triggers)
  expect(renotify && [renotify.at, renotify.reason]).toEqual(expected)
})
