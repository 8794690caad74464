// A box in a card's body for an error or a file.

import type { ReactNode } from 'react'
import classes from './titled-card.module.css'

/** @param wraps false for a text whose columns matter */
export function CardCode({ children, wraps = false }: { readonly children: ReactNode; readonly wraps?: boolean }) {
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: text that scrolls must be reachable with the keyboard
    <pre className={classes.code} style={{ whiteSpace: wraps ? 'pre-wrap' : 'pre' }} tabIndex={0}>
      {children}
    </pre>
  )
}
