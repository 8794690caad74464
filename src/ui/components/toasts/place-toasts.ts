// Keeps the toasts clear of the page's buttons. CSS alone cannot, because the height of a bar depends on how its
// buttons wrap, and a sticky bar leaves the lower edge at the end of its form.

/** In pixels. */
const gap = 8

/**
 * Moves the toasts above a bar that they would cover, and publishes their place as `--toast-bottom` and
 * `--toast-height`, for which dialogs leave room. The page leaves `--toast-room`. Returns a function that ends this.
 */
export function placeToasts(region: HTMLElement | null): (() => void) | undefined {
  if (region === null) return undefined
  const { style } = document.documentElement
  const place = (): void => {
    const height = region.offsetHeight + gap
    // A bar behind a dialog cannot be used, and the dialog needs the room.
    const hasDialog = document.querySelector('[data-dialog-overlay]') !== null
    const bar = document.querySelector('[data-selection-bar], [data-submit-bar]')?.getBoundingClientRect()
    const isInTheWay = !hasDialog && bar !== undefined && bar.top < innerHeight && bar.bottom > innerHeight - height
    // The room never shrinks, or the page would jump whenever a toast disappears.
    const room = Math.max(height, Number.parseFloat(style.getPropertyValue('--toast-room')) || 0)
    style.setProperty('--toast-room', `${room}px`)
    style.setProperty('--toast-height', `${height}px`)
    style.setProperty('--toast-bottom', `${isInTheWay ? Math.ceil(innerHeight - bar.top) : 0}px`)
  }
  place()
  const changes = new MutationObserver(place)
  changes.observe(document.body, { childList: true, characterData: true, subtree: true })
  addEventListener('scroll', place)
  addEventListener('resize', place)
  return () => {
    changes.disconnect()
    removeEventListener('scroll', place)
    removeEventListener('resize', place)
    style.removeProperty('--toast-height')
    style.removeProperty('--toast-bottom')
  }
}
