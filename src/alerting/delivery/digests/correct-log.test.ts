import { expect, test } from 'vitest'
import { deliverySources, heldEntry, webhookOf } from '../../../../test/support/delivery-bench.ts'
import { firingAlert, resolvedAlert } from '../../../../test/support/named-alerts.ts'
import { at } from '../../../../test/support/times-of-day.ts'
import type { Alert, AlertStatus } from '../../../model/alert.ts'
import { correctLog, type Outcome, unsent } from './correct-log.ts'

const disk = firingAlert('DiskFull')
const other = firingAlert('Other')
/** DiskFull was held for the digest of 10:10. */
const entry = (isNew = true) => ({ ...heldEntry(disk, { isNew }), key: '' })
const sent = (alertStatus: AlertStatus, time = '10:10'): Outcome => ({
  entry: entry(),
  status: { state: 'named', alertStatus, at: at(time) },
  alertStatus,
})

interface Case {
  /** The group's log entry of 10:05: its alerts, and the digest for which they were held, if any. */
  readonly logged: readonly [Alert, string?]
  readonly outcome: Outcome
  readonly stored?: readonly Alert[]
}

test.each<[string, Case, AlertStatus | undefined]>([
  ['removes a new alert that the digest has dropped', { logged: [disk, '10:10'], outcome: unsent(entry()) }, undefined],
  ['keeps a dropped alert that was sent before', { logged: [disk, '10:10'], outcome: unsent(entry(false)) }, 'firing'],
  ['lists an alert as resolved if it was sent so', { logged: [disk, '10:10'], outcome: sent('resolved') }, 'resolved'],
  ['keeps a dropped alert that a later digest holds', { logged: [disk, '10:20'], outcome: unsent(entry()) }, 'firing'],
  [
    'follows a digest that was sent after a later hold',
    { logged: [disk, '10:20'], outcome: sent('resolved') },
    'resolved',
  ],
  ['keeps a dropped alert that the group has sent since', { logged: [disk], outcome: unsent(entry()) }, 'firing'],
  ["adds an alert that was sent after the group's message", { logged: [other], outcome: sent('firing') }, 'firing'],
  [
    "adds no alert that was sent before the group's message",
    { logged: [other], outcome: sent('firing', '10:04') },
    undefined,
  ],
  [
    'adds no alert that has resolved by now',
    { logged: [other], outcome: sent('firing'), stored: [resolvedAlert('DiskFull', '10:10')] },
    undefined,
  ],
  ['adds no alert that the store has forgotten', { logged: [other], outcome: sent('firing'), stored: [] }, undefined],
  [
    'ignores an entry that names no group',
    { logged: [disk, '10:10'], outcome: { ...sent('resolved'), entry: { ...entry(), source: undefined } } },
    'firing',
  ],
])('the correction %s', async (_, { logged: [alert, dueAt], outcome, stored = [disk] }, expected) => {
  const sources = deliverySources({ start: '10:05' })
  const hold = dueAt === undefined ? undefined : { dueAt: at(dueAt), hasIncident: false, sentAt: undefined }
  await sources.log('group', [alert], { hold })
  sources.alerts.replace(stored)
  await correctLog([outcome], { ...sources, integration: webhookOf('team'), now: at('10:10') })
  expect(sources.notificationLog.last('group', webhookOf('team'))?.statusOf(disk.labels)).toBe(expected)
})

test('a group without a log entry does not get one', async () => {
  const sources = deliverySources()
  await correctLog([sent('firing')], { ...sources, integration: webhookOf('team'), now: at('10:10') })
  expect(sources.notificationLog.size).toBe(0)
})
