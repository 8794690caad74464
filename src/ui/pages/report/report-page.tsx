// The report tab of the History page: how much was sent and when, what to change first, and what that costs.

import { plural, t } from '@lingui/core/macro'
import { useNavigate, useSearch } from '@tanstack/react-router'
import { useMemo } from 'react'
import { reportCsv } from '../../../features/report/report-csv.ts'
import type { WireReport } from '../../../features/report/schema.ts'
import { UnroutedCard } from '../../alerts/unrouted-card.tsx'
import { useGroups, useReceiverRecords } from '../../api/queries.ts'
import { buttonClass } from '../../components/button/button.tsx'
import card from '../../components/card/card.module.css'
import { SelectField } from '../../components/field/select-field.tsx'
import { FilterBar } from '../../components/filter-bar/filter-bar.tsx'
import { PageTitle } from '../../components/frame/page-title.tsx'
import toolbar from '../../components/frame/toolbar.module.css'
import { formatFilters, matchersOf } from '../../filter/chip.ts'
import { LabelVocabulary } from '../../filter/vocabulary.ts'
import { formatNumber } from '../../i18n/formats.ts'
import { language } from '../../i18n/language.ts'
import { useObservable } from '../../observable.ts'
import { useServices } from '../../services.tsx'
import type { SearchParams } from '../../url-search.ts'
import { HistoryTabs } from '../history/history-tabs.tsx'
import { receiverOptions } from '../history/history-toolbar.tsx'
import { readHistoryView } from '../history/model/history-view.ts'
import { AdviceList } from './advice-list.tsx'
import { CountTables } from './count-tables.tsx'
import { FailureList } from './failure-list.tsx'
import { ForgottenList } from './forgotten-list.tsx'
import { HistoryLink } from './history-link.tsx'
import { DayChart, WeekChart } from './report-charts.tsx'
import { MethodNotes, Unused } from './report-notes.tsx'
import classes from './report-page.module.css'
import { periodChoices } from './report-period.ts'
import { useReport } from './use-report.ts'

export function ReportPage() {
  const params = useSearch({ strict: false }) as SearchParams // parseUrlSearch returns SearchParams
  const navigate = useNavigate()
  const change = (part: SearchParams): void => void navigate({ to: '/history/report', search: { ...params, ...part } })
  const { chips, receiver } = useMemo(() => readHistoryView(params), [params])
  const by = params.by?.at(-1) ?? ''
  const { settings, clock } = useServices()
  const zone = useObservable(settings.timeZone)
  const { choices, chosen } = periodChoices(params, { now: clock.now(), isUtc: zone === 'UTC' })
  const changePeriod = (value: string): void => {
    const { last, from, to } = choices.find((each) => each.value === value)?.parameters ?? {}
    change({ last: last ? [last] : [], from: from ? [from] : [], to: to ? [to] : [] })
  }
  const query = new URLSearchParams({
    ...chosen.parameters,
    receiver,
    by,
    time_zone: zone === 'UTC' ? zone : new Intl.DateTimeFormat().resolvedOptions().timeZone,
  })
  for (const matcher of matchersOf(chips)) query.append('filter', String(matcher))
  const { partial, result, progress, error } = useReport(String(query))
  const report = result ?? partial
  const isRunning = result === undefined && error === undefined
  const { data: groups } = useGroups()
  const { data: receivers = [] } = useReceiverRecords()
  const vocabulary = useMemo(
    () => new LabelVocabulary(() => groups?.alerts.map(({ labels }) => labels) ?? []),
    [groups],
  )
  const labelNames = new Set([...(report?.labelNames ?? []), by]).difference(new Set(['alertname', '']))
  return (
    <>
      <PageTitle isHidden>{t`Noise report`}</PageTitle>
      <HistoryTabs params={params} />
      <div className={`${card.ground} ${toolbar.toolbar}`} data-toolbar>
        <div className={toolbar.filter}>
          <FilterBar
            label={t`Filter by labels`}
            chips={chips}
            vocabulary={vocabulary}
            onChange={(next) => change({ filter: formatFilters(next) })}
          />
        </div>
        <SelectField
          label={t`Receiver`}
          value={receiver}
          onChange={(name) => change({ receiver: [name] })}
          options={receiverOptions(
            receivers.map(({ name }) => name),
            receiver,
          )}
        />
        <SelectField label={t`Time`} value={chosen.value} onChange={changePeriod} options={choices} />
        <SelectField
          label={t`Rows`}
          value={by}
          onChange={(name) => change({ by: name === '' ? [] : [name] })}
          options={[
            { value: '', text: t`By alert` },
            ...Array.from(labelNames, (label) => ({ value: label, text: t`By ${label}` })),
          ]}
        />
        {result && <a className={buttonClass()} download="tocsin-report.csv" href={csvUrl(result)}>{t`Export CSV`}</a>}
        {isRunning && (
          <label className="quiet">
            <progress value={progress} /> {report ? t`Replaying the advice…` : t`Loading the history…`}
          </label>
        )}
      </div>
      {error !== undefined && <p role="alert">{error}</p>}
      {report && (
        <div className={classes.report}>
          <UnroutedCard
            title={plural(report.unrouted.count, { one: '# alert reached no one', other: '# alerts reached no one' })}
            unrouted={report.unrouted}
            linkOf={(labels) => (
              <HistoryLink period={report} view={{ labels, topic: 'everything' }}>{t`History`}</HistoryLink>
            )}
          />
          <FailureList report={report} />
          <ForgottenList report={report} />
          <div className={classes.overview}>
            <Headline report={report} />
            <DayChart report={report} />
            <WeekChart report={report} />
          </div>
          {/* Whoever chooses a label has come for its figures. */}
          {report.by && <CountTables report={report} />}
          <AdviceList
            report={report}
            isRunning={isRunning}
            onPick={(matcher) => change({ filter: [...formatFilters(chips), matcher] })}
          />
          {!report.by && <CountTables report={report} />}
          <Unused report={report} />
          <MethodNotes report={report} />
        </div>
      )}
    </>
  )
}

function Headline({ report }: { readonly report: WireReport }) {
  const { pages, notifications, previous, wakings, weekend } = report.total
  const before =
    previous === undefined ? t`The history does not cover the previous period.` : t`${previous} in the previous period`
  const { from, to, timeZone, gaps } = report
  const dates = new Intl.DateTimeFormat(language, { timeZone, dateStyle: 'medium' })
  // The end is not part of the period, so December ends on the 31st.
  const period = dates.formatRange(Date.parse(from), Date.parse(to) - 1)
  const missing = gaps.find(({ cause }) => cause === 'no history')
  const start = missing && dates.format(Date.parse(missing.to))
  const figures = [
    [
      pages,
      plural(pages, { one: 'page', other: 'pages' }),
      start ? t`${period}. The history has nothing before ${start}.` : period,
    ],
    [notifications, plural(notifications, { one: 'notification', other: 'notifications' }), before],
    [
      wakings,
      plural(wakings, { one: 'night-time wake-up', other: 'night-time wake-ups' }),
      `22:00–07:00, ${report.timeZone}`,
    ],
    [weekend, t`on weekends`, ''],
  ] as const
  return (
    <div className={card.box}>
      {figures.map(([count, name, note]) => (
        <p key={name} className={classes.figure}>
          <strong>{formatNumber(count)}</strong>{' '}
          <span>
            {name} <small className="quiet">{note}</small>
          </span>
        </p>
      ))}
    </div>
  )
}

/** Without the byte order mark, Excel does not read UTF-8. */
function csvUrl(report: WireReport): string {
  return `data:text/csv;charset=utf-8,${encodeURIComponent(`\ufeff${reportCsv(report).toWellFormed()}`)}`
}
