// The toolbar of the Alerts page. The user chooses here which alerts the page lists, and how it groups and sorts them.

import { plural, t } from '@lingui/core/macro'
import { Link } from '@tanstack/react-router'
import { memo, useLayoutEffect, useMemo, useRef, useState } from 'react'
import { quoteRegexp } from '../../../model/matchers/matcher-sets.ts'
import type { Duration } from '../../../model/time/instant.ts'
import { useLabelCounts } from '../../api/queries.ts'
import { buttonClass } from '../../components/button/button.tsx'
import { SelectField } from '../../components/field/select-field.tsx'
import { FilterBar, type FilterBarHandle } from '../../components/filter-bar/filter-bar.tsx'
import { addChip, chipOf, matchersOf } from '../../filter/chip.ts'
import { LabelVocabulary } from '../../filter/vocabulary.ts'
import { formatNumber } from '../../i18n/formats.ts'
import { alertStateNames } from '../../i18n/terms.ts'
import { useObservable } from '../../observable.ts'
import { useServices } from '../../services.tsx'
import { useDebounced } from '../../use-debounced.ts'
import { useMediaQuery } from '../../use-media-query.ts'
import classes from './alerts-toolbar.module.css'
import { type AlertSortOrder, alertSortOrders, alertStates } from './alerts-view.ts'
import { CopyMenu } from './copy/copy-menu.tsx'
import { DisplayMenu } from './display-menu.tsx'
import { GroupByMenu } from './group-by-menu.tsx'
import { DayChart } from './overview/day-chart.tsx'
import { Overview } from './overview/overview.tsx'
import { StateIcon } from './state-badge.tsx'
import { silenceListSearch } from './view-model/listed-alerts.ts'
import type { ViewControl } from './view-model/use-alerts-view.ts'
import type { AlertsViewModel } from './view-model/use-alerts-view-model.ts'
import { ViewsMenu } from './views/views-menu.tsx'

interface AlertsToolbarProps {
  readonly control: ViewControl
  readonly model: AlertsViewModel
  /** The filter takes the focus whenever this number grows. The user may ask for that before the toolbar is loaded. */
  readonly focusRequests: number
}

const orderText: Readonly<Record<AlertSortOrder, string>> = {
  severity: t`severity`,
  newest: t`newest`,
  oldest: t`oldest`,
  name: t`name`,
}

/** After a change of the filter, the chart and the counts of labels wait this long, so that the server selects the alerts first. */
const overviewDelay: Duration = 500

export const AlertsToolbar = memo(function AlertsToolbar({ control, model, focusRequests }: AlertsToolbarProps) {
  const filterRef = useRef<FilterBarHandle>(null)
  useLayoutEffect(() => {
    if (focusRequests > 0) filterRef.current?.focus()
  }, [focusRequests])
  const { view, change } = control
  const matchers = matchersOf(view.chips)
  const isNarrow = useMediaQuery('(max-width: 720px)')
  const isValid = (matchers.length > 0 || view.receiver !== '') && matchers.length === view.chips.length
  const [hasFocus, setFocus] = useState(false)
  const hasLabelPanel = useObservable(useServices().settings.hasLabelPanel)
  const chartChips = useDebounced(view.chips, overviewDelay)
  const isSettled = useDebounced(model.selection, overviewDelay) === model.selection
  // If the list is only a window, the server counts the labels, but only while someone may look at them.
  const { data: labels } = useLabelCounts(
    model.selection !== '' && isSettled && (hasFocus || hasLabelPanel) ? model.selection : undefined,
  )
  const counted = useMemo(() => labels && LabelVocabulary.fromCounts(labels), [labels])
  const vocabulary = counted ?? model.vocabulary
  return (
    <search
      onFocus={() => setFocus(true)}
      onBlur={() => setFocus(false)}
      className={classes.toolbar}
      aria-label={t`Alerts`}
    >
      <FilterBar
        ref={filterRef}
        label={t`Filter alerts`}
        chips={view.chips}
        vocabulary={vocabulary}
        onChange={(chips) => change({ chips, open: [] })}
      >
        {isValid && model.total > 0 && (
          <Link className={buttonClass('text')} to="/silences/new" search={silenceListSearch(view)}>
            {plural(model.total, { one: 'Silence this alert', other: 'Silence these #' })}
          </Link>
        )}
        <ViewsMenu view={view} />
      </FilterBar>
      <div className={classes.options}>
        <GroupByMenu
          groupBy={view.groupBy}
          vocabulary={vocabulary}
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
        {!isNarrow && <DisplayMenu view={view} vocabulary={vocabulary} onChange={change} />}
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
        counted={counted}
        onPick={(matcher) => change({ chips: addChip(view.chips, chipOf(matcher)), open: [] })}
        chart={!isNarrow && <DayChart chips={chartChips} />}
      >
        <CopyMenu view={view} model={model} />
      </Overview>
    </search>
  )
})

/**
 * Returns an option for each receiver. If a link from a notification selects several receivers with a regular expression, this
 * expression is an additional option.
 */
function receiverOptions({ receivers }: AlertsViewModel, current: string) {
  const options = receivers.toSorted().map((name) => ({ value: quoteRegexp(name), text: name }))
  const isKnown = current === '' || options.some(({ value }) => value === current)
  return [{ value: '', text: t`all` }, ...(isKnown ? [] : [{ value: current, text: current }]), ...options]
}
