import { expect, test } from 'vitest'
import { notificationWith } from '../../../../test/support/delivery.ts'
import { firingAlert } from '../../../../test/support/named-alerts.ts'
import { directPath } from '../../../model/delivery-path.ts'
import { fallbackAnnotation, withMarks } from '../../../model/marks.ts'
import { withFallbackMarks } from './fallback-notification.ts'

const plain = firingAlert('A')

test.each([
  ['for a fallback names the receiver that has failed', ['team'], plain, 'team'],
  ['for a second fallback still names the first receiver', ['team', 'backup'], plain, 'team'],
  [
    'that has come through a fallback before keeps its mark',
    ['backup'],
    withMarks(plain, { fallbackFor: 'team' }),
    'team',
  ],
])('an alert %s', (_, receivers, alert, expected) => {
  const path = { ...directPath('group'), fallbacks: receivers.map((failed) => ({ failed })) }
  const [marked] = withFallbackMarks(notificationWith({ path, alerts: [alert] })).alerts
  expect([marked?.marks?.fallbackFor, marked?.annotations.get(fallbackAnnotation)]).toEqual([expected, expected])
})

test('an alert for the receiver itself gets no marks', () => {
  expect(withFallbackMarks(notificationWith({ alerts: [plain] })).alerts[0]?.marks).toBeUndefined()
})
