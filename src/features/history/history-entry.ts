// The entries of the history: what has happened to alerts, groups, notifications, silences and the configuration.

import type { Readable } from 'node:stream'
import type { MatcherInput } from '../../alerting/silences/silence-rules.ts'
import type { Fingerprint } from '../../model/labels/fingerprint.ts'
import { type Duration, day, type Instant } from '../../model/time/instant.ts'
import type {
  WireHistoryDetails,
  WireHistoryEntry,
  WireHistorySummary,
  WirePastAlerts,
  WirePastLabels,
} from './schema.ts'
import type { WireTimeline } from './timeline/schema.ts'

/** The reason of a `notification unnecessary` if another instance of the cluster has sent the notification. */
export const sentByOther = 'sent by another member'

/**
 * The reasons of a `notification unnecessary` if its alerts have ended, and none of them was sent. With the first two,
 * they were too short: for the first flush of a group, or for a later one.
 */
export const endedUnsent = {
  first: 'ended within group_wait',
  later: 'ended before it was sent',
  suppressed: 'ended after a suppression',
  failed: 'ended after failed attempts',
} as const

/** Only in entries that 0.17.0 has stored: the alerts had resolved before, and were only resent. */
export const endedEarlier = 'ended earlier'

/** The reason of an `alerts suppressed` if its receiver has no integrations. */
export const noIntegrations = 'no integrations'

export type HistoryKind = WireHistoryEntry['kind']

/** The kinds that say when the history is complete. They have an index of their own: see migrations.ts. */
export const coverageKinds: readonly HistoryKind[] = ['server started', 'server stopped', 'history incomplete']

/** The details of an entry as they are written. */
export interface RecordedDetails extends WireHistoryDetails {
  /**
   * Of a flush or a notification: those of its alerts that had ended. Absent in entries from before version 7 of the
   * file.
   */
  readonly ended?: readonly Fingerprint[]
  /** Of a notification whose reason does not say it: those of its alerts that were new to the integration. */
  readonly added?: readonly Fingerprint[]
  /** Of a notification to a step: the ids of the steps that followed it in its route. */
  readonly laterSteps?: readonly string[]
}

/**
 * An alert that an entry is about. Only entries about receiving it have the labels. Other entries refer to them by the
 * fingerprint.
 */
export interface HistoryAlert {
  readonly fingerprint: Fingerprint
  readonly labels?: TextPairs
}

/** Labels or annotations: the names, and the values in the same order. */
export interface TextPairs {
  readonly names: readonly string[]
  readonly values: readonly string[]
}

/** An entry before it is written. */
export interface HistoryEntry {
  /** Greater than the ids of all earlier entries. */
  readonly id: number
  readonly at: Instant
  readonly kind: HistoryKind
  readonly groupKey?: string
  readonly receiver?: string
  /** The name and the index of the integration, as in `webhook[0]`. */
  readonly integration?: string
  readonly alerts?: readonly HistoryAlert[]
  readonly details?: RecordedDetails
  /** The annotations of the alert. They are stored as `details.annotations`. */
  readonly annotations?: TextPairs
  /** The text of the loaded configuration, without its secrets. Undefined if an earlier entry has the same text. */
  readonly configText?: string
  /** What was sent to the integration, without secrets. */
  readonly payload?: string
}

/** What an entry says about its event. The queue adds the other fields. */
export type EntryFields = Omit<HistoryEntry, 'id' | 'at' | 'kind' | 'payload'>

/**
 * The longest time that one entry covers. If something repeats for longer, a new entry begins. A search for a time
 * range therefore only has to look this far before the start of the range.
 */
export const maxEntrySpan: Duration = day

/**
 * Extends the entry with this id up to the time `until`, because the same thing has happened again. A group whose
 * alerts do not change therefore needs no new entry for each flush.
 */
export interface HistoryRepetition {
  readonly id: number
  readonly until: Instant
  /** How often the same thing has happened so far, including the first time. */
  readonly times: number
}

/** What the recorder writes in one transaction: new entries, and repetitions of existing ones. */
export interface HistoryBatch {
  readonly entries: readonly HistoryEntry[]
  readonly repetitions: readonly HistoryRepetition[]
}

/** A batch whose entries are bytes, which the log stores without reading them. `decodeBatch` reads them. */
export interface EncodedBatch extends Pick<HistoryBatch, 'repetitions'> {
  /** The id of the first entry. The others have the following ids. */
  readonly firstId: number
  readonly entryCount: number
  /** Valid only during the write. */
  readonly bytes: Uint8Array
}

/** The file of the history, and how much it may contain. */
export interface HistoryFile {
  /** The path, or `:memory:`. */
  readonly path: string
  /** How long entries are kept. */
  readonly retention: Duration
  /** The maximum size of the data, in bytes. When it is exceeded, the oldest entries are deleted. */
  readonly maxSize: number
}

/** The last entry of the history, and the size of its data. */
export interface HistoryStatus {
  /** The id of the last entry; 0 when there is none. */
  readonly lastId: number
  /** In bytes. */
  readonly size: number
}

/** Selects the entries of one receiver. */
export interface ReceiverSelection {
  readonly receiver?: string
  /** Also selects what a rota of that name has sent to its members. That is slower, because it reads the group keys. */
  readonly mayBeRota?: boolean
}

/** Selects entries. All conditions have to be met. */
export interface HistoryQuery extends ReceiverSelection {
  /** Matchers for the labels of an alert: at least one alert of the entry matches all of them. They also select
   * the silences and schedules that name such labels. */
  readonly matchers?: readonly MatcherInput[]
  readonly fingerprint?: Fingerprint
  /** Words to search for. Each has to start a word of the entry, or to be in the labels of its alerts. */
  readonly text?: string
  readonly kinds?: readonly HistoryKind[]
  /** Besides `kinds`, also selects the entries with a reason of `endedUnsent`. */
  readonly hasUnsent?: boolean
  readonly groupKey?: string
  readonly integration?: string
  readonly from?: Instant
  readonly to?: Instant
  /** Selects only entries that are older than the one at this position, for the next page. */
  readonly before?: HistoryPosition
  /** Selects only entries that were written after the one with this id. */
  readonly afterId?: number
  /**
   * Whether entries have all their alerts instead of the first ones. A page with thousands of alerts then ends before
   * `limit`.
   */
  readonly hasAllAlerts?: boolean
  /** The maximum number of entries. */
  readonly limit: number
}

/** The position of an entry. Entries are ordered by time, and those of the same time by id. */
export interface HistoryPosition {
  readonly at: Instant
  readonly id: number
}

/** An entry as it is stored. */
export interface StoredEntry extends Omit<HistoryEntry, 'alerts' | 'annotations' | 'configText' | 'payload'> {
  /** The time of the last repetition. Equal to `at` if there was none. */
  readonly until: Instant
  readonly times: number
  /** The first alerts of the entry, with their labels. */
  readonly alerts: readonly { readonly fingerprint: Fingerprint; readonly labels: Readonly<Record<string, string>> }[]
  /** The number of all alerts of the entry. */
  readonly alertCount: number
  /** In a search by fingerprint: whether that alert is in `RecordedDetails.ended`, which no result contains. */
  readonly isEnd?: boolean
  /** Whether `payloadOf` returns what was sent. */
  readonly hasPayload: boolean
}

export interface HistoryPage {
  /** Newest first. */
  readonly entries: readonly StoredEntry[]
  /**
   * Where the next page starts. Undefined when there are no older entries that match. If the search took too long,
   * there may be fewer entries than `limit`, although more follow.
   */
  readonly next?: HistoryPosition
  /** Why the search was refused. Undefined if it was not. The page of a refused search has no entries. */
  readonly refusal?: string
}

/** Selects entries for `HistoryStore.scan`. */
export interface HistoryScan {
  readonly kinds: readonly HistoryKind[]
  readonly after: HistoryPosition
  readonly to: Instant
}

/** Each list has one item for each entry, oldest first. */
export interface ScannedColumns {
  readonly at: readonly Instant[]
  /** Positions in the `kinds` of the query. */
  readonly kind: readonly number[]
  /** `HistoryStore.lookUp` has the texts for these numbers, and for those of `group`. */
  readonly alerts: readonly (number | readonly number[])[]
  readonly group: readonly (number | null)[]
  readonly receiver: readonly (string | null)[]
  readonly integration: readonly (string | null)[]
  /** Of a notification: these fields of its `RecordedDetails`. */
  readonly notification: readonly (
    | readonly [
        ended: readonly Fingerprint[] | null,
        added: readonly Fingerprint[] | null,
        reason: string | null,
        laterSteps: readonly string[] | null,
      ]
    | null
  )[]
  /**
   * As JSON. Only of entries without alerts and without a group, of acknowledgements, and of alerts whose receiver has
   * no integrations.
   */
  readonly details: readonly (string | null)[]
}

export interface ScannedIds {
  readonly column: 'alerts' | 'group'
  readonly ids: readonly number[]
}

export interface ScannedPage {
  /** ScannedColumns as JSON. */
  readonly columns: string
  /** Undefined on the last page. */
  readonly next: HistoryPosition | undefined
}

/** An alert is flapping if it began to fire this often within an hour. */
export const minFlaps = 3

/** The receiver narrows only the notifications that are counted. */
export interface HistorySummaryQuery extends ReceiverSelection {
  readonly from: Instant
  readonly to: Instant
  /** Counts only what concerns alerts that match all of these. */
  readonly matchers?: HistoryQuery['matchers']
}

export interface TimelineQuery extends HistorySummaryQuery {
  /** For each crash or kill: the time of the last entry before it, and that of the next start. */
  readonly kills?: readonly Readonly<Record<'from' | 'to', Instant>>[]
}

/** What has happened in a time range. */
export interface HistorySummary extends Omit<WireHistorySummary, 'from' | 'firstHour'> {
  readonly from: Instant
  readonly firstHour: Instant
}

export type IntegrationSummary = HistorySummary['integrations'][number]

/** A configuration that was in force. */
export interface StoredConfig {
  /** When it was loaded. */
  readonly at: Instant
  readonly file: string
  readonly hash: number
  /** The text of the file, without its secrets. All lines have their numbers. */
  readonly text: string
}

/** A consistent copy of the database. It takes disk space until `stream` has ended or is destroyed. */
export interface HistoryCopy {
  /** In bytes. */
  readonly size: number
  /** It is destroyed if its reader stalls, if the disk gets nearly full, and at a shutdown. */
  readonly stream: Readable
}

/** Writes and searches the history. Implemented by HistoryDatabase, and by HistoryThread in a worker thread. */
export interface HistoryStore extends AsyncDisposable {
  /** The path of the file. */
  readonly path: string
  status(): Promise<HistoryStatus>
  /** Rejects when the batch could not be written. None of it is stored in that case. */
  write(batch: EncodedBatch): Promise<HistoryStatus>
  search(query: HistoryQuery): Promise<HistoryPage>
  /** Reads many entries quickly, without most of their details. */
  scan(query: HistoryScan): Promise<ScannedPage>
  /**
   * Returns the labels of scanned alerts as JSON, or the keys of scanned groups, in the same order. An alert that was
   * never seen to arrive has ''.
   */
  lookUp(query: ScannedIds): Promise<readonly string[]>
  summarize(query: HistorySummaryQuery): Promise<HistorySummary>
  /** Folds the entries of a period into a few lines. */
  timeline(query: TimelineQuery): Promise<WireTimeline>
  /** Finds the alerts that matchers would have matched. */
  pastAlerts(matchers: NonNullable<HistoryQuery['matchers']>): Promise<WirePastAlerts>
  /** Counts the labels of the newest alerts, and of older ones with words that start like one of the texts. */
  pastLabels(near: readonly string[]): Promise<WirePastLabels>
  /** Returns the configuration that was in force at a time. Undefined if the history does not go back so far. */
  configAt(time: Instant): Promise<StoredConfig | undefined>
  /** Returns what was sent to an integration. Undefined if the entry does not exist, or has no payload. */
  payloadOf(id: number): Promise<string | undefined>
  /**
   * Returns a copy with everything that was written before the call, once earlier copies are released. Absent if the
   * history has no file.
   * @param signal cancels the copy, or destroys its stream
   */
  copy?(signal: AbortSignal): Promise<HistoryCopy>
}
