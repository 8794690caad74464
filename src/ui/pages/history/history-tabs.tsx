// Switches between the entries of the history, their timeline, and the report on them. The filter and the receiver
// stay, and between the first two also the period.

import { t } from '@lingui/core/macro'
import { Link, useLocation } from '@tanstack/react-router'
import classes from '../../components/frame/tabs.module.css'
import type { SearchParams } from '../../url-search.ts'

export function HistoryTabs({ params }: { readonly params: SearchParams }) {
  const { filter = [], receiver = [], range = [], from = [], to = [] } = params
  const isReport = useLocation().pathname === '/history/report'
  const shared = { search: { filter, receiver }, activeOptions: { exact: true, includeSearch: false } }
  const withPeriod = isReport ? shared : { ...shared, search: { filter, receiver, range, from, to } }
  return (
    <nav className={classes.tabs} aria-label={t`Entries or report`}>
      <Link to="/history" {...withPeriod}>{t`Entries`}</Link>
      <Link to="/history/timeline" {...withPeriod}>{t`Timeline`}</Link>
      <Link to="/history/report" {...shared}>{t`Noise report`}</Link>
    </nav>
  )
}
