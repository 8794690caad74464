// What the replay of one piece of advice has found: its saving, and the alerts that pay for it.

import { plural, t } from '@lingui/core/macro'
import type { WireAffectedFirings, WireFinding, WireReport } from '../../../features/report/schema.ts'
import { formatDuration } from '../../components/time/format-time.ts'
import { ShortTime } from '../../components/time/times.tsx'
import { findingTexts } from './finding-texts.ts'
import { HistoryLink } from './history-link.tsx'
import classes from './report-page.module.css'

interface OutcomeProps {
  readonly report: WireReport
  readonly finding: WireFinding
  /** Those of the alert. */
  readonly notifications: number
}

/** How many notifications the change would have saved. */
export function Saving({ finding: { saved }, notifications }: Omit<OutcomeProps, 'report'>) {
  if (saved === undefined) return null
  return (
    <strong className={classes.saved}>
      {saved === 0 ? t`One less rule to maintain` : t`Saves ${saved} of ${notifications} notifications`}
    </strong>
  )
}

/** What the change costs, and which alerts it would have delayed or hidden. */
export function TradeOff({ report, finding: { kind, later, never } }: Omit<OutcomeProps, 'notifications'>) {
  if (later === undefined || never === undefined) return null
  const delay = formatDuration(later.maxDelay ?? 0)
  return (
    <>
      <p>{findingTexts[kind].price}</p>
      {later.count + never.count === 0 && <p className="quiet">{t`No alerts would have been delayed or missed.`}</p>}
      <Affected
        report={report}
        firings={never}
        text={plural(never.count, {
          one: '# alert would never have been reported',
          other: '# alerts would never have been reported',
        })}
      />
      <Affected
        report={report}
        firings={later}
        text={plural(later.count, {
          one: `# alert would have been reported ${delay} later`,
          other: `# alerts would have been reported up to ${delay} later`,
        })}
      />
    </>
  )
}

function Affected({
  report,
  firings: { count, acknowledged, alerts },
  text,
}: {
  readonly report: WireReport
  readonly firings: WireAffectedFirings
  readonly text: string
}) {
  if (count === 0) return null
  return (
    <details>
      <summary>
        {text} {acknowledged > 0 && <mark>{t`${acknowledged} of them acknowledged`}</mark>}
      </summary>
      <ul>
        {alerts.map(({ labels, fingerprint, at, isAcknowledged }) => (
          <li key={fingerprint + at}>
            <HistoryLink period={report} view={{ fingerprint, topic: 'everything', chips: [], receiver: '' }}>
              <ShortTime at={at} />
            </HistoryLink>{' '}
            {Object.values(labels).join(' · ')} {isAcknowledged && <mark>{t`acknowledged`}</mark>}
          </li>
        ))}
        {count > alerts.length && <li>…</li>}
      </ul>
    </details>
  )
}
