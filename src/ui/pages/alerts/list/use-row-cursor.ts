// The cursor is the row that keyboard shortcuts act on. It is the row that was focused or clicked last.

import { useRef, useState } from 'react'
import type { Row } from '../view-model/rows.ts'

interface RowCursor {
  /** Key of the row that should take the focus. */
  readonly target: string | undefined
  /** Moves the cursor to the next or the previous alert. */
  readonly move: (by: 1 | -1) => void
  /** Moves the cursor to a row that was focused or clicked. */
  readonly moveTo: (rowKey: string) => void
  /** Fingerprint of the alert at the cursor. */
  readonly currentAlert: () => string | undefined
}

export function useRowCursor(rows: readonly Row[], scrollTo: (index: number) => void): RowCursor {
  const [target, setTarget] = useState<string>()
  const current = useRef<string>(undefined)
  return {
    target,
    move: (by) => {
      let index = rows.findIndex(({ key }) => key === current.current)
      do index += by
      while (rows[index] !== undefined && rows[index]?.kind !== 'alert')
      const row = rows[index]
      if (row === undefined) return
      current.current = row.key
      scrollTo(index)
      setTarget(row.key)
    },
    moveTo: (rowKey) => {
      current.current = rowKey
      setTarget((target) => (target === rowKey ? target : undefined))
    },
    currentAlert: () => {
      const row = rows.find(({ key }) => key === current.current)
      return row?.kind === 'alert' ? row.line.entry.alert.fingerprint : undefined
    },
  }
}
