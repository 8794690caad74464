// Creates, changes and expires silences, and finds those that match a label set. A silence becomes visible only after
// it was written to disk. The rules are in silence-rules.ts, the search is in silence-index.ts.

import { randomUUID } from 'node:crypto'
import type { Attribution } from '../../model/events/event.ts'
import type { EventBus } from '../../model/events/event-bus.ts'
import type { LabelSet } from '../../model/labels/label-set.ts'
import { Matcher } from '../../model/matchers/matcher.ts'
import type { MatcherMode } from '../../model/matchers/matcher-parser.ts'
import { isLargeRegexp } from '../../model/matchers/regexp.ts'
import { type Silence, type SilenceState, silenceState } from '../../model/silence.ts'
import {
  haveSameOccurrence,
  optionsOf,
  scheduleOf,
  silenceAnnotations,
  withAuthor,
  withScheduleOf,
} from '../../model/silence-annotations.ts'
import type { Duration, Instant, Timestamp } from '../../model/time/instant.ts'
import { isLater, timestampOf } from '../../model/time/timestamp.ts'
import { ChangeQueue } from '../../platform/event-loop/change-queue.ts'
import type { Clock } from '../../platform/event-loop/clock.ts'
import { FairScheduler } from '../../platform/event-loop/fair-scheduler.ts'
import type { SlowMatches } from '../../platform/event-loop/slow-matches.ts'
import type { RecordStore } from '../../platform/records/record-store.ts'
import type { Storage, Table } from '../../platform/storage/storage.ts'
import { StorageError } from '../../platform/storage/storage-error.ts'
import { computeSlowMatches } from './compute-slow-matches.ts'
import type { Admission, SetResult, SilenceRefusal, WriteContext, Written } from './silence-change.ts'
import { SilenceIndex } from './silence-index.ts'
import { checkCount, checkSize, invalid, type SilenceLimits, type SilenceMeter } from './silence-limits.ts'
import { decodeSilence, encodeSilence, type SilenceRow, silenceRow, withLatestExpiry } from './silence-row.ts'
import {
  attributed,
  canUpdate,
  createSilence,
  expireSilence,
  hasMatchersOf,
  type MatcherInput,
  type MatchersInput,
  type Refused,
  type SilenceDraft,
  type SilenceInput,
  updateTime,
  validateMatchers,
  validateSilence,
} from './silence-rules.ts'
import { SilenceSuccessors } from './silence-successors.ts'
import { SilenceTombstones } from './silence-tombstones.ts'
import { hasContentOf, isNewerThan } from './silence-versions.ts'
import { sortSilences } from './sort-silences.ts'

export interface SilenceStoreOptions {
  readonly clock: Clock
  readonly bus: EventBus
  readonly storage: Storage
  /** Without them, the store does not know which silence continues which. */
  readonly records?: RecordStore
  readonly limits: SilenceLimits
  /** Without it, memory is not limited. */
  readonly meter?: SilenceMeter | undefined
  /** How long an expired silence is retained. */
  readonly retention: Duration
  /** The matcher mode, which determines the label names that a matcher may have. */
  readonly mode?: MatcherMode
  /** Shares the event loop between long jobs. Default: a scheduler of its own. */
  readonly scheduler?: FairScheduler
  /**
   * Matches alerts with silences in a worker thread. Without it, silences whose expressions take long to match have no
   * effect.
   */
  readonly slowMatches?: SlowMatches
  /** Runs the job `validateLargeMatchers` in a worker thread. */
  readonly validateLargeMatchers?: (input: MatchersInput) => Promise<Refused | undefined>
}

const notFound: SilenceRefusal = { ok: false, code: 'not found', message: 'silence not found' }
const outdated: SilenceRefusal = {
  ok: false,
  code: 'outdated',
  message: 'the silence has changed since the version that this request is based on: read it again',
}

export class SilenceStore {
  readonly #options: SilenceStoreOptions
  readonly #table: Table<SilenceRow>
  /** The silences that are on disk, in the order of their creation. */
  readonly #rows = new Map<string, SilenceRow>()
  readonly #tombstones: SilenceTombstones
  readonly #successors: SilenceSuccessors | undefined
  readonly #index: SilenceIndex
  readonly #scheduler: FairScheduler
  readonly #pendingChanges = new ChangeQueue()
  /** The sum of all changes to the wall clock since the start, in milliseconds. */
  #clockSetBy: Duration = 0
  #listener: (ids: readonly string[]) => void = () => undefined
  /** The number of new silences that are being written. They count towards `maxSilences`. */
  #pendingCreations = 0

  /** Loads the silences from the storage. */
  constructor(options: SilenceStoreOptions) {
    this.#options = options
    this.#scheduler = options.scheduler ?? new FairScheduler(options.clock)
    this.#table = options.storage.table<SilenceRow>('silences', {
      survives: 'power loss',
      decode: decodeSilence,
      encode: encodeSilence,
      reconcile: (found) => this.#reconcile(found),
    })
    for (const row of this.#table.each()) this.#put(row)
    this.#tombstones = new SilenceTombstones(options.storage)
    this.#successors = options.records && new SilenceSuccessors(options.records)
    this.#index = new SilenceIndex(() => this.#silences(), options.clock)
  }

  /**
   * Prepares `silencedBy` for the silences that were loaded from the storage, in short steps. Call this method after
   * the start. Otherwise, the first query does all of this at once.
   */
  *prepareQueries(): Generator<void, void, void> {
    while (this.#index.load(1)) yield
  }

  /**
   * Changes whenever a result of `silencedBy` may have changed, because of an edit or because time has passed. Callers
   * use it to invalidate their caches.
   */
  versionAt(now: Instant): number {
    return this.#index.versionAt(now)
  }

  /** See `SilenceIndex.nextTransition`. */
  nextTransition(now: Instant): Instant {
    return this.#index.nextTransition(now)
  }

  /** See `SilenceIndex.nextStart`. */
  nextStart(labels: LabelSet, after: Instant, receiver?: LabelSet): Instant {
    return this.#index.nextStart(labels, after, receiver)
  }

  /** See `SilenceIndex.silencedUntil`. */
  silencedUntil(labels: LabelSet, at: Instant, receiver?: LabelSet): Instant {
    return this.#index.silencedUntil(labels, at, receiver)
  }

  get(id: string): Silence | undefined {
    return this.#rows.get(id)?.silence
  }

  /**
   * Returns the silence with an id, or the last one that continues it if it has ended. A new version of a schedule
   * continues the silences of the previous one.
   */
  latest(id: string): Silence | undefined {
    const now = this.#options.clock.now()
    const isRunning = ({ endsAt }: Silence): boolean => endsAt.at > now
    const chain = (this.#successors?.chainFrom(id) ?? [id]).flatMap((each) => this.get(each) ?? [])
    const last = chain.find(isRunning) ?? chain.at(-1)
    if (last === undefined || isRunning(last) || scheduleOf(last) === undefined) return last
    return this.#silences().find((other) => isRunning(other) && haveSameOccurrence(last, other)) ?? last
  }

  /** Whether a silence exists, or was ended early and has been deleted since. */
  hasExisted(id: string): boolean {
    return this.#rows.has(id) || this.#tombstones.has(id)
  }

  /** Returns all silences in the order in which the API lists them. */
  list(): readonly Silence[] {
    const { clock, bus } = this.#options
    const now = clock.now()
    const silences = sortSilences(this.#silences(), now)
    bus.emit({ type: 'state queried', of: 'silences', took: clock.now() - now, scanned: silences.length })
    return silences
  }

  count(state: SilenceState): number {
    const now = this.#options.clock.now()
    let count = 0
    for (const silence of this.#silences()) if (silenceState(silence, now) === state) count++
    return count
  }

  /**
   * Returns the ids of the active silences that match `labels`, in the order of their creation. Leaves out silences
   * whose regular expressions take long to match, until `computeSlowMatches` has computed the result.
   * @param at the present, or any later time
   * @param receiver the labels of the receiver. If absent, silences that only apply to some receivers are left out
   */
  silencedBy(labels: LabelSet, at: Instant, receiver?: LabelSet): readonly string[] {
    return this.#index.silencedBy(labels, at, receiver)
  }

  /**
   * False if no silence needs the regular expression engine. In that case, the results of `silencedBy` are always
   * complete.
   */
  get hasRegexps(): boolean {
    return this.#index.hasRegexps
  }

  /**
   * Makes the results of `silencedBy` complete for these label sets, and fast. Returns undefined if they are already.
   */
  computeSlowMatches(labelSets: readonly LabelSet[]): Promise<void> | undefined {
    const { slowMatches } = this.#options
    return computeSlowMatches(this.#index, { labelSets, slowMatches, scheduler: this.#scheduler })
  }

  /**
   * Creates a silence, or changes the silence with the given id. Resolves when the silence is on disk. If the change
   * would alter what was silenced in the past, the old silence expires, and a new silence with another id replaces it.
   * Follows Alertmanager's silence/silence.go (Set).
   */
  async set(input: SilenceInput, admit?: Admission): Promise<SetResult> {
    return toSetResult(await this.write(input, admit))
  }

  /** Like `set`, but resolves with the version that this write has stored. */
  write(input: SilenceInput, admit?: Admission): Promise<Written | SilenceRefusal> {
    const id = input.id ?? ''
    return id === '' ? this.#set(input, admit) : this.#pendingChanges.run(id, () => this.#set(input, admit))
  }

  /** Checks an input like `set`, but saves nothing. */
  async validate(input: SilenceInput): Promise<SilenceDraft | Refused> {
    return validateSilence(input, await this.#validateMatchers(input.matchers), this.#options.clock.now())
  }

  /** Adds a valid silence that has its id already, within the limits. Does nothing if the id has been used. */
  add(silence: Silence, by: Attribution): Promise<SetResult> {
    const { id } = silence
    return this.#pendingChanges.run<SetResult>(id, async () =>
      this.hasExisted(id)
        ? { ok: true, id }
        : toSetResult(await this.#create(silence, undefined, { now: this.#options.clock.now(), by })),
    )
  }

  /**
   * Expires a silence now. A silence that has already expired does not change. Follows Alertmanager's
   * silence/silence.go (Expire).
   */
  async expire(id: string, admit?: Admission): Promise<'ok' | SilenceRefusal> {
    const result = await this.expireVersion(id, { admit })
    return result.ok ? 'ok' : result
  }

  /** Like `expire`, but refuses a silence that is newer than `basedOn`, and resolves with the stored version. */
  expireVersion(
    id: string,
    { admit, basedOn }: { readonly admit: Admission | undefined; readonly basedOn?: Instant | undefined },
  ): Promise<Written | SilenceRefusal> {
    return this.#pendingChanges.run<Written | SilenceRefusal>(id, async () => {
      const silence = this.get(id)
      if (silence === undefined) return notFound
      const admitted = admit === undefined ? {} : await admit({ draft: undefined, previous: silence })
      if ('code' in admitted) return admitted
      const expired = expireSilence(silence, this.#options.clock.now())
      if (expired === undefined) return { ok: true, silence, isChanged: false }
      if (isNewerThan(silence, basedOn)) return outdated
      const refusal = await this.#persist([expired])
      if (refusal !== undefined) return refusal
      this.#options.bus.emit({ type: 'silence expired', silence: expired, ...admitted })
      return { ok: true, silence: expired, isChanged: true }
    })
  }

  /**
   * Adds silences that were imported from Alertmanager, unless they exist already in the same or a newer version.
   * Resolves with the number of added silences. Rejects with a StorageError if the write fails. They are in force
   * nevertheless.
   */
  async importSilences(rows: readonly SilenceRow[]): Promise<number> {
    const missing = rows.filter(({ key, silence }) => this.isNewer(key, silence.updatedAt))
    for (const row of missing) this.#show(row)
    await this.#table.put(missing)
    return missing.length
  }

  /** The stored silences by id, in the order of their creation. */
  get rows(): ReadonlyMap<string, SilenceRow> {
    return this.#rows
  }

  /**
   * Calls `listener` with the ids of silences that this instance has created or changed, once they are on disk. There
   * is one listener.
   */
  subscribe(listener: (ids: readonly string[]) => void): () => void {
    this.#listener = listener
    return () => this.subscribe(() => undefined)
  }

  /** Whether a received version of a silence, which was updated at `updatedAt`, is newer than the stored version. */
  isNewer(id: string, updatedAt: Timestamp): boolean {
    const known = this.get(id)
    return known === undefined || isLater(updatedAt, known.updatedAt)
  }

  /**
   * Takes over the silences of another instance that are newer than the known versions. They take effect at once,
   * because the other instance has them on disk. Resolves with these silences when they are on disk here, too, or when
   * the write has failed: `#reconcile` then repeats it. Follows Alertmanager's silence/silence.go (merge).
   */
  async merge(received: readonly SilenceRow[]): Promise<readonly SilenceRow[]> {
    // Local changes of these silences are finished first, because they may be newer than the received versions.
    while (received.some(({ key }) => this.#pendingChanges.get(key) !== undefined)) {
      await Promise.all(received.map(({ key }) => this.#pendingChanges.get(key)))
    }
    const { clock, bus } = this.#options
    const now = clock.now()
    const newer: SilenceRow[] = []
    for (const version of received) {
      if (version.expiresAt <= now || !this.isNewer(version.key, version.silence.updatedAt)) continue
      const replacement = this.#tombstones.replacementFor(version, now)
      const previous = this.get(version.key)
      const row = withLatestExpiry(linkedLike(previous, replacement ?? version), this.#rows.get(version.key))
      newer.push(row)
      this.#show(row)
      bus.emit({ type: 'silence set', silence: row.silence, previous, isReplicated: true })
      if (replacement !== undefined) this.#listener([row.key])
    }
    if (newer.length > 0) await this.#tryWriting(() => this.#table.put(newer))
    return newer
  }

  /**
   * Call this method after the wall clock was changed by `by` milliseconds. If the clock was set forward by mistake,
   * silences seem to have expired. They must not be deleted, because they apply again once the clock is corrected. If
   * it is set back, a silence in force stays so.
   */
  clockStepped(by: Duration): void {
    const now = this.#options.clock.now()
    // A silence that has begun only because the clock was ahead becomes pending again.
    const before = now - by - Math.max(this.#clockSetBy, 0)
    this.#clockSetBy += by
    const pending = [...this.#rows.values()].filter(
      ({ silence }) => silenceState(silence, now) === 'pending' && silenceState(silence, before) === 'active',
    )
    if (pending.length === 0) return
    // `updatedAt` stays, because the clocks of other instances may be right.
    const rows = pending.map((row) => ({ ...row, silence: { ...row.silence, startsAt: timestampOf(now) } }))
    for (const row of rows) this.#show(row)
    void this.#tryWriting(() => this.#table.put(rows))
  }

  /**
   * Deletes silences whose retention has passed. Resolves with the number of deleted silences, which is 0 if the write
   * fails.
   */
  async gc(): Promise<number> {
    const { clock, bus } = this.#options
    const start = clock.now()
    const latest = start - Math.max(this.#clockSetBy, 0)
    const rows = [...this.#rows.values()].filter(({ expiresAt }) => expiresAt <= latest)
    const ids = rows.map(({ key }) => key)
    const refusal = await this.#tryWriting(async () => {
      await this.#tombstones.update(rows, latest)
      await this.#table.remove(ids)
    })
    const removed = refusal === undefined ? ids : []
    for (const id of removed) {
      this.#options.meter?.count(undefined, this.get(id))
      this.#rows.delete(id)
      this.#index.delete(id)
      bus.emit({ type: 'silence removed', id })
    }
    const took = clock.now() - start
    const error = refusal && { error: refusal.message }
    bus.emit({ type: 'state maintained', of: 'silences', took, removed: removed.length, ...error })
    return removed.length
  }

  async #set(input: SilenceInput, admit: Admission | undefined): Promise<Written | SilenceRefusal> {
    const matchers = await this.#validateMatchers(input.matchers)
    const now = this.#options.clock.now()
    const valid = validateSilence(input, matchers, now)
    if ('refused' in valid) return { ok: false, code: 'invalid', message: valid.refused }
    const id = input.id ?? ''
    const previous = this.get(id)
    if (id !== '' && previous === undefined) return notFound
    const posted = input.omitsAnnotations && previous ? { ...valid, annotations: optionsOf(previous) } : valid
    const draft = attributed(posted, input, previous)
    const by = admit === undefined ? {} : await admit({ draft, previous })
    if ('code' in by) return by
    const silence = createSilence(draft, { id: randomUUID(), now })
    if (previous === undefined) return this.#create(silence, undefined, { now, by })
    const latest = this.latest(id) ?? previous
    const isRunning = latest.endsAt.at > now
    const isContinued = isRunning && latest !== previous
    // Someone has recreated the silence already. With other matchers, the expired one only serves as a template.
    const isDuplicate = isContinued && (hasMatchersOf(latest, draft) || haveSameOccurrence(previous, latest))
    if (isNewerThan(previous, input.basedOn) || (isDuplicate && input.basedOn !== undefined))
      return isRunning && hasContentOf(latest, draft, now) ? { ok: true, silence: latest, isChanged: false } : outdated
    if (isContinued) return this.#create(silence, undefined, { now, by })
    if (canUpdate(previous, draft, now)) return this.#update(previous, draft, { now, by })
    // A silence that has run to its end leaves nothing of its occurrence to continue.
    const hasRunOut = silenceState(previous, now) === 'expired' && previous.updatedAt.at < previous.endsAt.at
    const successor = scheduleOf(previous) === undefined || hasRunOut ? silence : linkedTo(previous, silence)
    // The caller has the right to change `previous`, and so any silence with its matchers.
    return this.#create(successor, hasMatchersOf(latest, previous) ? latest : previous, { now, by })
  }

  async #validateMatchers(matchers: readonly MatcherInput[]): Promise<readonly Matcher[] | Refused> {
    const { mode = 'fallback', validateLargeMatchers } = this.#options
    const isLarge = isLargeRegexp(matchers.filter(({ type }) => type.endsWith('~')).map(({ value }) => value))
    if (!isLarge || validateLargeMatchers === undefined) return validateMatchers({ matchers, mode })
    const inputs = matchers.map(({ type, name, value }) => ({ type, name, value }))
    const refused = await validateLargeMatchers({ matchers: inputs, mode })
    return refused ?? inputs.map(({ type, name, value }) => Matcher.lazy(type, name, value))
  }

  async #update(previous: Silence, draft: SilenceDraft, { now, by }: WriteContext): Promise<Written | SilenceRefusal> {
    const { id } = previous
    const updatedAt = updateTime(previous, now)
    const silence: Silence = {
      ...previous,
      ...createSilence(draft, { id, now }),
      updatedAt,
      startsAt: draft.startsAt,
      annotations: withScheduleOf(previous, draft.annotations),
    }
    const refusal = this.#checkRoom(silence, previous) ?? (await this.#persist([silence]))
    if (refusal !== undefined) return refusal
    this.#options.bus.emit({ type: 'silence set', silence, previous, ...by })
    return { ok: true, silence, isChanged: true }
  }

  async #create(
    silence: Silence,
    replaced: Silence | undefined,
    { now, by }: WriteContext,
  ): Promise<Written | SilenceRefusal> {
    const { limits, bus, retention } = this.#options
    const count = this.#rows.size + this.#pendingCreations
    const excess = checkCount(count, limits) ?? this.#checkRoom(silence, undefined)
    if (excess !== undefined) return excess
    const expired = replaced && expireSilence(replaced, now)
    this.#pendingCreations++
    const refusal = await this.#persist(expired === undefined ? [silence] : [expired, silence]).finally(
      () => this.#pendingCreations--,
    )
    if (refusal !== undefined) return refusal
    const linked = replaced && this.#successors?.link(replaced.id, silence.id, silence.endsAt.at + retention)
    if (expired !== undefined) bus.emit({ type: 'silence expired', silence: expired, ...by })
    bus.emit({ type: 'silence set', silence, previous: undefined, ...(expired && replaced && { replaced }), ...by })
    // If this fails, the silence is saved all the same, and the link is written later.
    if (linked) await linked
    return { ok: true, silence, isChanged: true }
  }

  #checkRoom(silence: Silence, previous: Silence | undefined): SilenceRefusal | undefined {
    const countOfAuthor = (): number =>
      this.#silences().reduce((count, { createdBy }) => count + Number(createdBy === silence.createdBy), 0)
    const reason = this.#options.meter?.refuses(silence, previous, countOfAuthor)
    return checkSize(silence, this.#options) ?? (reason === undefined ? undefined : invalid(reason))
  }

  /** Writes either all of the silences or none. Makes them visible after the write. */
  async #persist(silences: readonly Silence[]): Promise<SilenceRefusal | undefined> {
    const rows = silences.map((silence) =>
      withLatestExpiry(silenceRow(silence, this.#options.retention), this.#rows.get(silence.id)),
    )
    const refusal = await this.#tryWriting(() => this.#table.put(rows))
    if (refusal !== undefined) return refusal
    for (const row of rows) this.#show(row)
    this.#listener(rows.map(({ key }) => key))
    return undefined
  }

  async #tryWriting(write: () => Promise<void>): Promise<SilenceRefusal | undefined> {
    try {
      await write()
      return undefined
    } catch (error) {
      if (error instanceof StorageError)
        return { ok: false, code: error.code === 'stalled' ? 'stalled' : 'storage', message: error.message }
      throw error
    }
  }

  #show(row: SilenceRow): void {
    this.#put(row)
    this.#index.set(row.silence)
  }

  #put(row: SilenceRow): void {
    this.#options.meter?.count(row.silence, this.get(row.key))
    this.#rows.set(row.key, row)
  }

  *#silences(): Generator<Silence> {
    for (const { silence } of this.#rows.values()) yield silence
  }

  /**
   * The storage calls this when it is usable again after a failure. `found` are the silences on disk. Of two versions
   * of a silence, the one that was updated last wins. Returns the silences that have to be written to disk.
   */
  #reconcile(found: readonly SilenceRow[]): readonly SilenceRow[] {
    const toWrite = new Map(this.#rows)
    for (const row of found) {
      const known = this.#rows.get(row.key)
      if (known === undefined || known.updatedAt < row.updatedAt) this.#show(row)
      if (known === undefined || known.updatedAt <= row.updatedAt) toWrite.delete(row.key)
    }
    return [...toWrite.values()]
  }
}

/** Gives a new silence the link of the one that it replaces. See `scheduleOf` for the version digit of the id. */
function linkedTo(previous: Silence, silence: Silence): Silence {
  const id = `${silence.id.slice(0, 14)}8${silence.id.slice(15)}`
  return { ...silence, id, annotations: withScheduleOf(previous, silence.annotations) }
}

function toSetResult(result: Written | SilenceRefusal): SetResult {
  return result.ok ? { ok: true, id: result.silence.id } : result
}

/**
 * An Alertmanager drops the annotations of a silence if a client edits it without them, as amtool does. The link to its
 * schedule and its author stay.
 */
function linkedLike(previous: Silence | undefined, row: SilenceRow): SilenceRow {
  if (previous === undefined) return row
  const annotations = withScheduleOf(previous, row.silence.annotations)
  const linked = annotations === row.silence.annotations ? row.silence : { ...row.silence, annotations }
  const silence = withAuthor(linked, previous.annotations.get(silenceAnnotations.author))
  return silence === row.silence ? row : { ...row, silence }
}
