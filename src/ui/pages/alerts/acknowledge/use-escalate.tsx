// Offers to page the next step at once.

import { t } from '@lingui/core/macro'
import { type ReactNode, Suspense, useState } from 'react'
import { Button, type ButtonVariant } from '../../../components/button/button.tsx'
import { lazyPart } from '../../../loading/lazy-part.ts'
import type { EscalationOffer } from './escalate-dialog.tsx'

const EscalateDialog = lazyPart(async () => (await import('./escalate-dialog.tsx')).EscalateDialog)

/** `escalate` is undefined if no one would be paged. The caller has to render `dialog`. */
export function useEscalate(offer: EscalationOffer): {
  readonly escalate: (() => void) | undefined
  readonly dialog: ReactNode
} {
  const [isOpen, setOpen] = useState(false)
  const hasStep = offer.onRequest.length > 0
  if (isOpen && !hasStep) setOpen(false)
  return {
    escalate: hasStep ? () => setOpen(true) : undefined,
    dialog: isOpen && (
      <Suspense>
        <EscalateDialog {...offer} onClose={() => setOpen(false)} />
      </Suspense>
    ),
  }
}

/** Must not stand in a form, which the dialog's own form would submit too. */
export function EscalateButton({
  variant = 'secondary',
  ...offer
}: EscalationOffer & { readonly variant?: ButtonVariant }) {
  const { escalate, dialog } = useEscalate(offer)
  return (
    <>
      {escalate && <Button variant={variant} onClick={escalate}>{t`Escalate now`}</Button>}
      {dialog}
    </>
  )
}
