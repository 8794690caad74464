import { expect, test } from 'vitest'
import { webhookOf } from '../../../../test/support/delivery-bench.ts'
import { firingAlert } from '../../../../test/support/named-alerts.ts'
import { at } from '../../../../test/support/times-of-day.ts'
import { LastNotification } from '../../notification-log/last-notification.ts'
import type { DeliveryStatus } from '../delivery-status.ts'
import { episodeStarts, episodeStartsAfterFallback } from './new-episodes.ts'

const again = firingAlert('DiskFull', '11:00')
const listed = [again.labels.fingerprint]
const entry = (lists: { firing?: string[]; resolved?: string[] }, time = '10:30') =>
  new LastNotification({ groupKey: 'group', at: at(time), firing: [], resolved: [], ...lists })

test.each([
  ['is outdated if the receiver has got the resolution since', entry({ resolved: listed }), at('10:30')],
  ['is outdated if a later message to the receiver lacks the alert', entry({}), at('10:30')],
  ['is outdated only if it is older than the new episode', entry({}, '11:30'), at('11:00')],
  ['stays valid while the receiver has the alert as firing', entry({ firing: listed }), 0],
  ['stays valid if the receiver has got nothing', undefined, 0],
])('a message to the fallback %s', (_, last, expected) => expect(episodeStarts(last)(again)).toBe(expected))

const resolution = { state: 'named', alertStatus: 'resolved', at: at('10:30') } as const

test.each<[string, DeliveryStatus, number]>([
  ['is outdated if the fallback has got the resolution since', resolution, at('10:30')],
  ['stays valid if only a digest had the resolution', { ...resolution, digestKey: 'digest' }, 0],
  [
    'is outdated if a message to the fallback only counted the resolution',
    { ...resolution, state: 'left out' },
    at('10:30'),
  ],
  ['stays valid while the fallback has the alert as firing', { ...resolution, alertStatus: 'firing' }, 0],
  ['stays valid if the fallback has got nothing', { state: 'none' }, 0],
])('a message to the receiver %s', (_, status, expected) => {
  const target = { integration: webhookOf('backup'), sendResolved: true, last: entry({}), activity: undefined }
  expect(episodeStartsAfterFallback({ ...target, deliveryStatusOf: () => status })(again)).toBe(expected)
})
