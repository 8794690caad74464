// The overview above the list: how many alerts have each severity, and each value of the most informative labels. A
// click on one of them filters the alerts.

import { t } from '@lingui/core/macro'
import { type MouseEvent, type ReactNode, useMemo } from 'react'
import type { WireSeverityCounts } from '../../../../api/tocsin/window/window-schema.ts'
import type { WireAlert } from '../../../../api/v2/schema.ts'
import { shortenValues } from '../../../../model/labels/shorten-values.ts'
import { Matcher } from '../../../../model/matchers/matcher.ts'
import { severities, severityOf } from '../../../alerts/severity.ts'
import { LabelVocabulary } from '../../../filter/vocabulary.ts'
import { formatNumber } from '../../../i18n/formats.ts'
import { moreText, severityNames } from '../../../i18n/terms.ts'
import { rankLabels } from './label-ranking.ts'
import classes from './overview.module.css'
import { severityMatcher } from './severity-matcher.ts'

interface OverviewProps {
  /** The alerts in the list, each only once. */
  readonly alerts: readonly WireAlert[]
  readonly onPick: (matcher: Matcher) => void
}

interface SeveritiesProps extends OverviewProps {
  /** The number of alerts by severity, including those that the server has not sent. */
  readonly counts: WireSeverityCounts
}

interface LabelPanelProps extends SeveritiesProps {
  /** The labels of all alerts, if the list does not have all of them. */
  readonly counted: LabelVocabulary | undefined
}

/** @param props.unanswered those of `counts` that need someone */
export function Severities({
  alerts,
  counts,
  unanswered,
  onPick,
}: SeveritiesProps & { readonly unanswered: WireSeverityCounts }) {
  const bySeverity = useMemo(() => Map.groupBy(alerts, ({ labels }) => severityOf(labels)), [alerts])
  return (
    <span className={classes.severities}>
      {severities.map((severity) => {
        if (counts[severity] === 0) return null
        // Without alerts of this severity in the list, the matcher selects the usual value of the label.
        const found = bySeverity.get(severity)?.map(({ labels }) => labels) ?? [{ severity }]
        const matcher = severityMatcher(severity, found)
        return (
          <PickButton key={severity} matcher={matcher} onPick={onPick} severity={severity}>
            <strong className="figures">{formatNumber(counts[severity])}</strong> {severityNames[severity]}
            {unanswered[severity] < counts[severity] && (
              <>, {t`${{ count: formatNumber(unanswered[severity]) }} unanswered`}</>
            )}
          </PickButton>
        )
      })}
    </span>
  )
}

const maxValueLength = 28

export function LabelPanel({ alerts, counts, counted, onPick }: LabelPanelProps) {
  const total = severities.reduce((sum, severity) => sum + counts[severity], 0)
  const labels = useMemo(
    () => rankLabels(counted ?? new LabelVocabulary(() => alerts.map(({ labels }) => labels)), total),
    [alerts, counted, total],
  )
  if (labels.length === 0) return <p className="quiet">{t`No label distinguishes these alerts.`}</p>
  return (
    <dl className={classes.panel} aria-label={t`Label counts`}>
      {labels.map(({ name, values, hidden }) => {
        const shorten = shortenValues(
          values.map(({ text }) => text),
          maxValueLength,
        )
        return (
          <div key={name}>
            <dt>{name}</dt>
            {values.map(({ text, count }) => (
              <dd key={text}>
                <PickButton matcher={new Matcher('=', name, text)} onPick={onPick}>
                  <span className={classes.value}>{shorten(text)}</span>{' '}
                  <span className="figures quiet">{formatNumber(count)}</span>
                </PickButton>
              </dd>
            ))}
            {hidden > 0 && <dd className={classes.hidden}>{moreText(hidden)}</dd>}
          </div>
        )
      })}
    </dl>
  )
}

interface PickButtonProps extends Pick<OverviewProps, 'onPick'> {
  readonly matcher: Matcher
  readonly severity?: string
  readonly children: ReactNode
}

/** Filters by a matcher. With a modifier key, excludes the alerts that match it. */
function PickButton({ matcher, severity, onPick, children }: PickButtonProps) {
  const pick = (event: MouseEvent): void => {
    const isExcluded = event.altKey || event.ctrlKey || event.metaKey || event.shiftKey
    onPick(isExcluded ? negate(matcher) : matcher)
  }
  return (
    <button
      type="button"
      className={classes.pick}
      data-severity={severity}
      title={t`Click to filter by ${{ matcher: String(matcher) }}, Shift-click to exclude it`}
      onClick={pick}
    >
      {children}
    </button>
  )
}

/** @param matcher a matcher of type `=` or `=~` */
function negate({ type, name, value }: Matcher): Matcher {
  return new Matcher(type === '=' ? '!=' : '!~', name, value)
}
