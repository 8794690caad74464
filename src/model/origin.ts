// Whose message a notification is, and the group keys that follow from that. A service knows an incident by its key, and the notification log and
// the history store nothing else, so the format of the keys must not change.

import { goQuote } from '../formats/go/text/quote.ts'
import { goUnquote } from '../formats/go/text/unquote.ts'
import type { IntegrationRef } from './integration-name.ts'

/** A fallback's notification has the origin of the one that its receiver has not accepted. */
export type Origin =
  /** `groupKey` is that of the group itself, also at a fallback. */
  | { readonly kind: 'group'; readonly groupKey: string }
  | StepOrigin
  | { readonly kind: 'notice' }
  /** `of` is the integration whose rate limit has held the alerts. `key` is that of the digest itself, also at a fallback. */
  | { readonly kind: 'digest'; readonly of: IntegrationRef; readonly key: string }
  /** Reports resolutions to an integration that has accepted a digest. */
  | { readonly kind: 'digest resolution'; readonly of: IntegrationRef }

/** An escalation step of a group. */
export interface StepOrigin {
  readonly kind: 'step'
  /** The key of the group itself. */
  readonly groupKey: string
  /** The receiver of the group. */
  readonly from: string
  /** The fingerprints of the alerts that are not due at the step. An integration gets such an alert only if it has it as firing already. */
  readonly notDue: readonly string[]
}

/** Whether a notification comes from the outbox, and not from a group. */
export function isFromOutbox({ kind }: Pick<Origin, 'kind'>): boolean {
  return kind !== 'group' && kind !== 'step'
}

/** Whether a notification is a digest, or the resolution of one. */
export function isOfDigest(origin: Origin): origin is Extract<Origin, { readonly of: IntegrationRef }> {
  return origin.kind === 'digest' || origin.kind === 'digest resolution'
}

/** Like `isFromOutbox`, for a key of the notification log. */
export function isOutboxKey(groupKey: string): boolean {
  return groupKey.startsWith('notice:')
}

/** Returns a group's key at a step. It differs, because a route or another step may send the receiver a group with the same key. */
export function stepKey(groupKey: string, { from, id }: { readonly from: string; readonly id: string }): string {
  return `${groupKey}:{tocsin_escalated_from=${JSON.stringify(from)}, tocsin_step=${JSON.stringify(id)}}`
}

/** Returns a key at the members of a rota. It differs, because a route or a second rota may send a member a group with the same key. */
export function rotaKey(groupKey: string, rota: string): string {
  return `${groupKey}:{tocsin_rota=${goQuote(rota)}}`
}

/** Returns a key at the fallback of `receiver`. It differs, because a route or a second receiver may send the fallback a group with the same key. */
export function fallbackKey({ groupKey, receiver }: { readonly groupKey: string; readonly receiver: string }): string {
  return `${groupKey}:{fallback_for=${goQuote(receiver)}}`
}

/** What a stored key says about its origin. */
export interface StoredOrigin {
  readonly kind: 'group' | 'step' | 'notice' | 'digest'
  /** The key without what steps, rotas and fallbacks have added. */
  readonly groupKey: string
  /** For a step: the receiver of the group. */
  readonly from: string | undefined
  /** If the receiver of the group or of the step is a rota: its name. */
  readonly rota: string | undefined
  /** The receivers that have not accepted the notification, in order. Empty unless the key is that of a fallback. */
  readonly failed: readonly string[]
}

const quoted = String.raw`("(?:[^"\\]|\\.)*")`
const fallbackPart = new RegExp(String.raw`:\{fallback_for=${quoted}\}`, 'g')
const addedParts = new RegExp(
  String.raw`(?::\{tocsin_escalated_from=${quoted}, tocsin_step=${quoted}\})?(?::\{tocsin_rota=${quoted}\})?((?:${fallbackPart.source})*)$`,
)

/** Reads the origin from a key of the notification log or the history. Notifications have it as a value. */
export function originOfKey(key = ''): StoredOrigin {
  const start = key.search(/:\{(?:tocsin_escalated_from|tocsin_rota|fallback_for)="/)
  const added = start < 0 ? null : addedParts.exec(key.slice(start))
  const [, from, , rota, fallbacks = ''] = added ?? []
  const outbox = key.startsWith('notice:{digest=') ? 'digest' : key.startsWith('notice:{id=') ? 'notice' : undefined
  return {
    kind: outbox ?? (from === undefined ? 'group' : 'step'),
    groupKey: added === null ? key : key.slice(0, start + added.index),
    from: from && goUnquote(from),
    rota: rota && goUnquote(rota),
    failed:
      fallbacks === '' ? [] : Array.from(fallbacks.matchAll(fallbackPart), ([, name = '']) => goUnquote(name) ?? ''),
  }
}
