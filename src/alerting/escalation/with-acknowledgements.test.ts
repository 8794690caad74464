// What a delivery says about the acknowledgements of its alerts.

import { expect, test, vi } from 'vitest'
import { deliveredAlert, deliveryOf } from '../../../test/support/delivery.ts'
import type { Integration } from '../../integrations/integration.ts'
import { withAcknowledgements } from './with-acknowledgements.ts'

test.each([
  [[''], undefined],
  [['day', 'day'], 'day'],
  [['day', '', 'lead'], 'day, lead (2 of 3 alerts)'],
  [['a', 'b', 'c', 'd'], 'a, b, c, …'],
  [['on-call@example.org'], 'on-call@example.org'],
  [['<!here> @all [a](b)'], '＜!here＞ ＠all ［a］(b)'],
])('alerts with the authors %j are acknowledged by %s', async (authors, expected) => {
  const alerts = authors.map((_, index) => deliveredAlert({ alertname: `A${index}` }))
  const find = (fingerprint: string) => {
    const createdBy = authors[alerts.findIndex(({ labels }) => labels.fingerprint === fingerprint)]
    return createdBy ? { createdBy, comment: '', createdAt: 0, alertStartsAt: 0, endsAt: undefined } : undefined
  }
  const send = vi.fn<Integration['send']>(async () => ({ sent: true }))
  const integration = { send } as unknown as Integration // Nothing else is used.
  await withAcknowledgements(integration, { acknowledgements: { find }, externalURL: undefined }).send(
    deliveryOf(alerts),
    new AbortController().signal,
  )
  expect(send.mock.lastCall?.[0].acknowledgedBy).toBe(expected)
})
