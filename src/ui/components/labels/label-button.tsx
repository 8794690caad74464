// A label of an alert. A click filters the alerts by this label. A click with a modifier key excludes alerts with this
// label.

import { t } from '@lingui/core/macro'
import type { MouseEvent } from 'react'
import type { WireColor } from '../../../api/tocsin/views-schema.ts'
import { withBreaks } from '../text/with-breaks.tsx'
import classes from './label-button.module.css'

export type PickLabel = (name: string, value: string, isExcluded: boolean) => void

export interface LabelButtonProps {
  readonly name: string
  readonly value: string
  readonly onPick: PickLabel
  /** `title` shows the value in bold, and omits the name `alertname`. `row` needs a grid with two columns. */
  readonly variant: 'row' | 'title'
  /** The colour behind the value. By default it has none. */
  readonly color?: WireColor | undefined
}

export function LabelButton({ name, value, onPick, variant, color }: LabelButtonProps) {
  const pick = (event: MouseEvent): void => {
    event.stopPropagation()
    onPick(name, value, event.altKey || event.ctrlKey || event.metaKey || event.shiftKey)
  }
  return (
    <button
      type="button"
      className={`${classes.label} ${classes[variant]}`}
      title={t`Click to filter by ${name}="${value}", Shift-click to exclude it`}
      aria-label={variant === 'row' ? `${name}=${value}` : undefined}
      onClick={pick}
    >
      {variant === 'row' && <span className="quiet">{name} </span>}
      {variant === 'title' && name !== 'alertname' && <span className="quiet">{name}=</span>}
      <span className={classes.value} data-color={color}>
        {value === '' ? t`none` : withBreaks(value)}
      </span>
    </button>
  )
}
