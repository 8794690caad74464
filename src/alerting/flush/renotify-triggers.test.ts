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
  ["so is the start of a route's shift", { shiftStart: early }, [early, 'shift began']],
  ["so is the start of a member's duty", { dutyStart: early }, [early, 'shift began']],
  ['the latest trigger counts', { silenceEnd: early, shiftStart: late }, [late, 'shift began']],
  ['of two at the same time, the silence does', { silenceEnd: late, dutyStart: late }, [late, 'silence ended']],
  ['a rollback outdates what was sent before the alert began', { routeRestoredAt: late }, [start, 'new alerts added']],
  [
    'for a later alert, only what was sent before the rollback',
    { routeRestoredAt: early },
    [early, 'new alerts added'],
  ],
  ['a rollback does not count for a resolved alert', { routeRestoredAt: late }, undefined, { alerts: begun('-A') }],
  ['the latest new episode counts', { episodeStarts: [() => late, () => early] }, [late, 'new alerts added']],
  ['unless its alert has resolved', { episodeStarts: [() => late] }, undefined, { alerts: begun('-A') }],
  ['a wait that begins again is a trigger', waitAgain, [late, 'acknowledgement ended']],
  ['it is one for a step too', waitAgain, [late, 'acknowledgement ended'], toStep],
  ["a bypass is a trigger for the route's receiver", bypass, [late, 'new alerts added']],
  ['it is none for a step', bypass, undefined, toStep],
  ['it is none for a fallback', bypass, undefined, { path: toFallbackOf(path, 'team') }],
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
