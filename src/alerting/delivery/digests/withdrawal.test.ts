import { expect, test } from 'vitest'
import { deliveredAlert } from '../../../../test/support/delivery.ts'
import { directPath } from '../../../model/delivery-path.ts'
import { timestampOf } from '../../../model/time/timestamp.ts'
import { digestEnvelope, outboxFormat } from '../outbox/outbox-entry.ts'
import { afterSending } from './withdrawal.ts'

const of = { receiver: 'team', name: 'webhook', index: 0 }
const firingAt = (at: number) =>
  deliveredAlert({ alertname: 'A' }, { startsAt: timestampOf(at), updatedAt: timestampOf(at) })
const resolvedAt = (at: number) => ({ ...firingAt(0), endsAt: timestampOf(at), updatedAt: timestampOf(at) })
const byGroup = (groupKey: string) => ({ groupKey, path: directPath(groupKey) }) as const
const byDigest = { groupKey: 'digest', path: directPath('digest', 'digest') } as const

// The last two columns: whether the held alert is new before and after. Undefined if it leaves the digest.
test.each([
  ['its own group sends it', firingAt(1), byGroup('own'), resolvedAt(2), true, undefined],
  ['another group sends it', firingAt(1), byGroup('other'), firingAt(2), true, true],
  ['another digest sends the same state', firingAt(2), byDigest, firingAt(1), true, undefined],
  ['another digest sends its resolution', firingAt(1), byDigest, resolvedAt(2), true, undefined],
  ['another digest sends its next episode', resolvedAt(1), byDigest, firingAt(2), false, undefined],
  ['another digest sends the page for a held resolution', resolvedAt(2), byDigest, firingAt(1), true, false],
  ['another digest resolves the episode before it', firingAt(2), byDigest, resolvedAt(1), false, true],
])('a held alert after %s', (_, alert, message, sent, isNew, expected) => {
  const held = { envelope: digestEnvelope(of, 100), alert, source: { groupKey: 'own', isNew } }
  const entry = outboxFormat.decode(JSON.parse(JSON.stringify(outboxFormat.encode(held))))!
  expect(afterSending(entry, { ...message, alert: sent }, 10)?.source?.isNew).toBe(expected)
})

test('an entry that needs no change is the same object, so that it is not written again', () => {
  const entry = { envelope: digestEnvelope(of, 100), alert: firingAt(2), source: { groupKey: 'own', isNew: true } }
  expect(afterSending(entry, { ...byDigest, alert: resolvedAt(1) }, 10)).toBe(entry)
})
