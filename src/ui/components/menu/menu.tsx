// A button that opens a menu. The menu contains actions, or choices with a check mark beside the selected ones.

import type { ReactNode } from 'react'
import {
  MenuItem as AriaMenuItem,
  type MenuItemProps as AriaMenuItemProps,
  MenuSection as AriaMenuSection,
  type MenuSectionProps as AriaMenuSectionProps,
  Button,
  Header,
  Menu,
  MenuTrigger,
} from 'react-aria-components'
import { type ButtonVariant, buttonClass } from '../button/button.tsx'
import { Popover } from '../popover/popover.tsx'
import classes from './menu.module.css'

interface MenuButtonProps {
  /** Accessible name of the button and of the menu. */
  readonly label: string
  /** The visible content of the button. */
  readonly button: ReactNode
  readonly variant?: ButtonVariant
  /** The items or sections of the menu. React renders them only while the menu is open. */
  readonly children: ReactNode
}

export function MenuButton({ label, button, variant = 'text', children }: MenuButtonProps) {
  return (
    <MenuTrigger>
      <Button className={buttonClass(variant)} aria-label={label}>
        {button}
      </Button>
      <Popover placement="bottom start">
        <Menu aria-label={label} className={classes.menu ?? ''}>
          {children}
        </Menu>
      </Popover>
    </MenuTrigger>
  )
}

/** An item of a menu. It is a choice when its section has a `selectionMode`, and an action otherwise. */
export function MenuItem({
  children,
  ...props
}: Omit<AriaMenuItemProps, 'className' | 'children'> & {
  readonly children: string
}) {
  return (
    <AriaMenuItem className={classes.item ?? ''} textValue={children} {...props}>
      {({ selectionMode, isSelected }) => (
        <>
          {selectionMode !== 'none' && (
            <span className={classes.check} aria-hidden="true">
              {isSelected && '✓'}
            </span>
          )}
          {children}
        </>
      )}
    </AriaMenuItem>
  )
}

/** A group of related menu items. With a `selectionMode`, the items are choices. */
export function MenuSection({
  heading,
  children,
  ...props
}: Omit<AriaMenuSectionProps<object>, 'className' | 'children'> & {
  /** A visible name of the section. A section without one needs an `aria-label`. */
  readonly heading?: string
  readonly children: ReactNode
}) {
  return (
    <AriaMenuSection className={classes.section ?? ''} {...props}>
      {heading !== undefined && <Header className={classes.heading ?? ''}>{heading}</Header>}
      {children}
    </AriaMenuSection>
  )
}
