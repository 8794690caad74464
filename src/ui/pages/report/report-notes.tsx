// What the report does not know, and what no alert has used.

import { t } from '@lingui/core/macro'
import { Link } from '@tanstack/react-router'
import type { WireReport } from '../../../features/report/schema.ts'
import { formatDuration } from '../../components/time/format-time.ts'
import { ShortTime } from '../../components/time/times.tsx'
import { readHistoryView, writeHistoryView } from '../history/model/history-view.ts'

/** More gaps are folded, so that they do not push the advice away. */
const maxOpenGaps = 3

export function Gaps({ report: { gaps } }: { readonly report: WireReport }) {
  if (gaps.length === 0) return null
  const causes = {
    'no history': t`the history does not go back that far`,
    stopped: t`the server was stopped`,
    killed: t`the server was killed or crashed`,
    dropped: t`entries were dropped`,
  }
  return (
    <details className="quiet" open={gaps.length <= maxOpenGaps}>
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
    <section>
      <h2>{t`Unused in this period`}</h2>
      <ul>
        {routes.map(({ part, line, matchers, receiver }) => (
          <li key={`${part} ${line} ${matchers}`}>
            {t`Route`}{' '}
            <Link to="/routes" className="mono">
              {matchers}
            </Link>{' '}
            → {receiver}
          </li>
        ))}
        {receivers.map((name) => (
          <li key={name}>
            {t`Receiver`} <strong>{name}</strong>
          </li>
        ))}
        {/* The history has a silence for longer than the server. */}
        {silences.map(({ id, matchers }) => (
          <li key={id}>
            {t`Silence`}{' '}
            <Link
              to="/history"
              search={writeHistoryView({ ...readHistoryView({}), topic: 'silences', search: id, range: 'all' })}
              className="mono"
            >
              {matchers}
            </Link>
          </li>
        ))}
      </ul>
    </section>
  )
}
