// The alerts as a table: a row for each value of one label, and a column for each value of another. A click on a cell
// shows its alerts.

import { t } from '@lingui/core/macro'
import { useNavigate, useSearch } from '@tanstack/react-router'
import { useMemo } from 'react'
import { useAllGroups } from '../../api/queries.ts'
import { useViewAlerts } from '../../components/browser-tab/use-view-alerts.ts'
import { Button } from '../../components/button/button.tsx'
import { SelectField } from '../../components/field/select-field.tsx'
import { FilterBar } from '../../components/filter-bar/filter-bar.tsx'
import { IfCurrent } from '../../components/frame/if-current.tsx'
import { PageTitle } from '../../components/frame/page-title.tsx'
import type { LabelVocabulary } from '../../filter/vocabulary.ts'
import { alertCountText } from '../../i18n/terms.ts'
import type { SearchParams } from '../../url-search.ts'
import { defaultStates, writeAlertsView } from '../alerts/alerts-view.ts'
import { LoadingState } from '../alerts/loading-state.tsx'
import { ReceiverButton } from '../alerts/receiver-button.tsx'
import { useMissingAlerts } from '../alerts/use-missing-alerts.ts'
import { useAlertsViewModel } from '../alerts/view-model/use-alerts-view-model.ts'
import { FilterNotice } from '../alerts/views/filter-notice.tsx'
import { statesText } from '../alerts/views/filter-text.ts'
import { useFilterFaults, useUrlView } from '../alerts/views/use-views.ts'
import { countsText, toMatrix } from './matrix.ts'
import classes from './matrix-page.module.css'
import { MatrixTable } from './matrix-table.tsx'

export function MatrixPage() {
  const search = useSearch({ strict: false }) as SearchParams // parseUrlSearch returns SearchParams
  const rows = search.rows?.at(-1) ?? 'instance'
  const columns = search.columns?.at(-1) ?? 'alertname'
  const url = useUrlView()
  // On the Alerts page, to which the cells link, the parameter `columns` means something else.
  const view = { ...url.view, columns: [] }
  const { data, isFetched } = useAllGroups()
  const model = useAlertsViewModel(url.isLoading ? undefined : data, view)
  const faults = useFilterFaults(url, model.receivers)
  useViewAlerts(model, faults.isFaulty)
  const matrix = useMemo(() => toMatrix(model.alerts, { rows, columns }), [model.alerts, rows, columns])
  const navigate = useNavigate()
  const change = (changed: Partial<{ view: typeof view; rows: string; columns: string }>): void => {
    const next = { view, rows, columns, ...changed }
    const search = { ...writeAlertsView({ ...next.view, open: [] }), rows: [next.rows], columns: [next.columns] }
    void navigate({ to: '/matrix', search })
  }
  return (
    <>
      <PageTitle isHidden>{t`Matrix`}</PageTitle>
      <FilterBar
        label={t`Filter alerts`}
        chips={view.chips}
        vocabulary={model.vocabulary}
        onChange={(chips) => change({ view: { ...view, chips } })}
        search={{ text: view.search, onChange: (changed) => change({ view: { ...view, ...changed } }) }}
      >
        <ReceiverButton view={view} onRemove={() => change({ view: { ...view, receiver: '' } })} />
        {statesText(view) !== '' && (
          <Button
            variant="text"
            title={t`All active alerts`}
            onClick={() => change({ view: { ...view, states: defaultStates } })}
          >
            {statesText(view)} ×
          </Button>
        )}
      </FilterBar>
      <FilterNotice faults={faults} />
      <div className={classes.labels}>
        <SelectField
          label={t`Rows`}
          value={rows}
          onChange={(rows) => change({ rows })}
          options={namesOf(model.vocabulary, rows)}
        />
        <SelectField
          label={t`Columns`}
          value={columns}
          onChange={(columns) => change({ columns })}
          options={namesOf(model.vocabulary, columns)}
        />
        {model.alerts.length > 0 && (
          <span>
            <strong>{alertCountText(model.alerts.length)}</strong>: {countsText({ counts: model.severities })}
          </span>
        )}
        {matrix.moreColumns > 0 && (
          <span className="quiet">{t`Only the first ${matrix.columns.length} of ${matrix.columns.length + matrix.moreColumns} columns are shown.`}</span>
        )}
      </div>
      {!model.isLoaded && <LoadingState isError={data === undefined && isFetched} />}
      {model.isLoaded && model.alerts.length === 0 && (
        <IfCurrent query="groups">{faults.isFaulty ? <p>{t`Check the filter`}</p> : <NoAlerts />}</IfCurrent>
      )}
      {model.alerts.length > 0 && <MatrixTable matrix={matrix} labels={{ rows, columns }} view={view} />}
    </>
  )
}

function NoAlerts() {
  return <p>{useMissingAlerts()?.title ?? t`No matching alerts`}</p>
}

/** Returns an option for each label name. They include the chosen name even when no alert has this label. */
function namesOf(vocabulary: LabelVocabulary, chosen: string) {
  const names = new Set([chosen, ...vocabulary.names().map(({ text }) => text)])
  return [...names].sort().map((name) => ({ value: name, text: name }))
}
