// Makes a text that has the outline fit a service's limit, by giving the outline less room. Whatever else its template
// prints stays.

import type { Alert } from '../../model/alert.ts'
import type { AlertOrder } from './alert-priority.ts'
import type { Payload } from './payload.ts'

/** How a message is made and measured. */
export interface Fitting {
  readonly render: (payload: Payload) => string
  readonly fits: (message: string) => boolean
  /** The limit, roughly in characters. The search begins there. */
  readonly max: number
  /** Which alerts are kept if not all fit. Defaults to `forPeople`. */
  readonly order?: AlertOrder
  /**
   * In bytes. The service accepts a longer message but hides its end, so the most important alerts have to be first.
   */
  readonly visibleBytes?: number | undefined
}

/** Below this, nothing more can be left out. */
const minRoom = 40

/**
 * Renders a message, and reports the alerts that the outline names in it. The result may still be too long.
 * @returns `payload` has the room that the outline was given.
 */
export function fitOutline(
  whole: Payload,
  { render, fits, max }: Fitting,
): { readonly message: string; readonly payload: Payload } {
  let written: { length: number; leftOut: readonly Alert[] | undefined } | undefined
  const onWritten: Payload['onWritten'] = ({ text, leftOut }) => {
    written = { length: Math.max(text.length, written?.length ?? 0), leftOut: leftOut ?? written?.leftOut }
  }
  let payload = whole
  let message = render({ ...payload, onWritten })
  // Escapes and encodings make the size of a message hard to foresee, so the room shrinks until it fits.
  for (let room = Math.min(max, written?.length ?? 0); room >= minRoom && !fits(message); room *= 0.88) {
    payload = { ...whole, room }
    message = render({ ...payload, onWritten })
  }
  reportLeftOut(whole, written?.leftOut)
  return { message, payload }
}

/** Reports that a message names all alerts but these. */
export function reportLeftOut({ alerts, reportFitting }: Payload, leftOut: readonly Alert[] = []): void {
  if (leftOut.length === 0) return
  const missing = new Set(leftOut)
  reportFitting?.(alerts.flatMap(({ alert }) => (missing.has(alert) ? [] : alert.labels.fingerprint)))
}
