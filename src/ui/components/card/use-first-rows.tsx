// Keeps a card short: it shows only the first rows, and a button for more.

import { t } from '@lingui/core/macro'
import { type ReactNode, useState } from 'react'
import { Button } from '../button/button.tsx'
import { cardRow } from './titled-card.tsx'

const step = 100

/** Returns the rows to show, and a last row with the button if there are more. */
export function useFirstRows<Row>(rows: readonly Row[], count: number): readonly [readonly Row[], ReactNode] {
  const [added, setAdded] = useState(0)
  const more = Math.min(step, rows.length - count - added)
  const button = (
    <p className={cardRow}>
      <Button variant="text" onClick={() => setAdded(added + step)}>{t`Show ${more} more`}</Button>
    </p>
  )
  return [rows.slice(0, count + added), more > 0 && button]
}
