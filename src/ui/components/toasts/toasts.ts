// Short messages about what the user has just done. A message can have a button, such as 'Undo'.

import { UNSTABLE_ToastQueue as ToastQueue } from 'react-aria-components'
import type { Duration } from '../../../model/time/instant.ts'

export interface ToastContent {
  readonly text: string
  readonly isFailure: boolean
  readonly action?: ToastAction | undefined
  readonly link?: ToastLink | undefined
}

export interface ToastLink {
  readonly label: string
  readonly href: string
}

export interface ToastAction {
  readonly label: string
  readonly run: () => void
}

/** How long a success message is visible. The time does not run while the pointer or the focus is on a toast. */
const visibleFor: Duration = 10_000

export class Toasts {
  readonly queue = new ToastQueue<ToastContent>({ maxVisibleToasts: 3 })
  #changeCount = 0

  /** How many changes have been reported with an action such as Undo. */
  get changeCount(): number {
    return this.#changeCount
  }

  /** Reports a success. The message disappears by itself. */
  done(text: string, action?: ToastAction, link?: ToastLink): void {
    if (action !== undefined) this.#changeCount++
    this.queue.add({ text, isFailure: false, action, link }, { timeout: visibleFor })
  }

  /** Reports a failure. The message stays until the user closes it, or the same failure is reported again. */
  failed(text: string, action?: ToastAction): void {
    for (const { key, content } of this.queue.visibleToasts)
      if (content.text === text && content.action === undefined) this.queue.close(key)
    this.queue.add({ text, isFailure: true, action })
  }
}
