// Reads the recording of some alert names only, so that a replay takes time and memory for them, and not for the whole
// history.

import { quoteMeta } from '../../../formats/go/text/quote-meta.ts'
import type { CurrentItem } from '../../simulation/api/simulation-workers.ts'
import { type HistorySource, searchAll } from '../../simulation/replay/history-source.ts'
import { readEntries } from '../../simulation/replay/read-entries.ts'
import { type Recording, recordingOf } from '../../simulation/replay/recording.ts'
import { warmUp } from '../../simulation/replay/simulate-history.ts'
import type { Period, ReportSource } from '../report-source.ts'

/** Returns what happened to the alerts with these names, and to all silences. */
export async function readRecording(
  { history, historyStart, current, config }: ReportSource,
  { from, to, names, onEntry }: Period & { readonly names: ReadonlySet<string>; readonly onEntry: () => void },
): Promise<Recording> {
  const isNamed = ({ labels }: CurrentItem['alerts'][number]): boolean => names.has(labels.alertname ?? '')
  const value = Array.from(names, quoteMeta).join('|')
  const [first = ''] = names
  // The history has an index only for equality.
  const matchers = [
    {
      name: 'alertname',
      ...(names.size === 1 ? ({ type: '=', value: first } as const) : ({ type: '=~', value } as const)),
    },
  ]
  const searchNamed: typeof history.search = async (query) => {
    const page = await history.search({ ...query, matchers })
    if (page.refusal !== undefined) throw new Error(page.refusal)
    return page
  }
  const source: HistorySource = {
    start: historyStart,
    async *entries(selection) {
      const { general = [], ofAlerts = [] } = Object.groupBy(selection.kinds, (kind) =>
        /^(?:silence|config) /.test(kind) ? 'general' : 'ofAlerts',
      )
      for await (const entry of searchAll(searchNamed, { ...selection, kinds: ofAlerts }))
        yield { ...entry, alerts: entry.alerts.filter(isNamed) }
      yield* searchAll(history.search, { ...selection, kinds: general })
    },
    async *current() {
      for await (const item of current) if (item.alerts.every(isNamed)) yield item
    },
  }
  const entries = await readEntries(source, { from: from - warmUp, to, onEntry })
  return recordingOf(entries, { route: config.route, until: entries.start + warmUp })
}
