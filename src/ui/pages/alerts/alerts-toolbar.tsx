// The toolbar of the Alerts page. The user chooses here which alerts the page lists, and how it groups and sorts them.

import { plural, t } from '@lingui/core/macro'
import { Link } from '@tanstack/react-router'
import { memo, type Ref, Suspense, useMemo, useState } from 'react'
import type { Matcher } from '../../../model/matchers/matcher.ts'
import { matcherText } from '../../../model/matchers/typed-matchers.ts'
import { wildcardFor } from '../../../model/matchers/wildcards.ts'
import type { Duration } from '../../../model/time/instant.ts'
import { useLabelCounts } from '../../api/queries.ts'
import { Button, buttonClass } from '../../components/button/button.tsx'
import { FilterBar, type FilterBarHandle } from '../../components/filter-bar/filter-bar.tsx'
import { addChip, chipOf, matchersOf } from '../../filter/chip.ts'
import { labelOf } from '../../filter/labels.ts'
import { LabelVocabulary } from '../../filter/vocabulary.ts'
import { capitalized, formatNumber } from '../../i18n/formats.ts'
import { alertStateNames } from '../../i18n/terms.ts'
import { lazyPart } from '../../loading/lazy-part.ts'
import { useObservable } from '../../observable.ts'
import { useServices } from '../../services.tsx'
import { useDebounced } from '../../use-debounced.ts'
import classes from './alerts-toolbar.module.css'
import { alertStates } from './alerts-view.ts'
import { LabelPanel, Severities } from './overview/overview.tsx'
import { ReceiverButton } from './receiver-button.tsx'
import { silenceListSearch } from './view-model/listed-alerts.ts'
import type { ViewControl } from './view-model/use-alerts-view.ts'
import type { AlertsViewModel } from './view-model/use-alerts-view-model.ts'

interface AlertsToolbarProps {
  readonly control: ViewControl
  readonly model: AlertsViewModel
  readonly selected: ReadonlySet<string>
  readonly filterRef: Ref<FilterBarHandle>
  /** The menu and the chart load only after the browser has drawn the alerts. */
  readonly isPainted: boolean
}

/**
 * After a change of the filter, the chart and the counts of labels wait this long, so that the server selects the
 * alerts first.
 */
const overviewDelay: Duration = 500

const ViewMenu = lazyPart(async () => (await import('./view-menu.tsx')).ViewMenu)
const DayChart = lazyPart(async () => (await import('./overview/day-chart.tsx')).DayChart)

export const AlertsToolbar = memo(function AlertsToolbar(props: AlertsToolbarProps) {
  const { control, model, selected, filterRef, isPainted } = props
  const { view, change } = control
  const matchers = matchersOf(view.chips)
  const isValid = (matchers.length > 0 || view.search + view.receiver !== '') && matchers.length === view.chips.length
  const [hasFocus, setFocus] = useState(false)
  const { settings } = useServices()
  const hasChart = useObservable(settings.hasChart)
  const hasLabelPanel = useObservable(settings.hasLabelPanel)
  const chartChips = useDebounced(view.chips, overviewDelay)
  const isSettled = useDebounced(model.selection, overviewDelay) === model.selection
  // If the list is only a window, the server counts the labels, but only while someone may look at them.
  const { data: labels } = useLabelCounts(
    model.selection !== '' && isSettled && (hasFocus || hasLabelPanel) ? model.selection : undefined,
  )
  const counted = useMemo(() => labels && LabelVocabulary.fromCounts(labels), [labels])
  const vocabulary = counted ?? model.vocabulary
  const pick = (matcher: Matcher): void => change({ chips: addChip(view.chips, chipOf(matcher)), open: [] })
  const valuesOf = (name: string) => (model.received ?? []).map(({ labels }) => labelOf(labels, name))
  // The usual view needs no checkbox for the active alerts, nor one for a rare state that no alert has.
  const isUsual = view.states.size === 1 && view.states.has('active')
  const offeredStates = alertStates.filter(
    (state) => !isUsual || state === 'silenced' || (state !== 'active' && model.counts[state] > 0),
  )
  const overview = { alerts: model.alerts, counts: model.severities, onPick: pick }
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
        search={{ text: view.search, onChange: (changed) => change({ ...changed, open: [] }) }}
      >
        <ReceiverButton view={view} onRemove={() => change({ receiver: '', open: [] })} />
        {view.chips.map((chip) => {
          const meant = chip.matcher && wildcardFor(chip.matcher, () => valuesOf(chip.matcher.name))
          const replace = () =>
            change({ chips: view.chips.map((each) => (each === chip && meant ? chipOf(meant) : each)) })
          return meant && <Button key={chip.text} onClick={replace}>{t`Did you mean ${matcherText(meant)}?`}</Button>
        })}
        {isValid && model.total > 0 && (
          <Link className={buttonClass('text')} to="/silences/new" search={silenceListSearch(view)}>
            {plural(model.total, { one: 'Silence this alert', other: 'Silence these #' })}
          </Link>
        )}
      </FilterBar>
      <Suspense>
        {isPainted && <ViewMenu control={control} model={model} selected={selected} vocabulary={vocabulary} />}
      </Suspense>
      <div className={classes.options} data-toolbar>
        <Severities {...overview} unanswered={model.unanswered} />
        <fieldset className={classes.states}>
          <legend className="visually-hidden">{t`States`}</legend>
          {offeredStates.map((state) => (
            <label key={state} className={classes.state}>
              <input
                type="checkbox"
                checked={view.states.has(state)}
                onChange={() => change({ states: view.states.symmetricDifference(new Set([state])), open: [] })}
              />
              {capitalized(alertStateNames[state])}{' '}
              {model.isLoaded && <span className="figures quiet">{formatNumber(model.counts[state])}</span>}
            </label>
          ))}
        </fieldset>
      </div>
      <Suspense>{hasChart && isPainted && <DayChart chips={chartChips} />}</Suspense>
      {hasLabelPanel && <LabelPanel {...overview} counted={counted} />}
    </search>
  )
})
