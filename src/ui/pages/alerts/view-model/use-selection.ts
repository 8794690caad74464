// The selected alerts. The selection is not in the URL, so a user who shares the URL does not share the selection.

import { useRef } from 'react'
import { useSelectedIds } from '../../../components/selection-bar/use-selected-ids.ts'
import type { Row } from './rows.ts'

export interface Selection {
  /** Fingerprints of the selected alerts. */
  readonly selected: ReadonlySet<string>
  /** Selects or deselects one alert. With `rows`, selects all alerts from the last toggled alert to this one. */
  readonly toggle: (fingerprint: string, rows: readonly Row[] | undefined) => void
  readonly add: (fingerprints: readonly string[]) => void
  readonly remove: (fingerprints: readonly string[]) => void
  readonly clear: () => void
}

export function useSelection(): Selection {
  const [selected, setSelected] = useSelectedIds('/alerts')
  const lastToggled = useRef<string>(undefined)
  return {
    selected,
    toggle: (fingerprint, rows) => {
      const from = lastToggled.current
      lastToggled.current = fingerprint
      if (rows === undefined || from === undefined) {
        setSelected((selected) => selected.symmetricDifference(new Set([fingerprint])))
      } else setSelected((selected) => selected.union(new Set(fingerprintsBetween(rows, from, fingerprint))))
    },
    add: (fingerprints) => setSelected((selected) => selected.union(new Set(fingerprints))),
    remove: (fingerprints) => setSelected((selected) => selected.difference(new Set(fingerprints))),
    clear: () => {
      lastToggled.current = undefined
      setSelected(new Set())
    },
  }
}

/** Returns the fingerprints from one alert to another, including both. `from` may be below `to`. */
function fingerprintsBetween(rows: readonly Row[], from: string, to: string): readonly string[] {
  const fingerprints = rows.flatMap((row) => (row.kind === 'alert' ? [row.line.entry.alert.fingerprint] : []))
  const [first = -1, last = -1] = [fingerprints.indexOf(from), fingerprints.indexOf(to)].sort((a, b) => a - b)
  return first < 0 ? [to] : fingerprints.slice(first, last + 1)
}
