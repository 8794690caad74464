// One line of a card in the list of alerts or of silences. By default, all lines have the same columns.

import type { MouseEvent, ReactNode } from 'react'
import classes from './card.module.css'

interface CardLineProps {
  /** Without it, the line has no checkbox. */
  readonly selection?: { readonly label: string; readonly isSelected: boolean; toggle(isRange: boolean): void } | false
  /** The left column. It needs the class `name`. */
  readonly children: ReactNode
  readonly text: ReactNode
  readonly state: ReactNode
  readonly actions?: ReactNode
  /** For a line with other columns. */
  readonly className?: string | undefined
  /** Called for a click beside the controls of the line. The keyboard needs a button in `children` for the same. */
  readonly onClick: () => void
}

export function CardLine({ selection, children, text, state, actions, className = '', onClick }: CardLineProps) {
  const onLineClick = ({ target, currentTarget }: MouseEvent): void => {
    if (!isBesideControls(target)) return
    // The next key then acts on this line, as after a click on its name.
    currentTarget.querySelector<HTMLElement>(`.${classes.opener}`)?.focus({ preventScroll: true })
    onClick()
  }
  return (
    // biome-ignore lint/a11y/useKeyWithClickEvents: the line is only a larger target for the pointer
    // biome-ignore lint/a11y/noStaticElementInteractions: as above
    <div className={`${classes.line} ${className}`} onClick={onLineClick}>
      {selection ? (
        <label className={classes.checkbox}>
          <input
            type="checkbox"
            checked={selection.isSelected}
            aria-label={selection.label}
            onChange={(event) => selection.toggle((event.nativeEvent as PointerEvent).shiftKey)}
          />
        </label>
      ) : (
        <span />
      )}
      {children}
      <span className={classes.text} data-column="text">
        {text}
      </span>
      <span className={classes.state} data-column="state">
        {state}
      </span>
      <span className={classes.actions}>{actions}</span>
    </div>
  )
}

/** React also passes on the clicks in a menu of the line, although that is elsewhere in the document. */
function isBesideControls(target: EventTarget): boolean {
  return target instanceof Element && !target.closest('button, a, label') && !!target.closest(`.${classes.line}`)
}
