// Copies a text to the clipboard and shows a toast.

import { t } from '@lingui/core/macro'
import { useServices } from '../../services.tsx'

/** Returns a function that copies a text. */
export function useCopy(): (text: string) => void {
  const { toasts } = useServices()
  return (text) =>
    void writeToClipboard(text).then(
      () => toasts.done(t`Copied`),
      () => toasts.failed(t`The browser denied access to the clipboard.`),
    )
}

async function writeToClipboard(text: string): Promise<void> {
  if (navigator.clipboard !== undefined) return navigator.clipboard.writeText(text)
  // Over plain HTTP, browsers do not offer `navigator.clipboard`. Only the older `execCommand` works there.
  const field = document.createElement('textarea')
  field.value = text
  document.body.append(field)
  field.select()
  const isCopied = document.execCommand('copy')
  field.remove()
  if (!isCopied) throw new Error('not copied')
}
