// Acknowledges alerts with one key or click. A dialog opens only if that is not enough.

import { useRef } from 'react'
import { breaksPolicy, failureText } from '../../../api/failure-text.ts'
import type { QueryName } from '../../../api/query-names.ts'
import { useIdentity } from '../../../identity/use-identity.ts'
import { lazyPart } from '../../../loading/lazy-part.ts'
import { useServices } from '../../../services.tsx'
import type { ChosenAlerts } from './acknowledge-dialog.tsx'
import { useAcknowledgementChanges, useAcknowledgements } from './use-acknowledgements.ts'

const AcknowledgeDialog = lazyPart(async () => (await import('./acknowledge-dialog.tsx')).AcknowledgeDialog)

/** @param hasDialog whether the user wants to add a note or an end */
export type Acknowledge = (fingerprints: readonly string[], hasDialog?: boolean) => void

/** Returns a function that leaves the acknowledgements of colleagues alone, unless only these are chosen. */
export function useAcknowledge(): Acknowledge {
  const { dialog, queries, settings, toasts } = useServices()
  const identity = useIdentity()
  const known = useAcknowledgements()
  const { save } = useAcknowledgementChanges()
  const open = (chosen: ChosenAlerts): void =>
    dialog.set(<AcknowledgeDialog key={chosen.fingerprints.join()} {...chosen} onClose={() => dialog.set(undefined)} />)
  /** The alerts of the requests whose result the list does not show yet. A double click would send them twice. */
  const pending = useRef(new Set<string>())
  return (selected, hasDialog = false) => {
    if (selected.length === 0) return
    const createdBy = identity?.name ?? settings.creator.value
    const seen = selected.flatMap((each) => known?.get(each) ?? [])
    const others = seen.filter((each) => each.createdBy !== createdBy)
    // Only someone who chooses nothing but the alerts of colleagues means to take them over.
    const skipped = others.length < selected.length ? others : []
    const replaced = skipped.length === 0 ? seen : seen.filter((each) => each.createdBy === createdBy)
    const fingerprints = selected.filter((each) => !known?.has(each))
    if (hasDialog || createdBy === '' || fingerprints.length === 0)
      return open({
        fingerprints: [...replaced.map((each) => each.fingerprint), ...fingerprints],
        replaced,
        skipped,
      })
    const key = fingerprints.join()
    if (pending.current.has(key)) return
    pending.current.add(key)
    save({ fingerprints, createdBy, skipped })
      .then(() =>
        queries.refetchQueries({ queryKey: ['acknowledgements' satisfies QueryName] }, { cancelRefetch: false }),
      )
      .catch((error) => {
        if (breaksPolicy(error)) open({ fingerprints, skipped, refusal: failureText(error) })
        else toasts.failed(failureText(error))
      })
      .finally(() => pending.current.delete(key))
  }
}
