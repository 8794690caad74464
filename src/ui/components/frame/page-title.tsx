// The heading of a page. Its text is also the title of the browser's tab.

import { type ReactNode, useEffect } from 'react'
import { useServices } from '../../services.tsx'
import classes from './page-title.module.css'

interface PageTitleProps {
  readonly children: string
  /** Whether the heading is only for screen readers. Pages with self-explanatory content hide the heading. */
  readonly isHidden?: boolean
  /** The same text with links, for the heading. */
  readonly linked?: ReactNode
}

export function PageTitle({ children, isHidden = false, linked = children }: PageTitleProps) {
  const { pageName } = useServices()
  useEffect(() => pageName.set(children), [pageName, children])
  return <h1 className={isHidden ? 'visually-hidden' : classes.title}>{linked}</h1>
}
