// A menu with the views that have names. It also opens the dialog in which the user saves and deletes views.

import { t } from '@lingui/core/macro'
import { useNavigate } from '@tanstack/react-router'
import { useState } from 'react'
import type { WireView } from '../../../../api/tocsin/views-schema.ts'
import { MenuButton, MenuItem, MenuSection } from '../../../components/menu/menu.tsx'
import { type AlertsView, writeAlertsView } from '../alerts-view.ts'
import { toAlertsView } from './named-view.ts'
import { useCurrentView, useViews } from './use-views.ts'
import { ViewsDialog } from './views-dialog.tsx'

export function ViewsMenu({ view }: { readonly view: AlertsView }) {
  const { shared, own } = useViews()
  const [isDialogOpen, setDialogOpen] = useState(false)
  const navigate = useNavigate()
  const current = useCurrentView(view)
  /**
   * The URL of a shared view contains only its name, so that links to the view follow later changes. The URL of one of the user's own views
   * contains the whole view, because other people do not have it.
   */
  const showShared = ({ name }: WireView) => navigate({ to: '/alerts', search: { view: [name] } })
  const showOwn = (own: WireView) => navigate({ to: '/alerts', search: writeAlertsView(toAlertsView(own)) })
  return (
    <>
      <MenuButton
        label={current === undefined ? t`Views` : t`View: ${current.name}`}
        variant="icon"
        button={
          <>
            {current?.name ?? t`Views`} <span aria-hidden="true">▾</span>
          </>
        }
      >
        <MenuSection aria-label={t`All alerts`}>
          <MenuItem onAction={() => void navigate({ to: '/alerts', search: {} })}>{t`All active alerts`}</MenuItem>
        </MenuSection>
        {shared.length > 0 && (
          <ViewsSection label={t`Views for everyone`} views={shared} current={current} onSelect={showShared} />
        )}
        {own.length > 0 && <ViewsSection label={t`Your views`} views={own} current={current} onSelect={showOwn} />}
        <MenuSection aria-label={t`Actions`}>
          <MenuItem onAction={() => setDialogOpen(true)}>{t`Save or delete views…`}</MenuItem>
        </MenuSection>
      </MenuButton>
      {isDialogOpen && <ViewsDialog view={view} onClose={() => setDialogOpen(false)} />}
    </>
  )
}

interface ViewsSectionProps {
  readonly label: string
  readonly views: readonly WireView[]
  readonly current: WireView | undefined
  readonly onSelect: (view: WireView) => void
}

function ViewsSection({ label, views, current, onSelect }: ViewsSectionProps) {
  const selected = views.filter((view) => view === current)
  return (
    <MenuSection
      aria-label={label}
      selectionMode="single"
      selectedKeys={selected.map(({ name }) => `${label} ${name}`)}
    >
      {views.map((view) => (
        <MenuItem key={view.name} id={`${label} ${view.name}`} onAction={() => onSelect(view)}>
          {view.name}
        </MenuItem>
      ))}
    </MenuSection>
  )
}
