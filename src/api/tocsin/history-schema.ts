// The JSON of /api/tocsin/v1/history. Other folders import these types from schema.ts.

import type { HistoryKind } from '../../history/history-entry.ts'

/** The response of GET /api/tocsin/v1/history. */
export interface WireHistory {
  /** Newest first. */
  readonly entries: readonly WireHistoryEntry[]
  /**
   * The value of the parameter `cursor` for the next page. Absent when there are no older entries that match. A page may have fewer entries
   * than `limit` although older ones follow, because a search stops after a time limit.
   */
  readonly next?: string
}

/** Something that has happened. Which fields are present depends on the kind. */
export interface WireHistoryEntry {
  readonly id: number
  readonly at: string
  /** When the event last happened. An entry also stands for its repetitions. Absent if the event happened once. */
  readonly until?: string
  /** How often the event happened. Absent if it happened once. */
  readonly times?: number
  readonly kind: HistoryKind
  /** What has happened, in one sentence. */
  readonly text: string
  readonly groupKey?: string
  readonly receiver?: string
  /** The name and the index of the integration, such as `webhook[0]`. */
  readonly integration?: string
  /** The first alerts that the entry is about, with their labels. */
  readonly alerts: readonly { readonly fingerprint: string; readonly labels: Readonly<Record<string, string>> }[]
  /** The number of all alerts that the entry is about. */
  readonly alertCount: number
  /** Of an alert: when it started firing, and when it ended. Of a silence: when it starts and ends. */
  readonly startsAt?: string
  readonly endsAt?: string
  readonly annotations?: Readonly<Record<string, string>>
  /** Why alerts were suppressed, or why a notification was sent or has failed. */
  readonly reason?: string
  /**
   * What suppressed the alerts: ids of silences, fingerprints of alerts, or names of time intervals. For a notification that another member of the
   * cluster has sent: the name of that member, if it is known.
   */
  readonly by?: readonly string[]
  readonly error?: string
  readonly attempts?: number
  /** How long the successful attempt took, in milliseconds. */
  readonly took?: number
  /** The member of the cluster whose turn it was to notify first. Absent if it was this instance's turn. */
  readonly insteadOf?: string
  /** The fallback that has begun or ceased to stand in. */
  readonly fallback?: string
  /** Of a notification to a fallback: the receiver for which it was meant. */
  readonly fallbackFor?: string
  /** The id of a silence. */
  readonly silence?: string
  readonly matchers?: readonly string[]
  readonly createdBy?: string
  readonly comment?: string
  /** The id of the schedule that the entry is about, or that has created the silence. */
  readonly schedule?: string
  /** For how long no alert had matched a silence that expired for this reason, as in `30m`. */
  readonly idleFor?: string
  /** The authenticated user who has created, changed or expired the silence. */
  readonly author?: string
  /** Why an admin has overridden the silence policy. */
  readonly overrideReason?: string
  /** The path of the configuration file. */
  readonly file?: string
  /** The value that the metric alertmanager_config_hash had with this configuration. */
  readonly hash?: number
  /** Present if GET /api/tocsin/v1/history/payload returns what was sent. */
  readonly hasPayload?: true
}

/**
 * The response of GET /api/tocsin/v1/history/summary: what has happened in a time range, by default the last day. On a server with more than 5,000
 * alerts, it may be a minute old.
 */
export interface WireHistorySummary {
  /** When the summary begins. It is later than requested if there are too many entries. */
  readonly from: string
  /** The start of the first hour in the lists `hours`. Hours begin when they do in UTC. */
  readonly firstHour: string
  /** The number of notifications about alerts with each name, in each hour. */
  readonly notifications: readonly { readonly alertname: string; readonly hours: readonly number[] }[]
  /** The number of alerts that began to fire in each hour, by the value of their label `severity`. */
  readonly firing: readonly { readonly severity: string; readonly hours: readonly number[] }[]
  /** Durations are in milliseconds, and are those of successful attempts. */
  readonly integrations: readonly {
    readonly receiver: string
    readonly integration: string
    readonly sent: number
    readonly failedAttempts: number
    readonly medianTime?: number
    readonly longestTime?: number
  }[]
  /** The alerts that began to fire at least three times within an hour, and how often. */
  readonly flapping: readonly { readonly fingerprint: string; readonly alertname: string; readonly perHour: number }[]
}

/** The response of GET /api/tocsin/v1/history/payload. */
export interface WirePayload {
  /** The body of the request, or the mail, without secrets. A text that is longer than 16,384 characters is cut, and ends with `…`. */
  readonly payload: string
}
