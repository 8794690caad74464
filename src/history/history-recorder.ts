// Writes the history. Listens to the event bus, collects entries in memory, and writes them about once a second. Alerts and notifications
// never wait for the history. If entries cannot be written fast enough, some are dropped.

import type { Clock, Timer } from '../event-loop/clock.ts'
import type { EventOf, IntegrationRef } from '../events/event.ts'
import type { EventBus } from '../events/event-bus.ts'
import { type Alert, isResolvedAt } from '../model/alert.ts'
import type { Fingerprint } from '../model/labels/fingerprint.ts'
import type { Notification } from '../model/notification.ts'
import type { Silence } from '../model/silence.ts'
import { type Duration, type Instant, second } from '../model/time/instant.ts'
import {
  type HistoryAlert,
  type HistoryEntry,
  type HistoryKind,
  type HistoryStore,
  maxEntrySpan,
  sentByOther,
} from './history-entry.ts'

/** How long an entry waits at most before it is written. */
const writeDelay: Duration = second

/** The time after which a failed write is retried. */
const retryDelay: Duration = 10 * second

/** How many entries are written at once. */
const maxBatch = 5000

/** How many entries can wait. Further entries are dropped. */
const maxPending = 50_000

/** How many characters the payloads that wait can have together. Further entries have no payload. */
const maxPendingPayloads = 32 * 1024 * 1024

/** The maximum length of the error report about a configuration, in characters. A configuration may have hundreds of errors. */
const maxConfigError = 4000

export interface HistoryRecorderOptions {
  readonly clock: Clock
  readonly bus: EventBus
  readonly store: HistoryStore
  /** Returns the text of the configuration in force, without its secrets. */
  readonly configText: () => string
  /** Whether to record what is sent to the integrations. */
  readonly hasPayloads: boolean
}

/** An entry that is extended if the same thing happens again. */
interface Draft {
  readonly entry: Omit<HistoryEntry, 'id'>
  /** Undefined until the entry is written for the first time. */
  id?: number
  until: Instant
  times: number
}

type EntryFields = Omit<HistoryEntry, 'id' | 'at' | 'kind'>

/**
 * An entry about a group. It is a repetition of the last entry with the same subject if both have the same content, and their positions are
 * consecutive.
 */
interface RepeatableEntry {
  readonly kind: HistoryKind
  readonly groupKey: string
  readonly subject: string
  readonly content: string
  /** The number of the flush or of the attempt. */
  readonly position: number
  /** Returns the other fields of the entry. Only called if the entry is not a repetition. */
  readonly fields: () => EntryFields
}

interface LastDraft {
  readonly draft: Draft
  readonly content: string
  position: number
}

export class HistoryRecorder implements AsyncDisposable {
  readonly #options: HistoryRecorderOptions
  readonly #unsubscribe: readonly (() => void)[]
  #pending: Draft[] = []
  /** The entries that were extended since the last write, because the same thing happened again. */
  #repeated = new Set<Draft>()
  /** The last entries about each group, by group key and then by the subject of the entry. */
  readonly #lastOfGroups = new Map<string, Map<string, LastDraft>>()
  /** The alerts whose expiry is recorded. An alert can leave several groups, and the store. */
  readonly #expired = new WeakSet<Alert>()
  readonly #recorded = new Map<HistoryKind, number>()
  /** The length of all payloads that wait to be written, in characters. */
  #pendingPayloads = 0
  #dropped = 0
  #size = 0
  #lastId: number | undefined
  #timer: Timer | undefined
  #writing: Promise<void> | undefined
  #hasFailed = false
  #lastConfigHash: number | undefined

  constructor(options: HistoryRecorderOptions) {
    this.#options = options
    const { bus } = options
    this.#unsubscribe = [
      bus.on('alert changed', ({ alert, previous }) => this.#alertChanged(alert, previous)),
      bus.on('alert removed', ({ alert }) => this.#recordExpiry(alert)),
      bus.on('resolved alerts removed', ({ alerts }) => {
        for (const alert of alerts) this.#recordExpiry(alert)
      }),
      bus.on('group opened', ({ groupKey, receiver }) => this.#record('group opened', { groupKey, receiver })),
      bus.on('group closed', ({ groupKey }) => {
        this.#lastOfGroups.delete(groupKey)
        this.#record('group closed', { groupKey })
      }),
      bus.on('notification stopped', (event) => this.#notificationStopped(event)),
      bus.on('notification attempted', (event) => this.#attempted(event)),
      bus.on('notification sent', ({ integration, notification, reason, alerts, attempts, took, insteadOf, payload }) =>
        this.#record('notification sent', {
          groupKey: notification.groupKey,
          ...fieldsOf(integration),
          alerts: referencesTo(alerts),
          details: { reason, attempts, took, ...(insteadOf !== undefined && { insteadOf }) },
          ...this.#payloadFields(payload),
        }),
      ),
      bus.on('notification failed', ({ integration, groupKey, alerts, reason, lastError, attempts, payload }) =>
        this.#record('notification failed', {
          groupKey,
          alerts: referencesTo(alerts),
          ...fieldsOf(integration),
          details: { reason, error: lastError, attempts },
          ...this.#payloadFields(payload),
        }),
      ),
      bus.on('silence set', ({ silence, previous }) =>
        this.#record(previous === undefined ? 'silence created' : 'silence changed', { details: describe(silence) }),
      ),
      bus.on('silence expired', ({ silence }) => this.#record('silence expired', { details: describe(silence) })),
      bus.on('config loaded', ({ file, hash }) => this.#configLoaded(file, hash)),
      bus.on('config refused', ({ file, error }) =>
        this.#record('config refused', { details: { file, error: error.slice(0, maxConfigError) } }),
      ),
    ]
  }

  /** The number of entries of each kind since the start, including dropped ones. */
  get recorded(): ReadonlyMap<HistoryKind, number> {
    return this.#recorded
  }

  /** The number of entries that were dropped since the start. */
  get dropped(): number {
    return this.#dropped
  }

  /** The size of the data on disk after the last write, in bytes. */
  get size(): number {
    return this.#size
  }

  /** Writes all entries that are not on disk yet. Resolves even if the write fails. */
  async flush(): Promise<void> {
    await this.#writing
    this.#hasFailed = false
    while (!this.#hasFailed && this.#pending.length + this.#repeated.size > 0) await this.#write()
  }

  /** Stops listening, and writes the remaining entries. */
  async [Symbol.asyncDispose](): Promise<void> {
    for (const unsubscribe of this.#unsubscribe) unsubscribe()
    this.#timer?.cancel()
    await this.flush()
    this.#timer?.cancel()
  }

  /** Returns no payload if those that are waiting already need too much memory. */
  #payloadFields(payload: (() => string) | undefined): Pick<HistoryEntry, 'payload'> {
    if (payload === undefined || !this.#options.hasPayloads || this.#pendingPayloads > maxPendingPayloads) return {}
    const text = payload()
    this.#pendingPayloads += text.length
    return { payload: text }
  }

  #configLoaded(file: string, hash: number): void {
    const isNew = hash !== this.#lastConfigHash
    const configText = isNew ? { configText: this.#options.configText() } : {}
    const draft = this.#record('config loaded', { details: { file, hash }, ...configText })
    if (draft !== undefined) this.#lastConfigHash = hash
  }

  /** Records an alert that has started firing, or that has resolved. Resent alerts and changed annotations are not recorded. */
  #alertChanged(alert: Alert, previous: Alert | undefined): void {
    const { clock } = this.#options
    const now = clock.now()
    const isResolved = isResolvedAt(alert, now)
    if (previous !== undefined && isResolvedAt(previous, now)) this.#recordExpiry(previous)
    if (previous !== undefined && isResolvedAt(previous, now) === isResolved) return
    const { labels, annotations, startsAt, endsAt } = alert
    this.#record(isResolved ? 'alert resolved' : 'alert firing', {
      alerts: [{ fingerprint: labels.fingerprint, labels: { names: labels.names, values: labels.values } }],
      details: {
        startsAt: startsAt.text,
        ...(isResolved ? { endsAt: endsAt.text } : { annotations: annotations.toJSON() }),
      },
    })
  }

  /** Records an alert that has ended although no client has resolved it. No event marks that moment, so the entry is added later. */
  #recordExpiry(alert: Alert): void {
    const { labels, startsAt, endsAt, updatedAt } = alert
    if (endsAt.at <= updatedAt.at || this.#expired.has(alert)) return
    this.#expired.add(alert)
    this.#record('alert expired', {
      at: endsAt.at,
      alerts: [{ fingerprint: labels.fingerprint }],
      details: { startsAt: startsAt.text, endsAt: endsAt.text },
    })
  }

  #notificationStopped({
    reason,
    notification,
    alerts,
    integration,
    isSentByOther,
    sender,
  }: EventOf<'notification stopped'>): void {
    if (reason === 'duplicate') {
      const fingerprints = alerts.map(({ fingerprint }) => fingerprint)
      const by = sender === undefined ? [] : [sender]
      const details = isSentByOther === true ? { details: { reason: sentByOther, by } } : {}
      this.#recordFlush(notification, { kind: 'notification unnecessary', integration, fingerprints, ...details })
      return
    }
    for (const [text, stopped] of Map.groupBy(alerts, ({ by }) => by.join('\n'))) {
      const fingerprints = stopped.map(({ fingerprint }) => fingerprint)
      const by = text === '' ? [] : text.split('\n')
      this.#recordFlush(notification, { kind: 'alerts suppressed', fingerprints, details: { reason, by } })
    }
  }

  /** Records the outcome of a flush. Extends the entry of the previous flush if the outcome is the same. */
  #recordFlush(
    { groupKey, receiver, flush }: Notification,
    {
      kind,
      integration,
      fingerprints,
      details,
    }: {
      readonly kind: HistoryKind
      readonly integration?: IntegrationRef | undefined
      readonly fingerprints: readonly Fingerprint[]
      readonly details?: { readonly reason: string; readonly by: readonly string[] }
    },
  ): void {
    const fields = integration === undefined ? { receiver } : fieldsOf(integration)
    this.#recordRepeatable({
      subject: [kind, fields.receiver, integrationText(integration), details?.reason, ...(details?.by ?? [])].join(
        '\n',
      ),
      content: fingerprints.join(),
      position: flush,
      kind,
      groupKey,
      fields: () => ({
        ...fields,
        alerts: fingerprints.map((fingerprint) => ({ fingerprint })),
        ...(details && { details }),
      }),
    })
  }

  /** Records a failed attempt that is retried. Other entries record that a notification was sent, or has finally failed. */
  #attempted({ integration, groupKey, alerts, attempt, error, retry }: EventOf<'notification attempted'>): void {
    if (error === undefined || retry !== true) return
    this.#recordRepeatable({
      subject: ['attempt failed', integration.receiver, integrationText(integration)].join('\n'),
      content: error,
      position: attempt,
      kind: 'attempt failed',
      groupKey,
      fields: () => ({
        ...fieldsOf(integration),
        alerts: referencesTo(alerts),
        details: { error },
      }),
    })
  }

  /** Adds an entry about a group. If it is a repetition of an earlier entry, extends that entry instead. */
  #recordRepeatable({ kind, groupKey, subject, content, position, fields }: RepeatableEntry): void {
    const ofGroup = this.#lastOfGroups.get(groupKey) ?? new Map<string, LastDraft>()
    this.#lastOfGroups.set(groupKey, ofGroup)
    const last = ofGroup.get(subject)
    const now = this.#options.clock.now()
    const isRepetition = last?.content === content && last.position === position - 1
    if (isRepetition && now - last.draft.entry.at < maxEntrySpan) {
      last.position = position
      last.draft.until = now
      last.draft.times++
      this.#repeated.add(last.draft)
      this.#schedule(writeDelay)
      return
    }
    const draft = this.#record(kind, { groupKey, ...fields() })
    if (draft !== undefined) ofGroup.set(subject, { draft, content, position })
  }

  /** Adds an entry. If too many entries are waiting, drops the new one and returns undefined. */
  #record(kind: HistoryKind, fields: EntryFields & { readonly at?: Instant }): Draft | undefined {
    this.#recorded.set(kind, (this.#recorded.get(kind) ?? 0) + 1)
    if (this.#pending.length >= maxPending) {
      this.#dropped++
      return undefined
    }
    const at = fields.at ?? this.#options.clock.now()
    const draft: Draft = { entry: { ...fields, at, kind }, until: at, times: 1 }
    this.#pending.push(draft)
    this.#schedule(writeDelay)
    return draft
  }

  #schedule(delay: Duration): void {
    if (this.#writing !== undefined) return
    const { clock } = this.#options
    this.#timer ??= clock.at(clock.now() + delay, () => {
      this.#timer = undefined
      void this.#write()
    })
  }

  #write(): Promise<void> {
    this.#writing ??= this.#writeBatch().finally(() => {
      this.#writing = undefined
      if (this.#hasFailed) this.#schedule(retryDelay)
      else if (this.#pending.length >= maxBatch) void this.#write()
      else if (this.#pending.length + this.#repeated.size > 0) this.#schedule(writeDelay)
    })
    return this.#writing
  }

  async #writeBatch(): Promise<void> {
    const { bus, store } = this.#options
    const written = this.#pending.slice(0, maxBatch)
    const repeated = this.#repeated
    this.#repeated = new Set()
    try {
      this.#lastId ??= (await store.status()).lastId
      for (const draft of written) draft.id ??= ++this.#lastId
      const entries = written.map(({ entry, id }) => ({ ...entry, id: id as number }))
      const repetitions = [...repeated].flatMap(({ id, until, times }) =>
        id === undefined ? [] : [{ id, until, times }],
      )
      const { size } = await store.write({ entries, repetitions })
      this.#size = size
      this.#pending = this.#pending.slice(written.length)
      this.#pendingPayloads = this.#pending.reduce((sum, { entry }) => sum + (entry.payload?.length ?? 0), 0)
      // The entry of such a draft is not written yet, so its repetitions have to wait for the next write.
      for (const draft of repeated) if (draft.id === undefined) this.#repeated.add(draft)
      if (this.#hasFailed) bus.emit({ type: 'storage recovered', file: store.path })
      this.#hasFailed = false
    } catch (error) {
      for (const draft of repeated) this.#repeated.add(draft)
      this.#hasFailed = true
      const message = error instanceof Error ? error.message : String(error)
      bus.emit({ type: 'storage failed', file: store.path, tables: ['history'], error: message })
    }
  }
}

/** Identifies alerts in an entry. Their labels are in earlier entries. */
function referencesTo(alerts: readonly Alert[]): readonly HistoryAlert[] {
  return alerts.map(({ labels }) => ({ fingerprint: labels.fingerprint }))
}

function fieldsOf(integration: IntegrationRef): { readonly receiver: string; readonly integration: string } {
  return { receiver: integration.receiver, integration: integrationText(integration) }
}

function integrationText(integration: IntegrationRef | undefined): string {
  return integration === undefined ? '' : `${integration.name}[${integration.index}]`
}

function describe({
  id,
  matchers,
  startsAt,
  endsAt,
  createdBy,
  comment,
}: Silence): NonNullable<HistoryEntry['details']> {
  return {
    silence: id,
    matchers: matchers.map(String),
    startsAt: startsAt.text,
    endsAt: endsAt.text,
    createdBy,
    comment,
  }
}
