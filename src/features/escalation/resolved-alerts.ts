// Finds the alerts of a link to acknowledge that have resolved. The alert store forgets them within minutes, so the
// history is asked, too.

import { isoTime } from '../../api/tocsin/iso-time.ts'
import { type Alert, isResolvedAt } from '../../model/alert.ts'
import { pathOfKey } from '../../model/delivery-path.ts'
import type { Fingerprint } from '../../model/labels/fingerprint.ts'
import type { Instant } from '../../model/time/instant.ts'
import { runWithinBudget } from '../../platform/event-loop/chunked.ts'
import type { HistoryReader } from '../history/searchable-history.ts'
import { type LinkSources, readLog } from './linked-alerts.ts'
import { maxListed, type WireResolvedAlert } from './schema.ts'

/** How many messages of a group are read from the history. */
const maxMessages = 20

/**
 * Returns the alerts with the latest end first.
 * @param history undefined if it is switched off
 */
export async function findResolvedAlerts(
  link: string,
  sources: LinkSources,
  history: HistoryReader | undefined,
): Promise<readonly WireResolvedAlert[]> {
  const budget = sources.scheduler.startJob()
  const logged = [
    await runWithinBudget(readLog(link, 'resolved', sources), budget),
    await runWithinBudget(readLog(link, 'firing', sources), budget),
  ]
  const candidates = new Set(logged.flatMap(({ paged }) => [...paged].map(({ labels }) => labels.fingerprint)))
  const groupKeys = new Set(logged.flatMap(({ messages }) => messages.map(({ groupKey }) => pathOfKey(groupKey).group)))
  for (const groupKey of groupKeys) {
    for (const fingerprint of history ? await notifiedAlerts(groupKey, history) : []) candidates.add(fingerprint)
  }
  const resolved: WireResolvedAlert[] = []
  for (const fingerprint of candidates) {
    const alert = sources.alerts.get(fingerprint)
    const found = alert ? storedEnd(alert, sources.clock.now()) : history && (await recordedEnd(fingerprint, history))
    if (found !== undefined) resolved.push(found)
    if (resolved.length === maxListed) break
    if (budget.countItem()) await budget.yield()
  }
  return resolved.sort((a, b) => Date.parse(b.endsAt) - Date.parse(a.endsAt))
}

/** Returns the alerts in the messages of a group since it was last opened. */
async function notifiedAlerts(groupKey: string, history: HistoryReader): Promise<readonly Fingerprint[]> {
  const { entries } = await history.search({
    groupKey,
    kinds: ['notification sent', 'group opened'],
    hasAllAlerts: true,
    limit: maxMessages,
  })
  const opened = entries.findIndex(({ kind }) => kind === 'group opened')
  return (opened < 0 ? entries : entries.slice(0, opened)).flatMap(({ alerts }) =>
    alerts.map(({ fingerprint }) => fingerprint),
  )
}

function storedEnd(alert: Alert, now: Instant): WireResolvedAlert | undefined {
  if (!isResolvedAt(alert, now)) return undefined
  return { fingerprint: alert.labels.fingerprint, labels: alert.labels.toJSON(), endsAt: isoTime(alert.endsAt.at) }
}

async function recordedEnd(fingerprint: Fingerprint, history: HistoryReader): Promise<WireResolvedAlert | undefined> {
  const [end] = (await history.search({ fingerprint, kinds: ['alert resolved', 'alert expired'], limit: 1 })).entries
  return end && { fingerprint, labels: end.alerts[0]?.labels ?? {}, endsAt: end.details?.endsAt ?? isoTime(end.at) }
}
