// A button that copies a text to the clipboard.

import { Button, type ButtonVariant } from './button.tsx'
import { useCopy } from './use-copy.ts'

interface CopyButtonProps {
  /** Returns the text to copy. Called when the user presses the button. */
  readonly text: () => string
  readonly variant?: ButtonVariant
  readonly children: string
}

export function CopyButton({ text, variant = 'secondary', children }: CopyButtonProps) {
  const copy = useCopy()
  return (
    <Button variant={variant} onClick={() => copy(text())}>
      {children}
    </Button>
  )
}
