// The findings, the noisiest alert first: why an alert is noise, what to change, and what that would have saved and
// cost.

import { t } from '@lingui/core/macro'
import { Link } from '@tanstack/react-router'
import type { WireFinding, WireReport, WireReportedAlert, WireRouteEdit } from '../../../features/report/schema.ts'
import { formatOrigin } from '../../../model/config-origin.ts'
import { Matcher } from '../../../model/matchers/matcher.ts'
import { Button, buttonClass } from '../../components/button/button.tsx'
import { CopyButton } from '../../components/button/copy-button.tsx'
import { CardCode } from '../../components/card/card-code.tsx'
import { cardRow, TitledCard } from '../../components/card/titled-card.tsx'
import { formatList } from '../../i18n/formats.ts'
import { moreText } from '../../i18n/terms.ts'
import { Saving, TradeOff } from './advice-outcome.tsx'
import { findingTexts, objectionTexts } from './finding-texts.ts'
import { Strip, StripAxis } from './report-charts.tsx'
import classes from './report-page.module.css'

interface AdviceListProps {
  readonly report: WireReport
  readonly isRunning: boolean
  /** Narrows the report by a matcher. */
  readonly onPick: (matcher: string) => void
}

export function AdviceList(props: AdviceListProps) {
  const alerts = props.report.alerts.filter(({ findings }) => findings.length > 0)
  if (alerts.length === 0 && props.report.unrouted.count > 0) return null
  return (
    <section>
      <h2 className={classes.heading}>{t`What to change first`}</h2>
      {alerts.length === 0 && (
        <TitledCard title={t`No findings: no alert has shown a pattern of noise often enough.`} />
      )}
      {alerts.map((alert, index) => (
        <AdviceCard key={alert.alertname} {...props} alert={alert} rank={index + 1} />
      ))}
    </section>
  )
}

/** The header has the saving of the first finding. Further findings have a heading of their own. */
function AdviceCard({
  report,
  isRunning,
  onPick,
  alert,
  rank,
}: AdviceListProps & { readonly alert: WireReportedAlert; readonly rank: number }) {
  const { alertname, findings, receivers, notifications, wakings, previous } = alert
  const [first] = findings
  if (first === undefined) return null
  // A saving means less in a chat room than on a pager.
  const names = formatList(receivers, 'conjunction')
  const burden = notifications > 0 && t`Sent to ${names}. Night-time wake-ups: ${wakings}.`
  return (
    <article aria-label={alertname}>
      <TitledCard
        title={`${rank}. ${alertname}`}
        note={[findingTexts[first.kind].name, burden].filter(Boolean).join(' · ')}
        severity="warning"
        actions={<Saving finding={first} notifications={notifications} />}
      >
        {findings.map((finding) => (
          <div key={finding.kind} className={`${cardRow} ${classes.finding}`}>
            {finding !== first && (
              <h3>
                {finding.objection ? t`Also:` : t`Or instead:`} {findingTexts[finding.kind].name}
                <Saving finding={finding} notifications={notifications} />
              </h3>
            )}
            <div>
              {finding === first && <Strip report={report} alert={alert} />}
              {finding === first && <StripAxis report={report} />}
              <p>{findingTexts[finding.kind].rule}</p>
              {/* Noise that is new may be a real fault. */}
              {finding === first && burden && previous !== undefined && notifications >= 2 * previous && (
                <mark>{t`Notifications have risen from ${previous} to ${notifications} since the previous period, so look for a cause first.`}</mark>
              )}
              <Culprits finding={finding} />
            </div>
            <div>
              <Change finding={finding} />
              <TradeOff report={report} finding={finding} />
              {finding.saved === undefined && !finding.objection && !isRunning && (
                <p className="quiet">
                  {t`Not replayed. Select only this alert, or a shorter period.`}{' '}
                  <Button
                    onClick={() => onPick(String(new Matcher('=', 'alertname', alertname)))}
                  >{t`Replay this alert`}</Button>
                </p>
              )}
            </div>
          </div>
        ))}
      </TitledCard>
    </article>
  )
}

function Culprits({ finding: { culprits, rule } }: { readonly finding: WireFinding }) {
  if (culprits === undefined) return null
  const { alerts, count } = culprits
  const worst = alerts.map(({ name, notifications }) => t`${name} (${notifications} sent)`)
  const names = [...worst, ...(count > alerts.length ? [moreText(count - alerts.length)] : [])].join(', ')
  return (
    <p className="quiet">
      {t`It comes from ${names}.`}{' '}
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
    <>
      {rule !== undefined && (
        <Lines
          caption={t`Add this to the alerting rule. If the rule already has this key, increase its value by this amount:`}
          text={rule}
        />
      )}
      {routes.map((edit) => (
        <Lines key={`${edit.part} ${edit.line}`} caption={captionOf(edit)} text={edit.paste?.lines ?? edit.yaml} />
      ))}
      {canTry && (
        <p>
          <Link to="/simulation" search={search} className={buttonClass()}>{t`Try`}</Link>
        </p>
      )}
    </>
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
      <p>{caption}</p>
      <div className={classes.lines}>
        <CardCode wraps>{text}</CardCode>
        <CopyButton text={() => text}>{t`Copy`}</CopyButton>
      </div>
    </>
  )
}
