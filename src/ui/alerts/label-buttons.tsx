// A row of labels in their colours. A click on one filters the alerts.

import { Fragment } from 'react'
import { LabelButton, type LabelButtonProps } from '../components/labels/label-button.tsx'
import { type LabelStyles, labelColor } from './label-styles.ts'

interface LabelButtonsProps extends Pick<LabelButtonProps, 'variant' | 'onPick'> {
  readonly labels: readonly (readonly [name: string, value: string])[]
  readonly styles: LabelStyles
}

export function LabelButtons({ labels, styles, ...props }: LabelButtonsProps) {
  return labels.map(([name, value]) => (
    <Fragment key={name}>
      <LabelButton name={name} value={value} color={labelColor(styles, name, value)} {...props} />{' '}
    </Fragment>
  ))
}
