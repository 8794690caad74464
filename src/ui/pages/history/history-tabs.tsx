// Switches between the entries of the history and the report on them. The filter and the receiver stay.

import { t } from '@lingui/core/macro'
import { Link } from '@tanstack/react-router'
import classes from '../../components/frame/tabs.module.css'
import type { SearchParams } from '../../url-search.ts'

export function HistoryTabs({ params: { filter = [], receiver = [] } }: { readonly params: SearchParams }) {
  const shared = { search: { filter, receiver }, activeOptions: { exact: true, includeSearch: false } }
  return (
    <nav className={classes.tabs} aria-label={t`Entries or report`}>
      <Link to="/history" {...shared}>{t`Entries`}</Link>
      <Link to="/history/report" {...shared}>{t`Noise report`}</Link>
    </nav>
  )
}
