// All changes that the page makes to silences. Each request names the version that it is based on, so the server
// refuses to overwrite what the user has not seen.

import type { WirePostableSilence, WireSilence, WireWrittenSilence } from '../../api/v2/schema.ts'
import type { Instant } from '../../model/time/instant.ts'
import type { PageClock } from '../page-clock.ts'
import { changedFields, hasSameMatchers, toPostableSilence } from '../silences/wire-silence.ts'
import { type ApiClient, isOutdated, OlderServerError } from './client.ts'
import type { OwnWrites } from './own-writes.ts'
import { fetchLatestSilence, silencePath } from './queries.ts'

/** The services that a change needs. */
export interface Writer {
  readonly client: ApiClient
  readonly clock: Pick<PageClock, 'now'>
  readonly settings: { readonly creator: { readonly value: string } }
  readonly ownWrites: OwnWrites
}

/** A change that the server has confirmed. */
export interface Change {
  readonly kind: 'changed'
  /** Undefined for a new silence. */
  readonly before: WireSilence | undefined
  readonly after: WireSilence
}

/** Why a silence was left as it is. `changed` and `replaced` mean that the user has not seen its latest version. */
export type SkipReason = 'expired' | 'ends later' | 'changed' | 'replaced' | 'changed again'

export type ChangeResult =
  | Change
  | { readonly kind: 'skipped'; readonly reason: SkipReason; readonly silence: WireSilence }
  | { readonly kind: 'failed'; readonly error: unknown; readonly silence: WireSilence }

/** The limit keeps the server and the browser's connections free for other requests. */
const maxConcurrentRequests = 6

/** How often an extension is tried while others keep changing the silence. */
const maxAttempts = 3

/**
 * Moves the ends of silences. If someone else has changed a silence, that version is extended, so their change stays.
 * Never rejects.
 * @param endAfter returns the new end, or undefined if the silence already ends later
 */
export function extendSilences(
  writer: Writer,
  seen: readonly WireSilence[],
  endAfter: (end: Instant) => Instant | undefined,
): Promise<readonly ChangeResult[]> {
  const extend = async (current: WireSilence, attempt: number): Promise<ChangeResult> => {
    if (hasEnded(writer, current)) return skipped(current, 'expired')
    const end = endAfter(Date.parse(current.endsAt))
    if (end === undefined) return skipped(current, 'ends later')
    const body = { ...toPostableSilence(current), endsAt: new Date(end).toISOString() }
    const written = await post(writer, body, current).catch(ignoreOutdated)
    if (written?.isChanged) return { kind: 'changed', before: current, after: written.silence }
    const latest = await fetchLatestSilence(writer.client, current.id)
    if (latest.id !== current.id) return skipped(current, 'replaced')
    return attempt < maxAttempts ? extend(latest, attempt + 1) : skipped(current, 'changed')
  }
  return settleAll(seen, (silence) => change(writer, silence, (current) => extend(current, 1)))
}

/** Expires the silences that no one else has changed since the user saw them. Never rejects. */
export function expireSilences(writer: Writer, seen: readonly WireSilence[]): Promise<readonly ChangeResult[]> {
  return settleAll(seen, (silence) => change(writer, silence, (current) => expire(writer, current)))
}

/** Takes back changes, except in silences that someone else has changed since. Never rejects. */
export function undoChanges(writer: Writer, changes: readonly Change[]): Promise<readonly ChangeResult[]> {
  return settleAll(changes, ({ before, after }) =>
    change(writer, after, async (current) => {
      if (before === undefined || hasEnded(writer, before)) return expire(writer, current)
      if (hasEnded(writer, current) && after.status.state !== 'expired') return skipped(current, 'expired')
      const fields = changedFields(before, after)
      // The server moves the start of a replacement, which is no change by the user.
      if (changedFields(after, current).some((field) => field !== 'startsAt' && fields.includes(field)))
        return skipped(current, 'changed again')
      // The user's own later changes of other fields stay. An expired silence is named by its id, too, so that the
      // silence that the server creates in its place continues it.
      const previous = toPostableSilence(before)
      const restored = Object.fromEntries(fields.map((field) => [field, previous[field]]))
      const { silence, isChanged } = await post(writer, { ...toPostableSilence(current), ...restored }, current)
      return { kind: 'changed', before: isChanged ? current : silence, after: silence }
    }),
  )
}

/** The silences of one submit of the form. */
export interface Submission {
  /** They have no ids. If there is a `base`, the first one takes its place. */
  readonly silences: readonly WirePostableSilence[]
  /** The version that the user has edited. Undefined for new silences. */
  readonly base: WireSilence | undefined
  /** The requests of earlier submits that have failed. The server may have saved them nevertheless. */
  readonly unconfirmed: readonly WirePostableSilence[]
}

/**
 * Saves all silences or none. What an earlier submit has left on the server is updated, or expired if it is no longer
 * wanted. Alertmanager's API has neither transactions nor idempotency keys.
 * @throws ApiError, for which `isOutdated` is true if someone else has changed `base`
 */
export async function submitSilences(writer: Writer, submission: Submission): Promise<readonly Change[]> {
  const { silences, base, unconfirmed } = submission
  const stored =
    unconfirmed.length === 0 ? [] : await writer.client.request<readonly WireSilence[]>('api/v2/silences?expired=false')
  const leftovers = stored.filter((each) => each.id !== base?.id && unconfirmed.some((sent) => isFrom(sent, each)))
  const saved: Change[] = []
  const create = async (silence: WirePostableSilence): Promise<void> => {
    const leftover = leftovers.find((each) => hasSameMatchers(each, silence))
    const { silence: after } = await post(writer, leftover ? inPlaceOf(writer, leftover, silence) : silence, leftover)
    saved.push({ kind: 'changed', before: undefined, after })
  }
  const [first, ...others] = silences
  try {
    await settleAll(base ? others : silences, create)
    // The edit comes last, because expiring its silence would not take it back.
    if (base && first) saved.unshift(await edit(writer, first, { base, unconfirmed }))
  } catch (error) {
    // If this fails too, the next submit finds them.
    await undoChanges(writer, saved)
    throw error
  }
  const unwanted = leftovers.filter(({ id }) => !saved.some(({ after }) => after.id === id))
  await settleAll(unwanted, (each) => expire(writer, each).catch(ignoreOutdated))
  return saved
}

async function edit(
  writer: Writer,
  body: WirePostableSilence,
  { base, unconfirmed }: Pick<Submission, 'unconfirmed'> & { readonly base: WireSilence },
): Promise<Change> {
  const { silence, isChanged } = await post(writer, { ...body, id: base.id }, base).catch(async (error: unknown) => {
    if (!isOutdated(error) || unconfirmed.length === 0) throw error
    // The newer version may be the user's own, from a submit whose response was lost.
    const latest = await fetchLatestSilence(writer.client, base.id)
    if (!unconfirmed.some((sent) => isFrom(sent, latest))) throw error
    return post(writer, inPlaceOf(writer, latest, body), latest)
  })
  // If a colleague has made the same change, an undo must not take it back.
  const isOwn = isChanged || unconfirmed.length > 0
  return { kind: 'changed', before: isOwn ? base : silence, after: silence }
}

/** Whether a silence is what a request has stored. The server may have set its creator, and moved its start forward. */
function isFrom(sent: WirePostableSilence, stored: WireSilence): boolean {
  const isStartMoved = stored.status.state === 'active' && sent.startsAt < stored.startsAt
  return changedFields(sent, stored).every((field) => field === 'createdBy' || (field === 'startsAt' && isStartMoved))
}

function inPlaceOf({ clock }: Writer, stored: WireSilence, body: WirePostableSilence): WirePostableSilence {
  // With another start, the server would replace an active silence.
  const hasBegun = stored.status.state === 'active' && Date.parse(body.startsAt) <= clock.now()
  return { ...body, id: stored.id, ...(hasBegun && { startsAt: stored.startsAt }) }
}

function change(
  writer: Writer,
  seen: WireSilence,
  task: (current: WireSilence) => Promise<ChangeResult>,
): Promise<ChangeResult> {
  return writer.ownWrites.inTurn(seen, (current) =>
    task(current)
      .catch((error: unknown) => (isOutdated(error) ? explainSkip(writer, current) : Promise.reject(error)))
      .catch((error: unknown): ChangeResult => ({ kind: 'failed', error, silence: current })),
  )
}

async function expire(writer: Writer, current: WireSilence): Promise<ChangeResult> {
  if (current.status.state === 'expired') return skipped(current, 'expired')
  const response = await writer.client.request<WireWrittenSilence | undefined>(silencePath(current.id), {
    method: 'DELETE',
    author: writer.settings.creator.value,
    basedOn: current.updatedAt,
  })
  const after = response?.silence
  if (after === undefined) throw new OlderServerError()
  if (!response?.isChanged) return explainSkip(writer, current)
  writer.ownWrites.record(current, after)
  return { kind: 'changed', before: current, after }
}

async function explainSkip({ client }: Writer, seen: WireSilence): Promise<ChangeResult> {
  const latest = await fetchLatestSilence(client, seen.id)
  if (latest.status.state === 'expired') return skipped(seen, 'expired')
  return skipped(seen, latest.id === seen.id ? 'changed' : 'replaced')
}

async function post(
  writer: Writer,
  body: WirePostableSilence,
  base: WireSilence | undefined,
): Promise<{ readonly silence: WireSilence; readonly isChanged: boolean }> {
  const response = await writer.client.request<WireWrittenSilence>('api/v2/silences', {
    method: 'POST',
    body,
    author: writer.settings.creator.value,
    // Only a request that names a version gets the stored one back.
    basedOn: base?.updatedAt ?? new Date(0).toISOString(),
  })
  const { silence, isChanged = true } = response
  if (silence === undefined) throw new OlderServerError()
  if (base !== undefined && isChanged) writer.ownWrites.record(base, silence)
  return { silence, isChanged }
}

function hasEnded({ clock }: Writer, { status, endsAt }: WireSilence): boolean {
  return status.state === 'expired' || Date.parse(endsAt) <= clock.now()
}

function skipped(silence: WireSilence, reason: SkipReason): ChangeResult {
  return { kind: 'skipped', reason, silence }
}

function ignoreOutdated(error: unknown): undefined {
  if (isOutdated(error)) return undefined
  throw error
}

/**
 * Runs the task for all items, a few at a time. When some tasks fail, rejects with the first error after all tasks have
 * ended.
 */
async function settleAll<Item, Result>(
  items: readonly Item[],
  task: (item: Item) => Promise<Result>,
): Promise<readonly Result[]> {
  const settled: PromiseSettledResult<Result>[] = []
  for (let start = 0; start < items.length; start += maxConcurrentRequests) {
    settled.push(...(await Promise.allSettled(items.slice(start, start + maxConcurrentRequests).map(task))))
  }
  return settled.map((result) => {
    if (result.status === 'rejected') throw result.reason
    return result.value
  })
}
