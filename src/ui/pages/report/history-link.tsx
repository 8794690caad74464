// A link from a figure of the report to the entries behind it.

import { Link, useSearch } from '@tanstack/react-router'
import type { ReactNode } from 'react'
import { Matcher } from '../../../model/matchers/matcher.ts'
import { addChip, chipOf } from '../../filter/chip.ts'
import type { SearchParams } from '../../url-search.ts'
import { type HistoryView, readHistoryView, writeHistoryView } from '../history/model/history-view.ts'

/** Narrows or replaces the selection of the report. */
export type LinkedView = Partial<HistoryView> & { readonly labels?: Readonly<Record<string, string>> }

interface HistoryLinkProps {
  readonly period: Pick<HistoryView, 'from' | 'to'>
  readonly view?: LinkedView
  readonly title?: string
  readonly children: ReactNode
}

export function HistoryLink({ period: { from, to }, view, title, children }: HistoryLinkProps) {
  const shown = readHistoryView(useSearch({ strict: false }) as SearchParams) // parseUrlSearch returns SearchParams
  const chips = Object.entries(view?.labels ?? {}).reduce(
    (known, [name, value]) => addChip(known, chipOf(new Matcher('=', name, value))),
    shown.chips,
  )
  const search = writeHistoryView({ ...shown, chips, topic: 'notifications', range: 'exact', from, to, ...view })
  return (
    <Link to="/history" search={search} title={title}>
      {children}
    </Link>
  )
}
