// A submenu to choose some of the alerts' labels, with a field to find one among hundreds.

import { t } from '@lingui/core/macro'
import { type ReactNode, useState } from 'react'
import { MenuItem, MenuSection } from '../../components/menu/menu.tsx'
import { Submenu } from '../../components/menu/submenu.tsx'

interface LabelMenuProps {
  readonly label: string
  /** What the closed menu says is chosen. By default, the chosen names. */
  readonly value?: string
  /** The names of the labels, the most useful first. */
  readonly names: readonly string[]
  readonly chosen: readonly string[]
  readonly onChange: (chosen: readonly string[]) => void
  /** Sections above the labels. */
  readonly children?: ReactNode
}

/** More items would make the menu slow to open. The field finds the others. */
const maxItems = 100

export function LabelMenu({ label, names, chosen, value = chosen.join(', '), onChange, children }: LabelMenuProps) {
  const [text, setText] = useState('')
  const found = findNames(names, chosen, text.trim())
  return (
    <Submenu label={label} value={value} search={{ label: t`Find a label`, text, onChange: setText }}>
      {text === '' && children}
      <MenuSection
        aria-label={t`Labels`}
        selectionMode="multiple"
        selectedKeys={chosen.map(keyOf)}
        onSelectionChange={(keys) => keys !== 'all' && onChange([...keys].map((key) => String(key).slice(1)))}
      >
        {found.slice(0, maxItems).map((name) => (
          <MenuItem key={name} id={keyOf(name)}>
            {name}
          </MenuItem>
        ))}
      </MenuSection>
      {found.length > maxItems && (
        <MenuItem isDisabled>{t`${found.length - maxItems} more. Type to find them.`}</MenuItem>
      )}
    </Submenu>
  )
}

/** Keeps a label's key apart from those of other items. */
function keyOf(name: string): string {
  return `=${name}`
}

/** Returns the names that contain the text, with an equal one first. */
function findNames(names: readonly string[], chosen: readonly string[], text: string): readonly string[] {
  // A chosen label must be in sight even if it is rare, or no alert has it. The others keep their places.
  const frequent = names.slice(0, Math.max(0, maxItems - chosen.length))
  const all = [...new Set([...chosen.filter((name) => !frequent.includes(name)), ...names])]
  const found = all.filter((name) => name.toLowerCase().includes(text.toLowerCase()))
  // The page does not know the labels of alerts that it has not loaded, or that fire later.
  const isOffered = text !== '' && (found.length === 0 || found.includes(text))
  return isOffered ? [...new Set([text, ...found])] : found
}
