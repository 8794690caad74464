// Saves the silences of the form, leaves the form, and offers to undo the change.

import { useRouter } from '@tanstack/react-router'
import { type Submission, submitSilences } from '../../api/silence-mutations.ts'
import { useServices } from '../../services.tsx'
import { refetchSilences, reportChanges } from '../../silences/change-reports.ts'

interface SaveOptions extends Submission {
  /** The message after the silence was saved, such as `Silenced 12 alerts for 4 h`. */
  readonly doneText: string
}

/**
 * Returns a function that saves a silence. It rejects with an ApiError when the server has not saved the silence.
 * @param opened the silence for which the user has opened the form
 */
export function useSaveSilence(
  opened: { readonly id: string; readonly isExpired: boolean } | undefined,
): (options: SaveOptions) => Promise<void> {
  const services = useServices()
  const router = useRouter()
  return async ({ doneText, ...submission }) => {
    const changes = await submitSilences(services, submission).catch((error: unknown) => {
      refetchSilences(services)
      throw error
    })
    reportChanges(services, changes, { text: doneText })
    const [silenceId = '', ...others] = changes.map(({ after }) => after.id)
    const showSaved = (): void => {
      if (others.length > 0) void router.navigate({ to: '/silences', replace: true })
      else void router.navigate({ to: '/silences/$silenceId', params: { silenceId }, replace: true })
    }
    // There is no previous page after an external link. Before Recreate, it showed only what has expired.
    if (!router.history.canGoBack() || opened?.isExpired) return showSaved()
    if (opened !== undefined && opened.id !== silenceId) {
      // The previous page may be that of the silence which this edit has replaced.
      const unsubscribe = router.subscribe('onResolved', ({ toLocation }) => {
        unsubscribe()
        if (toLocation.pathname === `/silences/${opened.id}`) showSaved()
      })
    }
    router.history.back()
  }
}
