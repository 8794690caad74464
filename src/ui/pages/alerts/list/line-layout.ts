// What is the same for all lines of the list.

import type { LabelStyles } from '../../../alerts/label-styles.ts'
import type { AlertsView } from '../alerts-view.ts'

export interface LineLayout extends Pick<AlertsView, 'columns' | 'hidden' | 'isCompact'> {
  /** The links and colours of labels. */
  readonly styles: LabelStyles
  /** The names of the labels that all alerts on the server share. */
  readonly common: readonly string[]
}
