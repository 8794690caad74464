// The figures of the report: by alert name or by the values of a label, and by receiver.

import { t } from '@lingui/core/macro'
import { useSearch } from '@tanstack/react-router'
import type { ReactNode } from 'react'
import type { WireLabelRows, WireReport, WireReportCounts } from '../../../features/report/schema.ts'
import { CardTable } from '../../components/card/card-table.tsx'
import { TitledCard } from '../../components/card/titled-card.tsx'
import { formatAge } from '../../components/time/format-time.ts'
import type { SearchParams } from '../../url-search.ts'
import { HistoryLink, type LinkedView } from './history-link.tsx'
import { Strip, StripAxis } from './report-charts.tsx'
import classes from './report-page.module.css'

const maxAlerts = 50
const maxValues = 100

const age = (duration: number | undefined): string => (duration === undefined ? '–' : formatAge(duration))

export function CountTables({ report }: { readonly report: WireReport }) {
  if (report.alertCount === 0) return null
  return (
    <>
      {report.by ? <LabelTables report={report} by={report.by} /> : <AlertTable report={report} />}
      <ReceiverTable report={report} />
    </>
  )
}

function AlertTable({ report }: { readonly report: WireReport }) {
  return (
    <Table title={t`By alert`} more={report.alertCount - maxAlerts} axis={<StripAxis report={report} />}>
      {report.alerts.slice(0, maxAlerts).map((alert) => (
        <AlertsRow
          key={alert.alertname}
          report={report}
          name={alert.alertname || '–'}
          counts={alert}
          view={{ labels: { alertname: alert.alertname } }}
        >
          <td className={classes.stripCell}>
            <Strip report={report} alert={alert} />
          </td>
        </AlertsRow>
      ))}
    </Table>
  )
}

function LabelTables({ report, by }: { readonly report: WireReport; readonly by: WireLabelRows }) {
  const { label } = by
  const shown = (value: string): ReactNode => value || <span className="quiet">{t`no ${label}`}</span>
  return (
    <>
      <Table title={t`By ${label}`} more={by.valueCount - maxValues}>
        {by.values.slice(0, maxValues).map((row) => (
          <AlertsRow
            key={row.value}
            report={report}
            name={shown(row.value)}
            counts={row}
            view={{ labels: { [label]: row.value } }}
          />
        ))}
      </Table>
      <Table title={t`By alert and ${label}`} more={by.alertCount - maxAlerts}>
        {by.alerts.slice(0, maxAlerts).map(({ alertname, value, ...counts }) => (
          <AlertsRow
            key={JSON.stringify([alertname, value])}
            report={report}
            name={
              <>
                {alertname || '–'} · {shown(value)}
              </>
            }
            counts={counts}
            view={{ labels: { alertname, [label]: value } }}
          />
        ))}
      </Table>
    </>
  )
}

function ReceiverTable({ report }: { readonly report: WireReport }) {
  const chosen = (useSearch({ strict: false }) as SearchParams).receiver?.at(-1) // parseUrlSearch returns SearchParams
  // In a rota's report, a member's row has only what came through that rota.
  const viewOf = (receiver: string) => (chosen && chosen !== receiver ? { search: receiver } : { receiver })
  const title = t`By receiver`
  const columns = [t`Name`, ...pageColumns(), t`Answered in time`, t`Answered after`, ...countColumns()]
  return (
    <TitledCard
      title={title}
      note={t`An answer by anyone counts until the page escalates or the rota hands over. A page may also resolve before anyone needs to answer.`}
    >
      <CardTable label={title} columns={columns} hasFigures>
        {report.receivers.map((counts) => (
          <tr key={counts.receiver}>
            <th scope="row">{counts.receiver}</th>
            <td>{counts.pages}</td>
            <td>{counts.escalatedPages}</td>
            <td>{counts.pages === 0 ? '–' : t`${counts.answeredPages} of ${counts.pages}`}</td>
            <td>{age(counts.medianTimeToAnswer)}</td>
            <CountCells report={report} counts={counts} view={viewOf(counts.receiver)} />
          </tr>
        ))}
      </CardTable>
    </TitledCard>
  )
}

interface TableProps {
  readonly title: string
  /** How many rows are left out. */
  readonly more: number
  readonly axis?: ReactNode
  readonly children: ReactNode
}

function Table({ title, more, axis, children }: TableProps) {
  const columns = [
    t`Name`,
    ...pageColumns(),
    t`Caused`,
    ...countColumns(),
    t`Acknowledged`,
    t`Silenced`,
    t`Answered after`,
  ]
  return (
    <TitledCard title={title} note={more > 0 && t`And ${more} more: use the filter, or the export.`}>
      <CardTable label={title} columns={columns} corner={axis} hasFigures>
        {children}
      </CardTable>
    </TitledCard>
  )
}

interface CountCellsProps {
  readonly report: WireReport
  readonly counts: WireReportCounts
  readonly view: LinkedView
}

interface AlertsRowProps extends CountCellsProps {
  readonly name: ReactNode
  readonly counts: WireReportCounts & { readonly caused: number }
  readonly children?: ReactNode
}

function AlertsRow({ name, children, ...cells }: AlertsRowProps) {
  const { counts } = cells
  return (
    <tr>
      <th scope="row">{name}</th>
      <td>{counts.pages}</td>
      <td>{counts.escalatedPages}</td>
      <td>{counts.caused}</td>
      <CountCells {...cells} />
      <td>{counts.acknowledged}</td>
      <td>{counts.silenced}</td>
      <td>{age(counts.medianTimeToAnswer)}</td>
      {children}
    </tr>
  )
}

/** These come first, so that a phone shows them. */
function pageColumns(): readonly string[] {
  return [t({ message: 'Pages', context: 'how often someone was paged' }), t`Escalated`]
}

function countColumns(): readonly string[] {
  return [t`Sent`, t`Before`, t`Wake-ups`, t`Weekend`, t`Firings`, t`Median duration`]
}

function CountCells({ report, counts, view }: CountCellsProps) {
  return (
    <>
      <td>
        <HistoryLink period={report} view={view}>
          {counts.notifications}
        </HistoryLink>
      </td>
      <td>{counts.previous ?? '–'}</td>
      <td>{counts.wakings}</td>
      <td>{counts.weekend}</td>
      <td>{counts.firings}</td>
      <td>{age(counts.medianDuration)}</td>
    </>
  )
}
