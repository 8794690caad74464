// Finds receivers that no route uses.

import type { Finding } from '../../../platform/schema/diagnostics.ts'
import type { CheckedConfig } from './config-check.ts'

export function* checkReceiversInUse({ config, decoded, context }: CheckedConfig): Generator<Finding> {
  for (const receiver of decoded.receivers) {
    if (config.receiversInUse.has(receiver.name)) continue
    yield {
      range: context.positionOf(receiver, 'name').range,
      message: `no route uses the receiver "${receiver.name}"`,
      hint: 'It is never notified. Add a route with this receiver, or remove the receiver.',
    }
  }
}
