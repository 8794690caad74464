// Draws the life of an alert on a time axis: when it fired, and what each receiver was sent.

import { t } from '@lingui/core/macro'
import type { WireExplanation } from '../../../../features/explain/schema.ts'
import { historyText } from '../../../../features/history/history-text.ts'
import { ShortTime } from '../../../components/time/times.tsx'
import { lifeOf, type MarkKind } from '../view-model/alert-life.ts'
import classes from './life-axis.module.css'

const markNames: Readonly<Record<MarkKind, string>> = {
  firing: t`firing`,
  resolved: t`resolved`,
  acknowledged: t`acknowledged`,
  sent: t`sent`,
  held: t`held for a digest`,
  failed: t`failed`,
  suppressed: t`suppressed`,
}

/** Screen readers skip the drawing. The list of events has the same facts. */
export function LifeAxis({ explanation }: { readonly explanation: WireExplanation }) {
  const life = lifeOf(explanation)
  if (life === undefined) return null
  const { from, to, rows } = life
  const share = (duration: number): string => `${(100 * duration) / Math.max(1, to - from)}%`
  const kinds = new Set(rows.flatMap(({ marks }) => marks.map(({ kind }) => kind)))
  return (
    <div className={classes.life} aria-hidden="true">
      {rows.map(({ receiver, marks }) => (
        <div key={receiver ?? ''} className={classes.row}>
          <span>{receiver ?? t`Alert`}</span>
          <div className={classes.track}>
            {marks.map((mark) => (
              <i
                key={mark.entry?.id ?? `at ${mark.from}`}
                data-mark={mark.kind}
                title={mark.entry ? historyText(mark.entry) : markNames[mark.kind]}
                style={{ left: share(mark.from - from), width: share(mark.to - mark.from) }}
              />
            ))}
          </div>
        </div>
      ))}
      <div className={classes.axis}>
        <ShortTime at={new Date(from).toISOString()} />
        <span className={classes.legend}>
          {[...kinds].map((kind) => (
            <span key={kind}>
              <i data-mark={kind} /> {markNames[kind]}
            </span>
          ))}
        </span>
        <ShortTime at={explanation.at} />
      </div>
    </div>
  )
}
