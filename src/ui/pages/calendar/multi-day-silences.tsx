// Counts the silences below a week that would otherwise fill each of its days, and opens to list them.

import { t } from '@lingui/core/macro'
import { Trans } from '@lingui/react/macro'
import { Link } from '@tanstack/react-router'
import { useState } from 'react'
import { Button } from '../../components/button/button.tsx'
import { ShortTime } from '../../components/time/times.tsx'
import { showMoreText } from '../../i18n/terms.ts'
import { lineText } from '../../silences/line-matchers.ts'
import { fromWireMatcher } from '../../silences/wire-silence.ts'
import type { CalendarEntry } from './calendar-days.ts'
import classes from './calendar-page.module.css'
import { scheduleName } from './schedule-texts.ts'

/** How many silences appear at a time. */
const step = 100

export function MultiDaySilences({ entries }: { readonly entries: readonly CalendarEntry[] }) {
  const [limit, setLimit] = useState(0)
  const lasting = entries.length
  if (lasting === 0 && limit > 0) setLimit(0)
  if (lasting === 0) return null
  return (
    <details className={classes.lasting} onToggle={(event) => setLimit(event.currentTarget.open ? step : 0)}>
      <summary>{t`Multi-day silences: ${lasting}`}</summary>
      <ul>
        {entries.slice(0, limit).map(({ key, silenceId = '', subject, end }) => (
          <li key={key}>
            <Link
              to="/silences/$silenceId"
              params={{ silenceId }}
              title={lineText(subject.matchers.map(fromWireMatcher))}
            >
              {scheduleName(subject)}
            </Link>{' '}
            <span className="quiet">
              <Trans>
                until <ShortTime at={new Date(end).toISOString()} />
              </Trans>
            </span>
          </li>
        ))}
      </ul>
      {limit > 0 && lasting > limit && (
        <Button variant="text" onClick={() => setLimit(limit + step)}>
          {showMoreText(step, lasting - limit)}
        </Button>
      )}
    </details>
  )
}
