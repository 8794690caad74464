// The findings, the noisiest alert first: why an alert is noise, what to change, and what that would have saved and
// cost.

import { t } from '@lingui/core/macro'
import { Link } from '@tanstack/react-router'
import type { WireFinding, WireReport, WireReportedAlert, WireRouteEdit } from '../../../features/report/schema.ts'
import { formatOrigin } from '../../../model/config-origin.ts'
import { Matcher } from '../../../model/matchers/matcher.ts'
import { Button, buttonClass } from '../../components/button/button.tsx'
import { CopyButton } from '../../components/button/copy-button.tsx'
import { formatList } from '../../i18n/formats.ts'
import { moreText } from '../../i18n/terms.ts'
import { AdviceOutcome } from './advice-outcome.tsx'
import { findingTexts, objectionTexts } from './finding-texts.ts'
import { Strip, StripAxis } from './report-charts.tsx'
import classes from './report-page.module.css'

interface AdviceListProps {
  readonly report: WireReport
  readonly isRunning: boolean
  /** Narrows the report by a matcher. */
  readonly onPick: (matcher: string) => void
}

export function AdviceList({ report, isRunning, onPick }: AdviceListProps) {
  const alerts = report.alerts.filter(({ findings }) => findings.length > 0)
  return (
    <section>
      <h2>{t`What to change first`}</h2>
      <p className="quiet">
        {alerts.length === 0
          ? t`No findings: no alert has shown a pattern of noise often enough.`
          : t`Savings and trade-offs come from replaying this period with each change. Resolved notifications are included, and nothing here changes your configuration. Each strip shows when the alert fired, with its notifications above.`}
      </p>
      {alerts.map((alert, rank) => (
        <article key={alert.alertname} className={classes.alert} aria-label={alert.alertname}>
          {alert.findings.map((finding, index) => (
            <div key={finding.kind} className={classes.finding}>
              <div>
                <h3>
                  {index === 0 ? `${rank + 1}. ${alert.alertname}` : finding.objection ? t`Also:` : t`Or instead:`}{' '}
                  <span className={classes.kind}>{findingTexts[finding.kind].name}</span>
                </h3>
                {index === 0 && <Strip report={report} alert={alert} />}
                {index === 0 && <StripAxis report={report} />}
                {index === 0 && alert.notifications > 0 && <Burden alert={alert} />}
                <Culprits finding={finding} />
                <p className="quiet">{findingTexts[finding.kind].rule}</p>
              </div>
              <Change finding={finding} />
              <div>
                <AdviceOutcome report={report} finding={finding} notifications={alert.notifications} />
                {finding.saved === undefined && !finding.objection && !isRunning && (
                  <>
                    <p className="quiet">{t`Not replayed. Select only this alert, or a shorter period.`}</p>
                    <Button
                      onClick={() => onPick(String(new Matcher('=', 'alertname', alert.alertname)))}
                    >{t`Replay this alert`}</Button>
                  </>
                )}
              </div>
            </div>
          ))}
        </article>
      ))}
    </section>
  )
}

/** A saving means less in a chat room than on a pager, and noise that is new may be a real fault. */
function Burden({ alert: { receivers, notifications, wakings, previous } }: { readonly alert: WireReportedAlert }) {
  const names = formatList(receivers, 'conjunction')
  return (
    <p>
      {t`Sent to ${names}. Night-time wake-ups: ${wakings}.`}{' '}
      {previous !== undefined && notifications >= 2 * previous && (
        <mark>{t`The previous period had only ${previous}, so look for a cause first.`}</mark>
      )}
    </p>
  )
}

function Culprits({ finding: { culprits, rule } }: { readonly finding: WireFinding }) {
  if (culprits === undefined) return null
  const { alerts, count } = culprits
  const worst = alerts.map(({ name, notifications }) => t`${name} (${notifications} sent)`)
  const names = [...worst, ...(count > alerts.length ? [moreText(count - alerts.length)] : [])].join(', ')
  return (
    <p>
      <strong>{t`It comes from ${names}.`}</strong>{' '}
      {rule !== undefined &&
        count === alerts.length &&
        t`Look for the cause there first, because changing the rule also affects all its other alerts.`}
    </p>
  )
}

function Change({ finding: { kind, rule, routes, objection } }: { readonly finding: WireFinding }) {
  if (objection !== undefined) return <p>{objectionTexts[objection]}</p>
  if (kind === 'silenced')
    return (
      <p>{t`If no one needs this alert, remove its alerting rule and then its silence. Otherwise, narrow the silence, because it also hides other instances and severities.`}</p>
    )
  // The editor has only the main file.
  const canTry = routes.length > 0 && routes.every(({ part }) => part === undefined)
  const search = { line: routes.map(({ line }) => String(line)), yaml: routes.map(({ yaml }) => yaml) }
  return (
    <div>
      {rule !== undefined && (
        <Lines
          caption={t`Add this to the alerting rule. If the rule already has this key, increase its value by this amount:`}
          text={rule}
        />
      )}
      {routes.map((edit) => (
        <Lines key={`${edit.part} ${edit.line}`} caption={captionOf(edit)} text={edit.paste?.lines ?? edit.yaml} />
      ))}
      {canTry && <Link to="/simulation" search={search} className={buttonClass()}>{t`Try`}</Link>}
    </div>
  )
}

function captionOf({ paste, ...edit }: WireRouteEdit): string {
  const origin = formatOrigin(edit)
  if (paste === undefined)
    return t`Merge this into the route at ${origin}. Put a new child route after the existing ones:`
  const { after, replaces } = paste
  const lines = replaces === 1 ? String(after + 1) : `${after + 1}–${after + replaces}`
  return replaces === 0
    ? t`In the configuration, insert this after line ${after}:`
    : t`In the configuration, replace line ${lines} with this:`
}

function Lines({ caption, text }: { readonly caption: string; readonly text: string }) {
  return (
    <>
      <p className="quiet">{caption}</p>
      <div className={classes.lines}>
        <pre className="mono">{text}</pre>
        <CopyButton text={() => text}>{t`Copy`}</CopyButton>
      </div>
    </>
  )
}
