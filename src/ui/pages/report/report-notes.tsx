// The end of the report: what no alert has used, how the report counts, and what it does not know.

import { t } from '@lingui/core/macro'
import { Trans } from '@lingui/react/macro'
import { Link } from '@tanstack/react-router'
import type { WireReport } from '../../../features/report/schema.ts'
import { cardRow, TitledCard } from '../../components/card/titled-card.tsx'
import { formatDuration } from '../../components/time/format-time.ts'
import { ShortTime } from '../../components/time/times.tsx'
import classes from './report-page.module.css'

/** More gaps are folded. */
const maxOpenGaps = 3

export function MethodNotes({ report }: { readonly report: WireReport }) {
  return (
    <div className={`quiet ${classes.notes}`}>
      <p>{t`A page tells a receiver of a new problem. Its other integrations, reminders and resolutions add no page. It has escalated if a later step was notified.`}</p>
      <p>{t`Savings and trade-offs come from replaying this period with each change. Resolved notifications are included, and nothing here changes your configuration. Each strip shows when the alert fired, with its notifications above.`}</p>
      {report.heartbeats.map(({ alertname, notifications: count }) => (
        <p key={alertname}>{t`Counted separately: ${count} for the heartbeat ${alertname}`}</p>
      ))}
      <Gaps report={report} />
    </div>
  )
}

function Gaps({ report: { gaps } }: { readonly report: WireReport }) {
  if (gaps.length === 0) return null
  const causes = {
    'no history': t`the history does not go back that far`,
    stopped: t`the server was stopped`,
    killed: t`the server was killed or crashed`,
    dropped: t`entries were dropped`,
  }
  return (
    <details open={gaps.length <= maxOpenGaps}>
      <summary>{t`Periods not counted`}</summary>
      <ul>
        {gaps.map(({ cause, from, to }) => (
          <li key={cause + to}>
            <ShortTime at={from} /> ({formatDuration(Date.parse(to) - Date.parse(from))}): {causes[cause]}
          </li>
        ))}
      </ul>
    </details>
  )
}

export function Unused({ report }: { readonly report: WireReport }) {
  const { routes, receivers, silences } = report.unused
  if (routes.length + receivers.length + silences.length === 0) return null
  return (
    <TitledCard title={t`Unused in this period`}>
      {routes.map(({ part, line, matchers, receiver }) => (
        <div className={cardRow} key={`${part} ${line} ${matchers}`}>
          {t`Route`}{' '}
          <Link to="/routes" className="mono">
            {matchers}
          </Link>{' '}
          → {receiver}
        </div>
      ))}
      {receivers.map((name) => (
        <div className={cardRow} key={name}>
          {t`Receiver`} <strong>{name}</strong>
        </div>
      ))}
      {silences.map(({ id, matchers, schedule, createdBy, comment, startsAt }) => (
        <div className={cardRow} key={id}>
          {schedule === undefined ? t`Silence` : t`Schedule`}{' '}
          <a href={schedule === undefined ? `#/silences/${id}` : `#/silences/schedules/${schedule}`} className="mono">
            {matchers}
          </a>{' '}
          <span className="quiet">
            <Trans>
              since <ShortTime at={startsAt} /> by {createdBy}: {comment}
            </Trans>
          </span>
        </div>
      ))}
    </TitledCard>
  )
}
