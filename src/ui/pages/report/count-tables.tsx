// The figures of the report, by alert name and by receiver.

import { t } from '@lingui/core/macro'
import { useSearch } from '@tanstack/react-router'
import type { ReactNode } from 'react'
import type { WireReport, WireReportCounts } from '../../../features/report/schema.ts'
import { CardTable } from '../../components/card/card-table.tsx'
import { TitledCard } from '../../components/card/titled-card.tsx'
import { formatAge } from '../../components/time/format-time.ts'
import type { SearchParams } from '../../url-search.ts'
import { HistoryLink } from './history-link.tsx'
import { Strip, StripAxis } from './report-charts.tsx'
import classes from './report-page.module.css'

const maxAlerts = 50

export function CountTables({ report }: { readonly report: WireReport }) {
  const more = report.alertCount - maxAlerts
  const chosen = (useSearch({ strict: false }) as SearchParams).receiver?.at(-1) // parseUrlSearch returns SearchParams
  // In a rota's report, a member's row has only what came through that rota.
  const viewOf = (receiver: string) => (chosen && chosen !== receiver ? { search: receiver } : { receiver })
  if (report.alertCount === 0) return null
  return (
    <>
      <Table
        title={t`By alert`}
        note={more > 0 && t`And ${more} more: use the filter, or the export.`}
        axis={<StripAxis report={report} />}
      >
        {report.alerts.slice(0, maxAlerts).map((alert) => (
          <Row
            key={alert.alertname}
            report={report}
            name={alert.alertname || '–'}
            counts={alert}
            caused={alert.caused}
            view={{ alertname: alert.alertname }}
          >
            <Strip report={report} alert={alert} />
          </Row>
        ))}
      </Table>
      <Table title={t`By receiver`}>
        {report.receivers.map((counts) => (
          <Row
            key={counts.receiver}
            report={report}
            name={counts.receiver}
            counts={counts}
            view={viewOf(counts.receiver)}
          />
        ))}
      </Table>
    </>
  )
}

interface TableProps {
  readonly title: string
  readonly note?: ReactNode
  readonly axis?: ReactNode
  readonly children: ReactNode
}

function Table({ title, note, axis, children }: TableProps) {
  const columns = [
    t`Name`,
    t`Caused`,
    t`Sent`,
    t`Before`,
    t`Wake-ups`,
    t`Weekend`,
    t`Escalated`,
    t`Firings`,
    t`Median duration`,
    t`Acknowledged`,
    t`Silenced`,
    t`Answered after`,
  ]
  return (
    <TitledCard title={title} note={note}>
      <CardTable label={title} columns={columns} corner={axis ?? ''} hasFigures>
        {children}
      </CardTable>
    </TitledCard>
  )
}

interface RowProps {
  readonly report: WireReport
  readonly counts: WireReportCounts
  readonly name: string
  readonly view: Partial<Record<'alertname' | 'receiver' | 'search', string>>
  readonly caused?: number
  readonly children?: ReactNode
}

function Row({ report, name, counts, caused, view, children }: RowProps) {
  const age = (duration: number | undefined): string => (duration === undefined ? '–' : formatAge(duration))
  return (
    <tr>
      <th scope="row">{name}</th>
      <td>{caused ?? '–'}</td>
      <td>
        <HistoryLink period={report} view={view}>
          {counts.notifications}
        </HistoryLink>
      </td>
      <td>{counts.previous ?? '–'}</td>
      <td>{counts.wakings}</td>
      <td>{counts.weekend}</td>
      <td>{counts.escalations}</td>
      <td>{counts.firings}</td>
      <td>{age(counts.medianDuration)}</td>
      <td>{counts.acknowledged}</td>
      <td>{counts.silenced}</td>
      <td>{age(counts.medianTimeToAnswer)}</td>
      <td className={classes.stripCell}>{children}</td>
    </tr>
  )
}
