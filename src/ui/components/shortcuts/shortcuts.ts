// The keyboard shortcuts of the open page. The help and the command palette list them.

import { Observable } from '../../observable.ts'

export interface Shortcut {
  /** The value of KeyboardEvent.key, such as `j` or `?`. */
  readonly key: string
  /** Describes the command in a few words. Unique on a page. */
  readonly label: string
  readonly run: () => void
  /** Whether a key that is held down counts only once. */
  readonly ignoresRepeat?: boolean
}

export class Shortcuts {
  readonly active = new Observable<readonly Shortcut[]>([])

  /**
   * Adds shortcuts, and returns a function that removes them. When several shortcuts have the same key, the last one
   * added wins.
   */
  add(shortcuts: readonly Shortcut[]): () => void {
    this.active.set([...this.active.value, ...shortcuts])
    return () => this.active.set(this.active.value.filter((shortcut) => !shortcuts.includes(shortcut)))
  }

  /** Runs the shortcut for a pressed key, unless the user is typing into a field or using a dialog. */
  handle(event: KeyboardEvent): void {
    if (event.defaultPrevented || event.ctrlKey || event.metaKey || event.altKey || isTyping(event.target)) return
    const shortcut = this.active.value.findLast(({ key }) => key === event.key)
    if (shortcut === undefined) return
    event.preventDefault()
    if (!(event.repeat && shortcut.ignoresRepeat)) shortcut.run()
  }
}

/** Whether the element itself handles keys: a text field, or an element in a dialog or an open menu. */
export function isTyping(target: EventTarget | null): boolean {
  if (!(target instanceof HTMLElement)) return false
  if (target.closest('[role=dialog], [role=menu], [role=listbox]') !== null) return true
  if (target instanceof HTMLInputElement) return !['checkbox', 'radio', 'button'].includes(target.type)
  return target.isContentEditable || target instanceof HTMLTextAreaElement || target instanceof HTMLSelectElement
}
