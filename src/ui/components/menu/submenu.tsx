// Menus that open from an item of another menu. The first screen has none, so it need not load their search field.

import { type KeyboardEvent, type PropsWithChildren, type ReactNode, use, useEffect } from 'react'
import {
  MenuItem as AriaMenuItem,
  Autocomplete,
  Input,
  Menu,
  OverlayTriggerStateContext,
  SearchField,
  SubmenuTrigger,
} from 'react-aria-components'
import { useMediaQuery } from '../../use-media-query.ts'
import { Popover } from '../popover/popover.tsx'
import classes from './menu.module.css'
import { MenuItem, MenuSection } from './menu.tsx'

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
  const submenu = use(OverlayTriggerStateContext)
  // The left arrow closes any other submenu. In an empty field, it has no cursor to move.
  const closeOnLeftArrow = ({ key }: KeyboardEvent): void => {
    if (key === 'ArrowLeft' && text === '') submenu?.close()
  }
  return (
    <Autocomplete inputValue={text} onInputChange={onChange}>
      <SearchField autoFocus={!isTouch} aria-label={label} className={classes.search ?? ''}>
        <Input placeholder={label} onKeyDown={closeOnLeftArrow} />
      </SearchField>
      {children}
    </Autocomplete>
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
