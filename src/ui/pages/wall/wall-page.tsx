// The wall display: the alerts of a view in large type, for a screen that no one operates. It warns when its alerts may
// be out of date.

import { t } from '@lingui/core/macro'
import { type CSSProperties, useMemo } from 'react'
import { type Duration, second } from '../../../model/time/instant.ts'
import { severities } from '../../alerts/severity.ts'
import { useGroupsWindow } from '../../api/queries.ts'
import { useIsCurrent } from '../../api/use-is-current.ts'
import { useViewAlerts } from '../../components/browser-tab/use-view-alerts.ts'
import { PageTitle } from '../../components/frame/page-title.tsx'
import { formatTimeOfDay } from '../../components/time/format-time.ts'
import { useNow } from '../../components/time/times.tsx'
import { formatNumber } from '../../i18n/formats.ts'
import { alertStateNames, severityNames } from '../../i18n/terms.ts'
import { useObservable } from '../../observable.ts'
import { useServices } from '../../services.tsx'
import { alertStates } from '../alerts/alerts-view.ts'
import { useMissingAlerts } from '../alerts/use-missing-alerts.ts'
import { type AlertsViewModel, useAlertsViewModel } from '../alerts/view-model/use-alerts-view-model.ts'
import { isOtherWindow, windowParameters, windowStep } from '../alerts/view-model/window-parameters.ts'
import { filterText } from '../alerts/views/filter-text.ts'
import { useCurrentView, useFilterFaults, useUrlView } from '../alerts/views/use-views.ts'
import { useProblems } from '../status/use-problems.ts'
import { useReloadAfterUpgrade } from './use-reload-after-upgrade.ts'
import { useWakeLock } from './use-wake-lock.ts'
import { WallLine } from './wall-line.tsx'
import classes from './wall-page.module.css'
import { wallPage } from './wall-pages.ts'
import { wallTitles } from './wall-titles.ts'
import { WallWarning } from './wall-warning.tsx'

/** The wall display also polls by itself, so that its alerts do not wait for a slow request of another kind. */
const refetchInterval: Duration = 15 * second

export function WallPage() {
  const url = useUrlView()
  const { view: inUrl, isLoading } = url
  // A line has one name and one colour, so it counts only alerts that have both in common.
  const view = useMemo(
    () => ({ ...inUrl, groupBy: [...new Set(['alertname', ...(inUrl.groupBy ?? []), 'severity'])] }),
    [inUrl],
  )
  const parameters = windowParameters(view, { size: windowStep, expanded: new Set(), isCriticalFirst: true })
  const { data, isError } = useGroupsWindow(parameters, { refetchInterval })
  const isOther = data?.window !== undefined && isOtherWindow(data.parameters, parameters)
  const model = useAlertsViewModel(isLoading || isOther ? undefined : data, view)
  const faults = useFilterFaults(url, model.receivers)
  const viewName = useCurrentView(inUrl)?.name
  useViewAlerts(model, faults.isFaulty, viewName)
  const filter = [viewName, filterText(view)].filter(Boolean).join(' · ')
  useReloadAfterUpgrade()
  const now = useNow()
  const { items, lines, number, count } = wallPage(model.groups, now)
  const titleOf = useMemo(() => wallTitles(model.groups), [model.groups])
  const problems = useProblems()
  const isCurrent = useIsCurrent('operation', 'receiver-records', 'dead-letters', 'views')
  const missing = useMissingAlerts()
  const hasNoAlerts = alertStates.every((state) => model.counts[state] === 0)
  const isQuiet = isCurrent && missing === undefined && faults.isValid && problems.count === 0 && hasNoAlerts
  const emptyText = (): string => {
    if (!isCurrent) return t`No current data`
    if (faults.isFaulty) return t`Check the filter`
    if (missing !== undefined && (missing.cause !== 'start' || hasNoAlerts)) return missing.title
    if (isQuiet) return t`All quiet`
    return view.states.has('active') ? t`No active alerts` : t`No alerts in these states`
  }
  return (
    // A browser's translation replaces text nodes, and React fails when it later removes one.
    <div className={classes.wall} translate="no">
      <PageTitle isHidden>{t`Wall`}</PageTitle>
      <WallWarning dataFrom={data?.now} />
      <header className={classes.header}>
        <Counts model={model} problems={problems.text} />
        {data?.window !== undefined && model.groupCount < data.window.groups && (
          <span className="quiet">{t`first ${model.groupCount} of ${data.window.groups} groups`}</span>
        )}
        {count > 1 && <span className="quiet">{t`page ${number} of ${count}`}</span>}
        <TimeOfDay />
        {filter !== '' && <p className={classes.filter}>{filter}</p>}
        {faults.isFaulty && (
          <p role="alert" className={classes.fault}>
            {[...faults.unknownNames, ...faults.invalidMatchers].join(' ')}
          </p>
        )}
      </header>
      <div className={classes.lines}>
        <ul style={{ '--lines': lines } as CSSProperties}>
          {items.map((group) => (
            <WallLine key={group.id} group={group} title={titleOf(group)} />
          ))}
        </ul>
        {!model.isLoaded && (
          <p className="quiet">
            {isError ? t`The alerts could not be loaded yet. The page keeps trying.` : t`Loading alerts`}
          </p>
        )}
        {model.isLoaded && items.length === 0 && (
          <p className={classes.empty} data-quiet={isQuiet}>
            {emptyText()}
          </p>
        )}
      </div>
      <WakeLockNote />
    </div>
  )
}

/** The number of alerts by severity, and all that keeps alerts from people. */
function Counts({ model, problems }: { readonly model: AlertsViewModel; readonly problems: string }) {
  const suppressed = alertStates.filter((state) => state !== 'active' && model.counts[state] > 0)
  const { undelivered } = model
  return (
    <span className={classes.counts}>
      {severities.map((severity) => {
        const count = model.severities[severity]
        return (
          count > 0 && (
            <span key={severity} data-severity={severity}>
              <strong className="figures">{formatNumber(count)}</strong> {severityNames[severity]}
            </span>
          )
        )
      })}
      {suppressed.map((state) => (
        <span key={state}>
          <strong className="figures">{formatNumber(model.counts[state])}</strong> {alertStateNames[state]}
        </span>
      ))}
      {undelivered > 0 && <strong data-severity="critical">{t`${undelivered} not delivered`}</strong>}
      {problems !== '' && <span data-severity="critical">{problems}</span>}
    </span>
  )
}

/** Shows seconds, so everyone sees that the display is not frozen. */
function TimeOfDay() {
  const zone = useObservable(useServices().settings.timeZone)
  return (
    <span className="figures">
      {formatTimeOfDay(useNow(), zone)}
      {zone === 'UTC' && ' UTC'}
    </span>
  )
}

function WakeLockNote() {
  return useWakeLock() ? null : (
    <footer
      className={classes.note}
    >{t`This screen may turn off: browsers keep it on only if the page is served over HTTPS.`}</footer>
  )
}
