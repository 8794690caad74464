// Reads the entries that a report counts page by page, and gives them the labels of their alerts.

import { LabelSet } from '../../../model/labels/label-set.ts'
import { LabelSetParser } from '../../../model/labels/label-set-parser.ts'
import type { Instant } from '../../../model/time/instant.ts'
import type { HistoryKind, HistoryScan, ScannedColumns, ScannedIds, ScannedPage } from '../../history/history-entry.ts'
import type { ReportSource } from '../report-source.ts'

const maxCached = 50_000

/** The main thread of the server copies the texts, so more would delay it. */
const idsPerCall = 2000

/** A text that an entry does not have is ''. */
export interface ScannedEntry {
  readonly at: Instant
  readonly kind: HistoryKind | undefined
  readonly alerts: readonly LabelSet[]
  readonly groupKey: string
  readonly receiver: string
  readonly integration: string
  /** Of a notification: the fingerprints of its resolved alerts. Undefined if the entry does not say. */
  readonly ended: ReadonlySet<string> | undefined
  /** Of a notification: its new alerts, or true if all firing ones are. Undefined if the entry does not say. */
  readonly added: ReadonlySet<string> | true | undefined
  /** See `RecordedDetails.laterSteps`. */
  readonly laterSteps: readonly string[] | undefined
  /** See `ScannedColumns.details`. */
  readonly details: string
}

const none: ReadonlySet<string> = new Set()

/** With these reasons, an entry does not list the new alerts. */
const addedByReason: ReadonlyMap<unknown, ScannedEntry['added']> = new Map<string, ScannedEntry['added']>([
  ['first notification', true],
  ['repeat interval elapsed', none],
  ['some alerts resolved', none],
])

function setOf(fingerprints: readonly string[]): ReadonlySet<string> {
  return fingerprints.length === 0 ? none : new Set(fingerprints)
}

/** Returns a function whose label sets share equal names and values. In a flood, that is most of them. */
export function labelParser(): (labels: Readonly<Record<string, string>>) => LabelSet {
  const parser = new LabelSetParser()
  return (labels) => parser.intern(parser.parse(labels, 'keep') ?? LabelSet.empty)
}

/** Calls `onEntry` for each entry, oldest first. */
export async function scanEntries(
  history: ReportSource['history'],
  query: HistoryScan,
  onEntry: (entry: ScannedEntry) => void,
): Promise<void> {
  const labels = new Map<number, LabelSet>()
  const groupKeys = new Map<number, string>()
  const labelsOf = (id: number): LabelSet => labels.get(id) ?? LabelSet.empty

  const parseLabels = labelParser()

  async function fill<T>(
    cache: Map<number, T>,
    { column, ids }: ScannedIds,
    decode: (text: string) => T,
  ): Promise<void> {
    if (cache.size > maxCached) cache.clear()
    for (const left = [...new Set(ids.filter((id) => !cache.has(id)))]; left.length > 0;) {
      const some = left.splice(0, idsPerCall)
      const texts = await history.lookUp({ column, ids: some })
      for (const [index, id] of some.entries()) cache.set(id, decode(texts[index] ?? ''))
    }
  }

  for await (const page of scanPages(history, query)) {
    const { at, kind, alerts, group, receiver, integration, notification, details } = page
    await fill(labels, { column: 'alerts', ids: alerts.flat() }, (text) => parseLabels(JSON.parse(text || '{}')))
    await fill(groupKeys, { column: 'group', ids: group.filter((id) => id !== null) }, String)
    for (const [index, own] of alerts.entries()) {
      const [ended, added, reason, laterSteps] = notification[index] ?? []
      onEntry({
        at: at[index] ?? 0,
        kind: query.kinds[kind[index] ?? 0],
        alerts: typeof own === 'number' ? [labelsOf(own)] : own.map(labelsOf),
        groupKey: groupKeys.get(group[index] ?? 0) ?? '',
        receiver: receiver[index] ?? '',
        integration: integration[index] ?? '',
        ended: ended ? setOf(ended) : undefined,
        added: added ? setOf(added) : addedByReason.get(reason),
        laterSteps: laterSteps ?? undefined,
        details: details[index] ?? '',
      })
    }
  }
}

/** Yields the pages of a scan. The history's thread reads the next page while the caller works on one. */
export async function* scanPages(history: ReportSource['history'], query: HistoryScan): AsyncGenerator<ScannedColumns> {
  for (let coming: Promise<ScannedPage> | undefined = history.scan(query); coming !== undefined;) {
    const { columns, next }: ScannedPage = await coming
    coming = next && history.scan({ ...query, after: next })
    // The caller may stop, or fail, before it asks for that page.
    coming?.catch(() => undefined)
    yield JSON.parse(columns)
  }
}
