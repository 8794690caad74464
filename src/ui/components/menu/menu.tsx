// A button that opens a menu. The menu contains actions, or choices with a check mark beside the selected ones.

import { type PropsWithChildren, type ReactNode, useEffect } from 'react'
import {
  MenuItem as AriaMenuItem,
  type MenuItemProps as AriaMenuItemProps,
  MenuSection as AriaMenuSection,
  type MenuSectionProps as AriaMenuSectionProps,
  Autocomplete,
  Button,
  Header,
  Input,
  Menu,
  MenuTrigger,
  SearchField,
  SubmenuTrigger,
} from 'react-aria-components'
import { useMediaQuery } from '../../use-media-query.ts'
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

interface SubmenuProps {
  readonly label: string
  /** What is chosen there. */
  readonly value?: string
  /** A field above the items. The caller filters them by its text, which is cleared when the menu closes. */
  readonly search?: { readonly label: string; readonly text: string; readonly onChange: (text: string) => void }
  readonly children: ReactNode
}

/** An item that opens another menu. */
export function Submenu({ label, value, search, children }: SubmenuProps) {
  // A phone has no room beside a menu.
  const isNarrow = useMediaQuery('(max-width: 720px)')
  const menu = (
    <Menu aria-label={label} className={classes.menu ?? ''}>
      {children}
    </Menu>
  )
  return (
    <SubmenuTrigger>
      <AriaMenuItem className={classes.item ?? ''} textValue={label}>
        {label} <span className={classes.value}>{value}</span>
        <span aria-hidden="true">›</span>
      </AriaMenuItem>
      <Popover placement={isNarrow ? 'bottom end' : 'end top'}>
        {search === undefined ? menu : <Searchable {...search}>{menu}</Searchable>}
      </Popover>
    </SubmenuTrigger>
  )
}

function Searchable({ label, text, onChange, children }: NonNullable<SubmenuProps['search']> & PropsWithChildren) {
  // The keyboard of a phone would cover the items.
  const isTouch = useMediaQuery('(pointer: coarse)')
  useEffect(() => () => onChange(''), [onChange])
  return (
    <Autocomplete inputValue={text} onInputChange={onChange}>
      <SearchField autoFocus={!isTouch} aria-label={label} className={classes.search ?? ''}>
        <Input placeholder={label} />
      </SearchField>
      {children}
    </Autocomplete>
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

interface ChoicesProps<Value> {
  readonly label: string
  readonly value: Value
  readonly options: readonly { readonly value: Value; readonly text: string }[]
  readonly onChange: (value: Value) => void
}

/** A submenu in which the user chooses one value. */
export function Choices<Value extends string>({ label, value, options, onChange }: ChoicesProps<Value>) {
  return (
    <Submenu label={label} value={options.find((option) => option.value === value)?.text ?? value}>
      <MenuSection aria-label={label} selectionMode="single" selectedKeys={[`is ${value}`]}>
        {options.map((option) => (
          <MenuItem key={option.value} id={`is ${option.value}`} onAction={() => onChange(option.value)}>
            {option.text}
          </MenuItem>
        ))}
      </MenuSection>
    </Submenu>
  )
}
