// Ignores the second click of a double click if the first one has put something else under the pointer: the next row
// of a list, a toast, a dialog or another page. Repeated clicks on a control that stays in its place all count,
// except a double tap on a form's submit button.

import type { Duration } from '../../../model/time/instant.ts'

/** The default of most systems. Touch screens do not count clicks reliably, so the page measures this itself. */
const doubleClickTime: Duration = 500

/** How many pixels the two clicks may be apart. */
const maxDistance = { mouse: 5, touch: 24 }

const controls = 'button, a, input, select, textarea, summary, [role^="menuitem"]'

/** What a pointer has pressed, where and when. */
interface Press {
  readonly element: Element
  /** React may reuse a button for another action, as when Skip becomes Restore. */
  readonly name: string
  readonly x: number
  readonly y: number
  readonly time: Duration
}

/** Guards the whole page, for as long as it is open. */
export function guardDoubleClicks(): void {
  /** The last press that was not ignored, and the one before it if that was at the same place. */
  let last: Press | undefined
  let first: Press | undefined
  let isQuick = false
  let isIgnored = false

  const onPointerDown = (event: PointerEvent): void => {
    const limit = event.pointerType === 'mouse' ? maxDistance.mouse : maxDistance.touch
    first = last && Math.hypot(event.clientX - last.x, event.clientY - last.y) <= limit ? last : undefined
    isQuick = first !== undefined && event.timeStamp - first.time < doubleClickTime
    // A form that stops with a warning keeps its button in place. It can tell a mouse's second click by its `detail`.
    isIgnored = isQuick && event.pointerType !== 'mouse' && isSubmitButton(first?.element, event.target)
    check(event)
    if (isIgnored || !(event.target instanceof Element)) return
    // A matcher is built from suggestions that follow each other in one place: its name, its operator, its value.
    const isSuggestion = event.target.closest('[role="option"]') !== null
    last = isSuggestion
      ? undefined
      : { ...targetOf(event.target), x: event.clientX, y: event.clientY, time: event.timeStamp }
  }
  const check = (event: MouseEvent): void => {
    // A key or a screen reader has caused this click.
    if (event.type === 'click' && event.detail === 0) return
    // `detail` follows the system's setting, which may allow more time.
    if (first !== undefined && (isQuick || event.detail === 2)) isIgnored ||= hasReplaced(event.target, first)
    if (isIgnored) ignore(event)
  }
  const forget = (): void => {
    last = undefined
  }

  // The window gets each event before React and React Aria do.
  addEventListener('pointerdown', onPointerDown, true)
  addEventListener('pointerup', (event) => isIgnored && ignore(event), true)
  addEventListener('mousedown', check, true)
  addEventListener('click', check, true)
  // Someone who types or scrolls between two clicks means both. Holding Shift repeats its event on some systems.
  addEventListener('keydown', (event) => event.repeat || forget(), true)
  addEventListener('wheel', forget, { capture: true, passive: true })
}

function ignore(event: Event): void {
  event.preventDefault()
  event.stopImmediatePropagation()
}

function isSubmitButton(pressed: Element | undefined, target: EventTarget | null): boolean {
  return target instanceof Element && target.closest('[type="submit"]') === pressed
}

function targetOf(target: Element): Pick<Press, 'element' | 'name'> {
  const control = target.closest('label') ?? target.closest(controls)
  return { element: control ?? target, name: control?.getAttribute('aria-label') ?? control?.textContent ?? '' }
}

/** Whether the target is not what was pressed, and that has left its place. A neighbour of it has not replaced it. */
function hasReplaced(target: EventTarget | null, press: Press): boolean {
  const isPressed = (other: EventTarget | null): boolean => {
    const found = other instanceof Element ? targetOf(other) : undefined
    return found?.element === press.element && found.name === press.name
  }
  return !isPressed(target) && !isPressed(document.elementFromPoint(press.x, press.y))
}
