// Tells the user what has become of a change of silences, and offers to undo it.

import { t } from '@lingui/core/macro'
import type { WireSilence } from '../../api/v2/schema.ts'
import { failureText } from '../api/failure-text.ts'
import type { QueryName } from '../api/query-names.ts'
import { type Change, type ChangeResult, type SkipReason, undoChanges } from '../api/silence-mutations.ts'
import type { ToastLink } from '../components/toasts/toasts.ts'
import type { Services } from '../services.tsx'
import { lineText } from './line-matchers.ts'
import { fromWireMatcher } from './wire-silence.ts'

interface Report {
  /** What was done, such as `Silence expired`. The names of the silences follow it. */
  readonly text: string
  /** A sentence after the names. */
  readonly note?: string
  readonly link?: ToastLink
  /** Present if the change is an Undo, which must not be lost with its toast. Repeats it for what has failed. */
  readonly retryUndo?: () => void
}

const reasonTexts: Readonly<Record<SkipReason, string>> = {
  expired: t`already expired`,
  'ends later': t`ends later`,
  changed: t`changed by someone else`,
  replaced: t`replaced by someone else’s edit`,
  'changed again': t`changed again since`,
}

/**
 * Shows one toast for the changed silences, one for those that were left alone, and one for the failures.
 * @returns false if there is a failure
 */
export function reportChanges(services: Services, results: readonly ChangeResult[], report: Report): boolean {
  const { toasts } = services
  const { text, note, link, retryUndo } = report
  const isUndo = retryUndo !== undefined
  refetchSilences(services)
  const changes = results.filter((result) => result.kind === 'changed')
  if (changes.length > 0) {
    const hasUndo = !isUndo && changes.some(({ before, after }) => before !== after)
    const done = t`${text}: ${namesOf(changes.map(({ after }) => after))}`
    const action = hasUndo ? { label: t`Undo`, run: () => void undo(services, changes) } : undefined
    toasts.done(note === undefined ? done : t`${done}. ${note}`, action, link)
  }
  const skips = results.filter((result) => result.kind === 'skipped')
  if (skips.length > 0) {
    const names = namesOf(skips.map(({ silence }) => silence))
    const reasons = [...new Set(skips.map(({ reason }) => reasonTexts[reason]))].join(', ')
    const message =
      skips.length === results.length
        ? t`Nothing changed: ${reasons} (${names})`
        : t`${skips.length} unchanged: ${reasons} (${names})`
    // The user still has to decide about such a silence, so the message stays.
    if (skips.some(({ reason }) => reason === 'changed' || reason === 'replaced')) toasts.failed(message)
    else toasts.done(message)
  }
  const failures = results.filter((result) => result.kind === 'failed')
  const [first] = failures
  if (first === undefined) return true
  const reason = failureText(first.error)
  const names = namesOf(failures.map(({ silence }) => silence))
  const failure = results.length === 1 ? reason : t`${failures.length} of ${results.length} failed. ${reason}`
  if (isUndo) toasts.failed(t`Undo failed. ${failure} (${names})`, { label: t`Try again`, run: retryUndo })
  else toasts.failed(t`${failure} (${names})`)
  return false
}

async function undo(services: Services, changes: readonly Change[]): Promise<void> {
  const results = await undoChanges(services, changes)
  const failed = changes.filter((_, index) => results[index]?.kind === 'failed')
  reportChanges(services, results, { text: t`Undone`, retryUndo: () => void undo(services, failed) })
}

/** Refetches the silences, and what depends on them. Does not wait for the responses. */
export function refetchSilences({ queries }: Services): void {
  for (const name of ['silences', 'latest-silence', 'groups', 'schedules'] satisfies QueryName[])
    void queries.invalidateQueries({ queryKey: [name] })
}

/** A longer name loses its middle, because the names of hosts often differ only at the end. */
const maxNameLength = 80

function namesOf(silences: readonly WireSilence[]): string {
  const [first] = silences
  const letters = [...lineText(first?.matchers.map(fromWireMatcher) ?? [])]
  if (letters.length > maxNameLength) letters.splice(maxNameLength / 2, letters.length - maxNameLength, '…')
  const name = letters.join('')
  return silences.length > 1 ? t`${name} and ${silences.length - 1} more` : name
}
