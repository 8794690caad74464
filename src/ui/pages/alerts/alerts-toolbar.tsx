// The toolbar of the Alerts page. The user chooses here which alerts the page lists, and how it groups and sorts them.

import { plural, t } from '@lingui/core/macro'
import { Link } from '@tanstack/react-router'
import type { Ref } from 'react'
import { buttonClass } from '../../components/button/button.tsx'
import { SelectField } from '../../components/field/select-field.tsx'
import { FilterBar, type FilterBarHandle } from '../../components/filter-bar/filter-bar.tsx'
import { silenceSearch } from '../../filter/alert-links.ts'
import { addChip, chipOf, matchersOf } from '../../filter/chip.ts'
import { quoteRegexp } from '../../filter/matchers-for-labels.ts'
import { formatNumber } from '../../i18n/formats.ts'
import { alertStateNames } from '../../i18n/terms.ts'
import { useMediaQuery } from '../../use-media-query.ts'
import classes from './alerts-toolbar.module.css'
import { type AlertSortOrder, alertSortOrders, alertStates } from './alerts-view.ts'
import { CopyMenu } from './copy/copy-menu.tsx'
import { DisplayMenu } from './display-menu.tsx'
import { GroupByMenu } from './group-by-menu.tsx'
import { DayChart } from './overview/day-chart.tsx'
import { Overview } from './overview/overview.tsx'
import { StateIcon } from './state-badge.tsx'
import type { ViewControl } from './view-model/use-alerts-view.ts'
import type { AlertsViewModel } from './view-model/use-alerts-view-model.ts'
import { ViewsMenu } from './views/views-menu.tsx'

interface AlertsToolbarProps {
  readonly control: ViewControl
  readonly model: AlertsViewModel
  readonly filterRef: Ref<FilterBarHandle>
}

const orderText: Readonly<Record<AlertSortOrder, string>> = {
  severity: t`severity`,
  newest: t`newest`,
  oldest: t`oldest`,
  name: t`name`,
}

export function AlertsToolbar({ control, model, filterRef }: AlertsToolbarProps) {
  const { view, change } = control
  const matchers = matchersOf(view.chips)
  const isNarrow = useMediaQuery('(max-width: 720px)')
  const isValid = matchers.length > 0 && matchers.length === view.chips.length
  return (
    <search className={classes.toolbar} aria-label={t`Alerts`}>
      <FilterBar
        ref={filterRef}
        label={t`Filter alerts`}
        chips={view.chips}
        vocabulary={model.vocabulary}
        onChange={(chips) => change({ chips, open: [] })}
      >
        {isValid && model.total > 0 && (
          <Link className={buttonClass('text')} to="/silences/new" search={silenceSearch(matchers)}>
            {plural(model.total, { one: 'Silence this alert', other: 'Silence these #' })}
          </Link>
        )}
        <ViewsMenu view={view} />
      </FilterBar>
      <div className={classes.options}>
        <GroupByMenu
          groupBy={view.groupBy}
          vocabulary={model.vocabulary}
          onChange={(groupBy) => change({ groupBy, open: [] })}
        />
        <SelectField
          label={t`Receiver`}
          value={view.receiver}
          onChange={(receiver) => change({ receiver, open: [] })}
          options={receiverOptions(model, view.receiver)}
        />
        <SelectField
          label={t`Sort by`}
          value={view.order}
          onChange={(order) => change({ order })}
          options={alertSortOrders.map((order) => ({ value: order, text: orderText[order] }))}
        />
        {!isNarrow && <DisplayMenu view={view} vocabulary={model.vocabulary} onChange={change} />}
        <fieldset className={classes.states}>
          <legend className="visually-hidden">{t`States`}</legend>
          {alertStates.map((state) => (
            <label key={state} className={classes.state}>
              <input
                type="checkbox"
                checked={view.states.has(state)}
                onChange={() => change({ states: view.states.symmetricDifference(new Set([state])), open: [] })}
              />
              <StateIcon state={state} />
              {alertStateNames[state]} <span className="figures quiet">{formatNumber(model.counts[state])}</span>
            </label>
          ))}
        </fieldset>
      </div>
      <Overview
        alerts={model.alerts}
        counts={model.severities}
        onPick={(matcher) => change({ chips: addChip(view.chips, chipOf(matcher)), open: [] })}
        chart={!isNarrow && <DayChart chips={view.chips} />}
      >
        <CopyMenu view={view} model={model} />
      </Overview>
    </search>
  )
}

/**
 * Returns an option for each receiver. If a link from a notification selects several receivers with a regular expression, this
 * expression is an additional option.
 */
function receiverOptions({ all }: AlertsViewModel, current: string) {
  const names = [...new Set(all.map(({ group }) => group.receiver))].sort()
  const options = names.map((name) => ({ value: quoteRegexp(name), text: name }))
  const isKnown = current === '' || options.some(({ value }) => value === current)
  return [{ value: '', text: t`all` }, ...(isKnown ? [] : [{ value: current, text: current }]), ...options]
}
