// A menu to choose how the page groups the alerts: like the routes, not at all, or by labels.

import { t } from '@lingui/core/macro'
import { MenuItem, MenuSection } from '../../components/menu/menu.tsx'
import type { LabelVocabulary } from '../../filter/vocabulary.ts'
import { LabelMenu } from './label-menu.tsx'

interface GroupByMenuProps {
  /** The label names to group by. Undefined means the server's groups, which the routes define. */
  readonly groupBy: readonly string[] | undefined
  readonly vocabulary: LabelVocabulary
  readonly onChange: (groupBy: readonly string[] | undefined) => void
}

export function GroupByMenu({ groupBy, vocabulary, onChange }: GroupByMenuProps) {
  const current = groupBy === undefined ? t`route` : groupBy.length === 0 ? t`none` : groupBy.join(', ')
  const names = [...new Set(['alertname', ...vocabulary.names().map(({ text }) => text)])]
  return (
    <LabelMenu label={t`Group by`} value={current} names={names} chosen={groupBy ?? []} onChange={onChange}>
      <MenuSection
        aria-label={t`Grouping`}
        selectionMode="single"
        selectedKeys={groupBy === undefined ? ['route'] : groupBy.length === 0 ? ['none'] : []}
        onSelectionChange={(keys) => onChange([...keys].includes('none') ? [] : undefined)}
      >
        <MenuItem id="route">{t`Route (as notified)`}</MenuItem>
        <MenuItem id="none">{t`None`}</MenuItem>
      </MenuSection>
    </LabelMenu>
  )
}
