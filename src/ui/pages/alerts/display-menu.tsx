// The menu items to choose what each line of the list shows: labels in columns, and which labels it leaves out.

import { t } from '@lingui/core/macro'
import { MenuItem, MenuSection } from '../../components/menu/menu.tsx'
import type { LabelVocabulary } from '../../filter/vocabulary.ts'
import type { AlertsView } from './alerts-view.ts'
import { LabelMenu } from './label-menu.tsx'

interface DisplayMenuProps {
  readonly view: AlertsView
  readonly vocabulary: LabelVocabulary
  readonly onChange: (change: Partial<AlertsView>) => void
}

export function DisplayMenu({ view, vocabulary, onChange }: DisplayMenuProps) {
  // Every line begins with the name of its alert.
  const names = vocabulary.names().flatMap(({ text }) => (text === 'alertname' ? [] : [text]))
  return (
    <>
      <LabelMenu label={t`Columns`} names={names} chosen={view.columns} onChange={(columns) => onChange({ columns })}>
        <MenuSection
          aria-label={t`Density`}
          selectionMode="multiple"
          selectedKeys={view.isCompact ? ['compact'] : []}
          onSelectionChange={() => onChange({ isCompact: !view.isCompact })}
        >
          <MenuItem id="compact">{t`Compact lines`}</MenuItem>
        </MenuSection>
      </LabelMenu>
      <LabelMenu
        label={t`Hidden labels`}
        names={names}
        chosen={view.hidden}
        onChange={(hidden) => onChange({ hidden })}
      />
    </>
  )
}
