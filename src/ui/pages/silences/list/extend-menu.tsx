// The menu that extends silences. It offers only what makes one of them end later.

import { t } from '@lingui/core/macro'
import type { ButtonVariant } from '../../../components/button/button.tsx'
import { MenuButton, MenuItem } from '../../../components/menu/menu.tsx'
import { useServices } from '../../../services.tsx'
import { type Extension, extendedEnd, extensions, extensionText } from '../model/extension.ts'
import type { SilenceItem } from '../model/silence-item.ts'

interface ExtendItemsProps {
  readonly items: readonly SilenceItem[]
  readonly onExtend: (extension: Extension) => void
}

export function ExtendMenu({
  label,
  variant = 'text',
  ...props
}: ExtendItemsProps & { readonly label: string; readonly variant?: ButtonVariant }) {
  const button = (
    <>
      {t`Extend`} <span aria-hidden="true">▾</span>
    </>
  )
  return (
    <MenuButton label={label} button={button} variant={variant}>
      <ExtendItems {...props} />
    </MenuButton>
  )
}

/** The items alone, for a menu that has others too. */
export function ExtendItems({ items, onExtend }: ExtendItemsProps) {
  const { clock, settings } = useServices()
  const isLater = (extension: Extension): boolean =>
    items.some(({ endsAt }) => extendedEnd(extension, { endsAt, now: clock.now(), zone: settings.timeZone.value }))
  return extensions.filter(isLater).map((extension) => (
    <MenuItem key={extension} onAction={() => onExtend(extension)}>
      {t`Extend ${extensionText[extension]}`}
    </MenuItem>
  ))
}
