// A menu to choose what each line of the list shows: labels in columns, and which labels it leaves out.

import { t } from '@lingui/core/macro'
import { MenuItem, MenuSection, Submenu } from '../../components/menu/menu.tsx'
import type { LabelVocabulary } from '../../filter/vocabulary.ts'
import type { AlertsView } from './alerts-view.ts'

interface DisplayMenuProps {
  readonly view: AlertsView
  readonly vocabulary: LabelVocabulary
  readonly onChange: (change: Partial<AlertsView>) => void
}

/** How many labels the menu offers for columns, and to hide. */
const maxLabels = 12

export function DisplayMenu({ view, vocabulary, onChange }: DisplayMenuProps) {
  const { columns, hidden, isCompact } = view
  // Every line begins with the name of its alert.
  const offered = vocabulary.names().flatMap(({ text }) => (text === 'alertname' ? [] : [text]))
  const sections = [
    { heading: t`Columns`, selected: columns, change: (names: readonly string[]) => onChange({ columns: names }) },
    { heading: t`Hidden labels`, selected: hidden, change: (names: readonly string[]) => onChange({ hidden: names }) },
  ]
  return (
    <Submenu label={t`Columns`}>
      <MenuSection
        aria-label={t`Density`}
        selectionMode="multiple"
        selectedKeys={isCompact ? ['compact'] : []}
        onSelectionChange={() => onChange({ isCompact: !isCompact })}
      >
        <MenuItem id="compact">{t`Compact lines`}</MenuItem>
      </MenuSection>
      {sections.map(({ heading, selected, change }) => (
        <MenuSection
          key={heading}
          heading={heading}
          selectionMode="multiple"
          selectedKeys={selected.map((name) => `${heading} ${name}`)}
          onSelectionChange={(keys) =>
            change(keys === 'all' ? selected : [...keys].map((key) => String(key).slice(heading.length + 1)))
          }
        >
          {[...new Set([...selected, ...offered.slice(0, maxLabels)])].map((name) => (
            <MenuItem key={name} id={`${heading} ${name}`}>
              {name}
            </MenuItem>
          ))}
        </MenuSection>
      ))}
    </Submenu>
  )
}
