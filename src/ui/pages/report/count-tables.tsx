// The figures of the report, by alert name and by receiver.

import { t } from '@lingui/core/macro'
import type { ReactNode } from 'react'
import type { WireReport, WireReportCounts } from '../../../features/report/schema.ts'
import { CardTable } from '../../components/card/card-table.tsx'
import { TitledCard } from '../../components/card/titled-card.tsx'
import { formatAge } from '../../components/time/format-time.ts'
import { HistoryLink } from './history-link.tsx'
import { Strip, StripAxis } from './report-charts.tsx'
import classes from './report-page.module.css'

const maxAlerts = 50

export function CountTables({ report }: { readonly report: WireReport }) {
  const more = report.alertCount - maxAlerts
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
          <Row key={counts.receiver} report={report} counts={counts} view={{ receiver: counts.receiver }} />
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
  readonly view: { readonly alertname: string } | { readonly receiver: string }
  readonly caused?: number
  readonly children?: ReactNode
}

function Row({ report, counts, caused, view, children }: RowProps) {
  const age = (duration: number | undefined): string => (duration === undefined ? '–' : formatAge(duration))
  return (
    <tr>
      <th scope="row">{'alertname' in view ? view.alertname || '–' : view.receiver}</th>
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
