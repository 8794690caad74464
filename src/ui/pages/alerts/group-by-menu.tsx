// A menu to choose how the page groups the alerts: like the routes, not at all, or by labels.

import { t } from '@lingui/core/macro'
import { MenuItem, MenuSection, Submenu } from '../../components/menu/menu.tsx'
import type { LabelVocabulary } from '../../filter/vocabulary.ts'

interface GroupByMenuProps {
  /** The label names to group by. Undefined means the server's groups, which the routes define. */
  readonly groupBy: readonly string[] | undefined
  readonly vocabulary: LabelVocabulary
  readonly onChange: (groupBy: readonly string[] | undefined) => void
}

const maxLabels = 40

export function GroupByMenu({ groupBy, vocabulary, onChange }: GroupByMenuProps) {
  const current = groupBy === undefined ? t`route` : groupBy.length === 0 ? t`none` : groupBy.join(', ')
  return (
    <Submenu label={t`Group by`} value={current}>
      <MenuSection
        aria-label={t`Grouping`}
        selectionMode="single"
        selectedKeys={groupBy === undefined ? ['route'] : groupBy.length === 0 ? ['none'] : []}
        onSelectionChange={(keys) => onChange([...keys].includes('none') ? [] : undefined)}
      >
        <MenuItem id="route">{t`Route (as notified)`}</MenuItem>
        <MenuItem id="none">{t`None`}</MenuItem>
      </MenuSection>
      <MenuSection
        aria-label={t`Labels`}
        selectionMode="multiple"
        selectedKeys={groupBy ?? []}
        onSelectionChange={(keys) => onChange(keys === 'all' || keys.size === 0 ? [] : [...keys].map(String))}
      >
        {offeredNames(groupBy ?? [], vocabulary).map((name) => (
          <MenuItem key={name} id={name}>
            {name}
          </MenuItem>
        ))}
      </MenuSection>
    </Submenu>
  )
}

/** Returns the label names for the menu. They include the chosen names even when no alert has these labels. */
function offeredNames(chosen: readonly string[], vocabulary: LabelVocabulary): readonly string[] {
  const frequent = vocabulary.names().slice(0, maxLabels)
  return [...new Set(['alertname', ...chosen, ...frequent.map(({ text }) => text)])]
}
