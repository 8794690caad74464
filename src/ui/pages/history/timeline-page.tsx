// The timeline: a period of the history in a few lines, each of which leads to its entries.

import { t } from '@lingui/core/macro'
import { useQuery } from '@tanstack/react-query'
import { Link, useNavigate, useSearch } from '@tanstack/react-router'
import { useMemo } from 'react'
import type { WireTimeline } from '../../../features/history/timeline/schema.ts'
import {
  closingTexts,
  lineText,
  type TimeFormat,
  timelineMarkdown,
} from '../../../features/history/timeline/timeline-text.ts'
import { minute } from '../../../model/time/instant.ts'
import { CopyButton } from '../../components/button/copy-button.tsx'
import card from '../../components/card/card.module.css'
import { cardRow, TitledCard } from '../../components/card/titled-card.tsx'
import { PageTitle } from '../../components/frame/page-title.tsx'
import { formatDate, formatDay, formatTimeOfDay } from '../../components/time/format-time.ts'
import { useObservable } from '../../observable.ts'
import { useServices } from '../../services.tsx'
import { parseUrlSearch, type SearchParams } from '../../url-search.ts'
import { HistoryFailure } from './history-failure.tsx'
import classes from './history-page.module.css'
import { HistoryTabs } from './history-tabs.tsx'
import { HistoryToolbar } from './history-toolbar.tsx'
import { type HistoryView, historyParameters, readHistoryView, writeHistoryView } from './model/history-view.ts'

export function TimelinePage() {
  const params = useSearch({ strict: false }) as SearchParams // parseUrlSearch returns SearchParams
  const navigate = useNavigate()
  const { client, clock } = useServices()
  const view = useMemo(() => {
    const { chips, receiver, range, from, to } = readHistoryView(params)
    return { ...readHistoryView({}), chips, receiver, range: range === 'all' ? 'day' : range, from, to } as const
  }, [params])
  const { data, error, isPlaceholderData } = useQuery({
    queryKey: ['history-timeline', writeHistoryView(view)],
    queryFn: ({ signal }) => {
      const parameters = historyParameters(view, clock.now())
      for (const name of ['kind', 'unsent']) parameters.delete(name)
      return client.request<WireTimeline>(`api/tocsin/v1/history/timeline?${parameters}`, { signal })
    },
    placeholderData: (previous) => previous,
    refetchInterval: minute,
    staleTime: 0,
  })
  const change = (part: Partial<HistoryView>): void =>
    void navigate({ to: '/history/timeline', search: writeHistoryView({ ...view, ...part }) })
  return (
    <>
      <PageTitle isHidden>{t`Timeline`}</PageTitle>
      <HistoryTabs params={params} />
      <HistoryToolbar view={view} entries={[]} onChange={change} isForTimeline />
      {data === undefined ? (
        error === null ? (
          <p className="quiet">{t`Loading the history…`}</p>
        ) : (
          <HistoryFailure error={error} />
        )
      ) : (
        <div className={`${classes.results} ${card.ground}`} data-previous={isPlaceholderData}>
          <Lines timeline={data} />
        </div>
      )}
    </>
  )
}

function Lines({ timeline }: { readonly timeline: WireTimeline }) {
  const { client, clock, settings } = useServices()
  const zone = useObservable(settings.timeZone)
  const format: TimeFormat = {
    date: (at) => formatDate(at, zone),
    time: (at) => formatTimeOfDay(at, zone),
    zone: zone === 'UTC' ? zone : new Intl.DateTimeFormat().resolvedOptions().timeZone,
  }
  const days = Map.groupBy(timeline.lines, ({ at }) => format.date(Date.parse(at)))
  const markdown = (): string => timelineMarkdown(timeline, format, String(client.urlOf('#/history')))
  return (
    <>
      {Array.from(days, ([date, lines]) => (
        <TitledCard key={date} title={formatDay(date, clock.now(), zone)}>
          <ol className={classes.timeline}>
            {lines.map((line) => (
              <li key={line.search + line.text} className={cardRow}>
                <Link to="/history" search={parseUrlSearch(`?${line.search}`)} title={t`Show its entries`}>
                  <time className="figures" dateTime={line.at}>
                    {format.time(Date.parse(line.at))}
                  </time>
                  <span data-kind={line.events[0]?.kind}>{lineText(line, format, '\n')}</span>
                </Link>
              </li>
            ))}
          </ol>
        </TitledCard>
      ))}
      {closingTexts(timeline, format).map((text) => (
        <p key={text}>{text}</p>
      ))}
      {days.size > 0 && <CopyButton text={markdown}>{t`Copy as Markdown`}</CopyButton>}
    </>
  )
}
