// Wraps a text which says that a list is empty. Old data cannot tell that.

import { t } from '@lingui/core/macro'
import type { ReactNode } from 'react'
import type { QueryName } from '../../api/query-names.ts'
import { useIsCurrent } from '../../api/use-is-current.ts'

interface IfCurrentProps {
  /** The query whose list is empty. */
  readonly query: QueryName
  /** The class of the text that replaces the children. */
  readonly className?: string | undefined
  readonly children: ReactNode
}

/** Renders its children while the query is up to date, and otherwise says that the present state is unknown. */
export function IfCurrent({ query, className, children }: IfCurrentProps) {
  if (useIsCurrent(query)) return children
  return <p className={className}>{t`This list was empty at the last update. It may have changed since.`}</p>
}
