// The one menu of the Alerts page: saved views, the grouping, the order, the receiver, the columns, other displays, and
// copying.

import { t } from '@lingui/core/macro'
import { useNavigate } from '@tanstack/react-router'
import { useState } from 'react'
import { quoteRegexp } from '../../../model/matchers/matcher-sets.ts'
import { MenuButton, MenuItem, MenuSection } from '../../components/menu/menu.tsx'
import { Choices } from '../../components/menu/submenu.tsx'
import type { LabelVocabulary } from '../../filter/vocabulary.ts'
import { useObservable } from '../../observable.ts'
import { useServices } from '../../services.tsx'
import { type AlertSortOrder, alertSortOrders, writeAlertsView } from './alerts-view.ts'
import { CopyMenu } from './copy/copy-menu.tsx'
import { DisplayMenu } from './display-menu.tsx'
import { GroupByMenu } from './group-by-menu.tsx'
import type { ViewControl } from './view-model/use-alerts-view.ts'
import type { AlertsViewModel } from './view-model/use-alerts-view-model.ts'
import { useCurrentView, useWallSearch } from './views/use-views.ts'
import { ViewsDialog } from './views/views-dialog.tsx'
import { SavedViews } from './views/views-menu.tsx'

interface ViewMenuProps {
  readonly control: ViewControl
  readonly model: AlertsViewModel
  readonly selected: ReadonlySet<string>
  readonly vocabulary: LabelVocabulary
}

const orderTexts: Readonly<Record<AlertSortOrder, string>> = {
  severity: t`Severity`,
  newest: t`Newest`,
  oldest: t`Oldest`,
  name: t`Name`,
}

export function ViewMenu({ control: { view, change }, model, selected, vocabulary }: ViewMenuProps) {
  const current = useCurrentView(view)
  const wallSearch = useWallSearch(view)
  const [isDialogOpen, setDialogOpen] = useState(false)
  const navigate = useNavigate()
  const search = writeAlertsView({ ...view, columns: [], open: [] })
  const receivers = model.receivers.toSorted().map((name) => ({ value: quoteRegexp(name), text: name }))
  return (
    <>
      <MenuButton
        label={current === undefined ? t`View` : t`View: ${current.name}`}
        variant="secondary"
        button={
          <>
            {current?.name ?? t`View`} <span aria-hidden="true">▾</span>
          </>
        }
      >
        <SavedViews current={current} />
        <MenuSection aria-label={t`The list`}>
          <GroupByMenu
            groupBy={view.groupBy}
            vocabulary={vocabulary}
            onChange={(groupBy) => change({ groupBy, open: [] })}
          />
          <Choices
            label={t`Sort by`}
            value={view.order}
            options={alertSortOrders.map((value) => ({ value, text: orderTexts[value] }))}
            onChange={(order) => change({ order })}
          />
          <Choices
            label={t`Receiver`}
            value={view.receiver}
            options={[{ value: '', text: t`All` }, ...receivers]}
            onChange={(receiver) => change({ receiver, open: [] })}
          />
          <DisplayMenu view={view} vocabulary={vocabulary} onChange={change} />
        </MenuSection>
        <Panels />
        <MenuSection aria-label={t`Actions`}>
          <MenuItem onAction={() => void navigate({ to: '/matrix', search })}>{t`Show as a matrix`}</MenuItem>
          <MenuItem
            onAction={() => void navigate({ to: '/wall', search: wallSearch })}
          >{t`Show on a wall display`}</MenuItem>
          <CopyMenu view={view} model={model} selected={selected} />
          <MenuItem onAction={() => setDialogOpen(true)}>{t`Save or delete views…`}</MenuItem>
        </MenuSection>
      </MenuButton>
      {isDialogOpen && <ViewsDialog view={view} onClose={() => setDialogOpen(false)} />}
    </>
  )
}

/** What the user can show above the list. The browser remembers it. */
function Panels() {
  const { hasChart, hasLabelPanel } = useServices().settings
  const chart = useObservable(hasChart)
  const labels = useObservable(hasLabelPanel)
  return (
    <MenuSection
      aria-label={t`Overview`}
      selectionMode="multiple"
      shouldCloseOnSelect
      selectedKeys={[...(chart ? ['chart'] : []), ...(labels ? ['labels'] : [])]}
    >
      <MenuItem id="chart" onAction={() => hasChart.set(!chart)}>{t`Chart of the last day`}</MenuItem>
      <MenuItem id="labels" onAction={() => hasLabelPanel.set(!labels)}>{t`Label counts`}</MenuItem>
    </MenuSection>
  )
}
