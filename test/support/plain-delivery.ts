// For tests of delivery loops without rate limits, acknowledgements and an alert store.

import type { OutgoingSources } from '../../src/alerting/delivery/retries/outgoing.ts'

export const plainDelivery: Pick<
  OutgoingSources,
  'endedAlertsOf' | 'hold' | 'isAcknowledged' | 'statusesOf' | 'prepare' | 'refresh' | 'withoutSuppressed'
> = {
  hold: () => undefined,
  isAcknowledged: () => false,
  statusesOf: () => () => ({ state: 'none' }),
  refresh: (waiting) => waiting,
  withoutSuppressed: (waiting) => waiting,
  endedAlertsOf: () => [],
  prepare: () => undefined,
}
