// The *delivery path* of a message: from its group, through an escalation step, a rota and fallbacks, to its receiver.
// The group key that a service gets is made from the path. A service knows an incident by that key, and the
// notification log and the history store nothing else, so the format of the keys must not change.

import { goQuote } from '../formats/go/text/quote.ts'
import { goUnquote } from '../formats/go/text/unquote.ts'

export interface DeliveryPath {
  /** What the message is about. A `digest resolution` reports resolutions to an integration that got a digest. */
  readonly kind: 'group' | 'notice' | 'digest' | 'digest resolution'
  /** The key of the group, the notice or the digest itself. */
  readonly group: string
  readonly step?: StepOnPath | undefined
  /** Set if the route or the step names a rota. */
  readonly rota?: RotaOnPath | undefined
  /** One for each receiver that has not accepted the message, in order. */
  readonly fallbacks: readonly FallbackOnPath[]
}

/** An escalation step. */
export interface StepOnPath {
  /** The receiver of the group. */
  readonly from: string
  readonly id: string
}

export interface RotaOnPath {
  readonly name: string
  /**
   * Members may share an account at their service, so each needs a key of its own. Undefined for an incident from
   * before version 0.5.
   */
  readonly member?: string | undefined
}

export interface FallbackOnPath {
  /** The receiver for which the fallback stands in. */
  readonly failed: string
  /** If the fallback is a rota: as in `RotaOnPath`. */
  readonly member?: string | undefined
}

/** A receiver, and the path on which a message gets there. */
export interface Destination {
  readonly path: DeliveryPath
  readonly receiver: string
}

const noFallbacks: DeliveryPath['fallbacks'] = []

/** Returns the path that leads straight to the receiver. */
export function directPath(group: string, kind: DeliveryPath['kind'] = 'group'): DeliveryPath {
  return { kind, group, fallbacks: noFallbacks }
}

/** Returns the path on to the fallback of `failed`. */
export function toFallbackOf(path: DeliveryPath, failed: string, member?: string): DeliveryPath {
  return { ...path, fallbacks: [...path.fallbacks, { failed, member }] }
}

/** Returns the receiver for which a message to a fallback was meant. Undefined for any other message. */
export function fallbackFor({ fallbacks }: Pick<DeliveryPath, 'fallbacks'>): string | undefined {
  return fallbacks[0]?.failed
}

/** Whether two steps send to the same receiver under the same key. */
export function isSameStep(one: StepOnPath, other: StepOnPath | undefined): boolean {
  return one.id === other?.id && one.from === other.from
}

/** Whether a path passes a step, a rota or a fallback. */
export function isIndirect({ step, rota, fallbacks }: DeliveryPath): boolean {
  return step !== undefined || rota !== undefined || fallbacks.length > 0
}

/** Whether a message comes from the outbox, and not from a group. */
export function isFromOutbox({ kind }: DeliveryPath): boolean {
  return kind !== 'group'
}

/** Like `isFromOutbox`, for a key of the notification log. */
export function isOutboxKey(groupKey: string): boolean {
  return groupKey.startsWith('notice:')
}

/**
 * Returns the group key of a message. Each part of the path adds to it, because a receiver may get one group both as a
 * step and as a fallback.
 */
export function keyOf({ group, step, rota, fallbacks }: DeliveryPath): string {
  let key = group
  if (step) key += `:{tocsin_escalated_from=${JSON.stringify(step.from)}, tocsin_step=${JSON.stringify(step.id)}}`
  if (rota) key += memberKey(rota.member) + rotaKey(rota.name)
  for (const { failed, member } of fallbacks) key += `${memberKey(member)}:{fallback_for=${goQuote(failed)}}`
  return key
}

/** Returns a text that is equal for equal destinations. */
export function idOf({ path, receiver }: Destination): string {
  return `${keyOf(path)}:${receiver}`
}

/** Returns the end of the keys of all messages from a rota to its members. */
export function rotaKey(name: string): string {
  return `:{tocsin_rota=${goQuote(name)}}`
}

function memberKey(member: string | undefined): string {
  return member === undefined ? '' : `:{tocsin_member=${goQuote(member)}}`
}

const quoted = String.raw`("(?:[^"\\]|\\.)*")`
const stepPart = String.raw`(?::\{tocsin_escalated_from=${quoted}, tocsin_step=${quoted}\})?`
const memberPart = String.raw`(?::\{tocsin_member=${quoted}\})?`
const rotaPart = String.raw`(?:${memberPart}:\{tocsin_rota=${quoted}\})?`
const fallbackPart = new RegExp(String.raw`${memberPart}:\{fallback_for=${quoted}\}`, 'g')
const addedParts = new RegExp(`${stepPart}${rotaPart}((?:${fallbackPart.source})*)$`)

/**
 * The reverse of `keyOf`, for a key of the notification log or the history. The resolution of a digest has the key of
 * that digest.
 */
export function pathOfKey(key = ''): DeliveryPath {
  const kind = key.startsWith('notice:{digest=') ? 'digest' : key.startsWith('notice:{id=') ? 'notice' : 'group'
  const start = key.search(/:\{(?:tocsin_escalated_from|tocsin_member|tocsin_rota|fallback_for)="/)
  const added = start < 0 ? null : addedParts.exec(key.slice(start))
  if (added === null) return directPath(key, kind)
  const [, from, id, member, rota, fallbacks = ''] = added
  return {
    kind,
    group: key.slice(0, start + added.index),
    ...(from && { step: { from: unquoted(from), id: unquoted(id) } }),
    ...(rota && { rota: { name: unquoted(rota), member: member && unquoted(member) } }),
    fallbacks: Array.from(fallbacks.matchAll(fallbackPart), ([, member, failed]) => ({
      failed: unquoted(failed),
      member: member && unquoted(member),
    })),
  }
}

function unquoted(text = ''): string {
  return goUnquote(text) ?? ''
}
