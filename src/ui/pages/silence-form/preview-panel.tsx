// Shows which alerts the silence would suppress now, which it would have covered in the past, and a warning when the
// user probably does not intend this.

import { t } from '@lingui/core/macro'
import { Trans } from '@lingui/react/macro'
import { useQueryClient } from '@tanstack/react-query'
import { type ReactNode, useMemo } from 'react'
import type { WirePastAlerts } from '../../../features/history/schema.ts'
import { useAllGroups } from '../../api/queries.ts'
import {
  AlertSummaryList,
  type AlertSummaryListProps,
} from '../../components/alert-summary-list/alert-summary-list.tsx'
import { Button } from '../../components/button/button.tsx'
import card from '../../components/card/card.module.css'
import { ShortTime } from '../../components/time/times.tsx'
import { useServices } from '../../services.tsx'
import { type Preview, pastText, previewText } from './preview.ts'
import classes from './preview-panel.module.css'

interface PreviewPanelProps {
  readonly warning: string | undefined
  readonly preview: Preview
  readonly past: WirePastAlerts | undefined
  /** Further warnings. */
  readonly children?: ReactNode
}

export function PreviewPanel({ warning, preview, past, children }: PreviewPanelProps) {
  const { clock } = useServices()
  const queries = useQueryClient()
  const { data, isFetching } = useAllGroups()
  const ended = useMemo(() => {
    const firing = new Set(preview.matching.map(({ fingerprint }) => fingerprint))
    return (past?.alerts ?? []).flatMap((alert) =>
      firing.has(alert.fingerprint) ? [] : { ...alert, startsAt: alert.lastAt },
    )
  }, [past, preview])
  return (
    <section className={`${card.box} ${classes.panel}`} aria-label={t`Preview`}>
      <div className={classes.header}>
        <p className={classes.text} role="status">
          {preview.sets.length > 0 ? previewText(preview) : t`Enter a matcher to see which alerts it silences.`}
        </p>
        {data !== undefined && (
          <p className={classes.time}>
            <Trans>
              As of <ShortTime at={data.now} />
            </Trans>
            <Button
              variant="text"
              disabled={isFetching}
              onClick={() => void queries.invalidateQueries({ queryKey: ['groups'] })}
            >{t`Refresh`}</Button>
          </p>
        )}
      </div>
      <div className={classes.warnings} role="status">
        {warning !== undefined && <p className={classes.warning}>{warning}</p>}
        {children}
      </div>
      <Alerts heading={t`Alerts that will no longer be silenced`} alerts={preview.released} hasHeading />
      <Alerts
        heading={t`Alerts to be silenced`}
        alerts={preview.matching}
        extra={preview.extra}
        hasHeading={preview.released.length > 0}
      />
      <p className={classes.note} role="status">
        {past && pastText(past, clock.now())}
      </p>
      <Alerts heading={t`Matching past alerts`} alerts={ended} isPast hasHeading={false} />
    </section>
  )
}

interface AlertsProps extends AlertSummaryListProps {
  readonly heading: string
  /** False if the sentence above the list explains it. Screen readers get the heading in any case. */
  readonly hasHeading: boolean
}

function Alerts({ heading, hasHeading, ...list }: AlertsProps) {
  if (list.alerts.length === 0) return null
  return (
    <>
      <h2 className={hasHeading ? classes.note : 'visually-hidden'}>{heading}</h2>
      <section
        className={classes.alerts}
        aria-label={heading}
        // A list that scrolls must be reachable with the keyboard.
        tabIndex={list.alerts.length > 3 ? 0 : undefined}
      >
        <AlertSummaryList {...list} />
      </section>
    </>
  )
}
