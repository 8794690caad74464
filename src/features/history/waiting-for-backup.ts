// Readers of the history wait while a backup copies it, which can take many seconds. If they counted towards
// --web.get-concurrency meanwhile, eight of them would make the server refuse every GET, also that of the alerts.

import type { TocsinRoute } from '../../api/tocsin/tocsin-route.ts'
import type { HistoryReader } from './searchable-history.ts'

/** Returns routes that read `history`, with requests that give up their slot if they arrive during a copy. */
export function waitingForBackup(
  history: HistoryReader | undefined,
  routes: readonly TocsinRoute[],
): readonly TocsinRoute[] {
  return routes.map((route) => ({
    ...route,
    handle(request) {
      if (history?.isBeingCopied?.()) request.releaseSlot()
      return route.handle(request)
    },
  }))
}
