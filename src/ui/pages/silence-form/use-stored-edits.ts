// Keeps what the user has changed in a form in the storage of the browser's tab, so that it outlasts Back and a reload.

import { useRouter } from '@tanstack/react-router'
import { useLayoutEffect, useState } from 'react'
import { type Duration, hour, type Instant } from '../../../model/time/instant.ts'
import { useServices } from '../../services.tsx'
import { attempt } from '../../settings/attempt.ts'

/** Older edits belong to another incident. */
const maxAge: Duration = hour

interface Stored<Content> {
  readonly names: readonly string[]
  readonly at: Instant
  readonly edits: Partial<Content>
}

interface StoredEdits<Content> {
  readonly edits: Partial<Content>
  readonly change: (change: Partial<Content>) => void
  /** Removes the edits from the storage, when they have been saved or cancelled. */
  readonly discard: () => void
}

const keyOf = (name: string): string => `tocsin-draft ${name}`

/**
 * @param names identify the form. It has several if its URL follows the edits
 * @param revive restores what JSON cannot hold
 */
export function useStoredEdits<Content>(
  names: readonly string[],
  revive = (edits: Partial<Content>) => edits,
): StoredEdits<Content> {
  const { clock } = useServices()
  const [restored] = useState(() =>
    attempt(() => {
      // JSON has no undefined, so it is stored as null.
      const stored: Stored<Content> = JSON.parse(sessionStorage.getItem(keyOf(names[0] ?? '')) ?? '')
      const edits = Object.fromEntries(Object.entries(stored.edits).map(([name, value]) => [name, value ?? undefined]))
      return clock.now() - stored.at < maxAge ? { ...stored, edits: revive({ ...stored.edits, ...edits }) } : undefined
    }),
  )
  const [edits, setEdits] = useState(restored?.edits)
  const allNames = [...new Set([...(restored?.names ?? []), ...names])]
  // biome-ignore lint/correctness/useExhaustiveDependencies: names are only ever added
  useLayoutEffect(() => {
    if (edits === undefined) return
    const stored: Stored<Content> = { names: allNames, at: clock.now(), edits }
    const text = JSON.stringify(stored, (_, value) => value ?? null)
    for (const name of allNames) attempt(() => sessionStorage.setItem(keyOf(name), text))
  }, [edits, allNames.length, clock])
  return {
    edits: edits ?? {},
    change: (change) => setEdits((edits) => ({ ...edits, ...change })),
    discard: () => {
      for (const name of allNames) attempt(() => sessionStorage.removeItem(keyOf(name)))
    },
  }
}

/**
 * Returns a name for this visit to a form. It is that of the entry in the browser's history, which Back and a reload
 * keep, but another click on "New silence" or "Edit" does not. An abandoned "30 m" must not be saved with a later
 * comment.
 */
export function useVisitName(): string {
  const [key] = useState(useRouter().history.location.state.key)
  return `visit ${key}`
}

/** Removes the edits of a form that is not open, under all of its names. */
export function discardStoredEdits(name: string): void {
  attempt(() => {
    const { names }: Stored<unknown> = JSON.parse(sessionStorage.getItem(keyOf(name)) ?? '')
    for (const each of names) sessionStorage.removeItem(keyOf(each))
  })
}
