// Offers to page the next step at once.

import { t } from '@lingui/core/macro'
import { Button, type ButtonVariant } from '../../../components/button/button.tsx'
import { lazyPart } from '../../../loading/lazy-part.ts'
import { useServices } from '../../../services.tsx'
import type { EscalationOffer } from './escalate-dialog.tsx'

const EscalateDialog = lazyPart(async () => (await import('./escalate-dialog.tsx')).EscalateDialog)

/** The dialog keeps the offer of the click, so that a live update cannot change whom it pages. */
export function EscalateButton({ variant, ...offer }: EscalationOffer & { readonly variant: ButtonVariant }) {
  const { dialog } = useServices()
  const open = (): void => dialog.set(<EscalateDialog {...offer} onClose={() => dialog.set(undefined)} />)
  return offer.onRequest.length > 0 && <Button variant={variant} onClick={open}>{t`Escalate now`}</Button>
}
