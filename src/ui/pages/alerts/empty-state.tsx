// Explains why the list on the Alerts page is empty, and offers to show other alerts.

import { t } from '@lingui/core/macro'
import { Trans } from '@lingui/react/macro'
import { Link } from '@tanstack/react-router'
import type { WireGroups } from '../../../api/tocsin/schema.ts'
import { Button, buttonClass } from '../../components/button/button.tsx'
import { CopyButton } from '../../components/button/copy-button.tsx'
import { Age, ShortTime } from '../../components/time/times.tsx'
import { formatFilters, matchersOf } from '../../filter/chip.ts'
import { alertCountText, alertStateNames } from '../../i18n/terms.ts'
import { useServices } from '../../services.tsx'
import { type AlertsView, alertStates } from './alerts-view.ts'
import classes from './empty-state.module.css'
import { useMissingAlerts } from './use-missing-alerts.ts'
import { filterByState, filterEntries, uniqueAlerts } from './view-model/entries.ts'
import type { ViewControl } from './view-model/use-alerts-view.ts'
import type { AlertsViewModel } from './view-model/use-alerts-view-model.ts'
import type { FilterFaults } from './views/filter-faults.ts'
import { filterText } from './views/filter-text.ts'

interface EmptyStateProps {
  /** Undefined unless the list is empty. */
  readonly data: WireGroups | undefined
  readonly control: ViewControl
  readonly model: AlertsViewModel
  readonly faults: FilterFaults
}

type ListProps = Pick<EmptyStateProps, 'control' | 'model'>

export function EmptyState({ data, ...props }: EmptyStateProps) {
  return data !== undefined && <Reason data={data} {...props} />
}

function Reason({ data, control, model, faults }: EmptyStateProps & { readonly data: WireGroups }) {
  const { view } = control
  const missing = useMissingAlerts()
  const hasNoAlerts = (data.window?.matching ?? data.alerts.length) === 0
  if (missing?.cause === 'old data' || (missing?.cause === 'sender' && hasNoAlerts && !faults.isFaulty)) {
    return (
      <section className={classes.empty}>
        <h2>{missing.title}</h2>
        <p>
          {t`Alerts may be firing that are not shown here.`}{' '}
          {missing.cause === 'sender' && <Link to="/status">{t`Status`}</Link>}
        </p>
      </section>
    )
  }
  if (faults.isFaulty) return <NoMatch title={t`Check the filter`} control={control} model={model} />
  if (hasNoAlerts && faults.isValid)
    return <NoAlerts title={missing?.title ?? t`All quiet`} lastResolved={data.lastEnded} view={view} />
  const isFiltered = view.chips.length > 0 || view.search + view.receiver !== ''
  if (isFiltered && alertStates.every((state) => model.counts[state] === 0))
    return <NoMatch title={missing?.title ?? t`No matching alerts`} control={control} model={model} />
  return <NoneInState control={control} model={model} />
}

interface NoAlertsProps {
  readonly title: string
  readonly lastResolved: string | undefined
  readonly view: AlertsView
}

function NoAlerts({ title, lastResolved, view }: NoAlertsProps) {
  return (
    <section className={classes.empty}>
      <h2>{title}</h2>
      <AppliedFilter view={view} />
      <SilenceSearched view={view} />
      {lastResolved === undefined ? (
        <FirstAlert />
      ) : (
        <p>
          <Trans>
            No alerts are firing. The last one resolved <Age at={lastResolved} /> ago, at{' '}
            <ShortTime at={lastResolved} />.
          </Trans>
        </p>
      )}
    </section>
  )
}

function AppliedFilter({ view }: { readonly view: AlertsView }) {
  const text = filterText(view)
  return text !== '' && <p className="quiet">{text}</p>
}

/** Someone who searches for a healthy host may be about to reboot it. The form asks for the label of the text. */
function SilenceSearched({ view: { search, chips } }: { readonly view: AlertsView }) {
  if (search === '') return null
  return (
    <p>
      <Link className={buttonClass()} to="/silences/new" search={{ filter: [...formatFilters(chips), search] }}>
        {t`Silence “${search}”…`}
      </Link>
    </p>
  )
}

/** Shows a new operator how to send the first alert. */
function FirstAlert() {
  const { client } = useServices()
  // Without other labels, the alert goes to the default receiver.
  const command = `curl -H 'Content-Type: application/json' ${client.urlOf('api/v2/alerts')} -d '[{"labels":{"alertname":"Hello"}}]'`
  return (
    <>
      <p>{t`No alert has been received yet. Add this server to the Prometheus configuration, or send a test alert:`}</p>
      <pre className={classes.command}>{command}</pre>
      <CopyButton text={() => command}>{t`Copy`}</CopyButton>
    </>
  )
}

/** Offers to remove each matcher, and shows how many alerts would match without it. */
function NoMatch({ title, control: { view, change }, model }: ListProps & { readonly title: string }) {
  const offers = view.chips.map((removed) => {
    const chips = view.chips.filter((chip) => chip !== removed)
    const matching = filterEntries(model.all, { ...view, matchers: matchersOf(chips) })
    return { removed, chips, count: uniqueAlerts(filterByState(matching, view.states)).length }
  })
  return (
    <section className={classes.empty}>
      <h2>{title}</h2>
      <AppliedFilter view={view} />
      <SilenceSearched view={view} />
      {view.receiver !== '' && (
        <p>
          <Button onClick={() => change({ receiver: '' })}>{t`Show all receivers`}</Button>
        </p>
      )}
      {view.search !== '' && (
        <p>
          <Button onClick={() => change({ search: '' })}>{t`Search without “${{ search: view.search }}”`}</Button>
        </p>
      )}
      {offers.map(({ removed, chips, count }) => (
        <p key={removed.text}>
          <Button onClick={() => change({ chips })}>
            <Trans>
              Show without <span className="mono">{removed.text}</span>
            </Trans>
          </Button>{' '}
          {model.selection === '' && <span className="quiet">{alertCountText(count)}</span>}
        </p>
      ))}
    </section>
  )
}

/** Says that no alert is in the chosen states, and offers to show the alerts in other states. */
function NoneInState({ control: { view, change }, model }: ListProps) {
  const others = alertStates.filter((state) => !view.states.has(state) && model.counts[state] > 0)
  return (
    <section className={classes.empty}>
      <h2>{view.states.has('active') ? t`No active alerts` : t`No alerts in these states`}</h2>
      <AppliedFilter view={view} />
      {others.map((state) => (
        <p key={state}>
          <Button onClick={() => change({ states: view.states.union(new Set([state])) })}>
            {t`Show ${{ count: model.counts[state] }} ${{ state: alertStateNames[state] }}`}
          </Button>
        </p>
      ))}
    </section>
  )
}
