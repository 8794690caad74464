// Shows in a filter bar which receiver the alerts are filtered by. A click removes that condition.

import { t } from '@lingui/core/macro'
import { Button } from '../../components/button/button.tsx'
import type { AlertsView } from './alerts-view.ts'
import { receiverText } from './views/filter-text.ts'

/** Renders nothing if the view has all receivers. */
export function ReceiverButton({ view, onRemove }: { readonly view: AlertsView; readonly onRemove: () => void }) {
  if (view.receiver === '') return null
  return (
    <Button variant="text" title={t`Show all receivers`} onClick={onRemove}>
      {t`Receiver`}: {receiverText(view)} ×
    </Button>
  )
}
