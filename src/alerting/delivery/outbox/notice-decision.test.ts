import { expect, test } from 'vitest'
import { db1, db2, hook, now } from '../../../../test/support/delivery-examples.ts'
import { at } from '../../../../test/support/times-of-day.ts'
import { decideOnNotice } from './notice-decision.ts'
import { digestEnvelope } from './outbox-entry.ts'

const finished = [{ key: 'db-2', envelope: digestEnvelope(hook, now), alert: db2 }]

test.each([
  ['has an alert', {}, {}, 'send'],
  ['has no alert left', {}, { listed: [] }, 'remove entries'],
  ['has an entry that is no longer needed', {}, { finished }, 'remove entries'],
  ['has just lost its receiver', { unknownSince: at('10:56') }, { finished }, 'wait'],
  ['has lost its receiver five minutes ago', { unknownSince: at('10:55') }, {}, 'unknown receiver'],
  ['is too old', { expiresAt: now }, {}, 'expired'],
  ['is too old, and has no alert left', { expiresAt: now }, { listed: [] }, 'remove entries'],
])('a notice that %s', (_, state, entries, action) => {
  const recheck = () => ({ listed: [db1], finished: [], late: [], lost: [], outcomes: [], ...entries })
  expect(decideOnNotice({ now, unknownSince: undefined, expiresAt: at('12:00'), recheck, ...state }).action).toBe(
    action,
  )
})
