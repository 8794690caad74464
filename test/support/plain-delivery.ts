// For tests of delivery loops without rate limits, acknowledgements and an alert store.

import type { DeliveryLoopOptions } from '../../src/alerting/pipeline/delivery/delivery-loop.ts'

export const plainDelivery: Pick<
  DeliveryLoopOptions,
  'hold' | 'isAcknowledged' | 'receiptsOf' | 'prepare' | 'refresh'
> = {
  hold: () => undefined,
  isAcknowledged: () => false,
  receiptsOf: () => () => ({ state: 'none' }),
  refresh: (waiting) => waiting,
  prepare: () => undefined,
}
