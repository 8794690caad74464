// Finds fallbacks that notify no one.

import type { Finding } from '../../../platform/schema/diagnostics.ts'
import { canNotify } from '../schema/receiver-schema.ts'
import type { CheckedConfig } from './config-check.ts'

/** A receiver without integrations never fails, so a fallback of its own does not help either. */
export function* checkFallbacks({ decoded, complete, context }: CheckedConfig): Generator<Finding> {
  // For a part, `complete` is the main file, whose receivers it may use.
  const visible = new Map([...complete.receivers, ...decoded.receivers].map((receiver) => [receiver.name, receiver]))
  for (const receiver of decoded.receivers) {
    const fallback = receiver.fallback === '' ? undefined : visible.get(receiver.fallback)
    if (fallback === undefined || canNotify(fallback)) continue
    yield {
      range: context.positionOf(receiver, 'fallback').range,
      message: `the fallback "${fallback.name}" has no integrations`,
      hint: `No one is notified while "${receiver.name}" is failing. Add an integration to the fallback, or choose another receiver.`,
    }
  }
}
