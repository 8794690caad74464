// Draws the icon of the browser's tab. The icon shows the number of active alerts, or a ring when there are none.

import type { Severity } from '../../alerts/severity.ts'

const colors = { critical: '#cf222e', warning: '#b45309', info: '#0b5cad', other: '#59616b' } as const

/**
 * Returns the icon as a data URL, or undefined when the browser blocks canvases.
 * @param worst the worst severity of the active alerts; undefined when there are none
 * @param count at most two characters
 */
export function tabIcon(worst: Severity | undefined, count: string): string | undefined {
  const canvas = document.createElement('canvas')
  canvas.width = 64
  canvas.height = 64
  const context = canvas.getContext('2d', { willReadFrequently: true })
  if (context === null) return undefined
  const color = colors[worst ?? 'other']
  context.fillStyle = color
  context.strokeStyle = color
  context.beginPath()
  if (worst === undefined) {
    context.arc(32, 32, 25, 0, 2 * Math.PI)
    context.lineWidth = 9
    context.stroke()
    context.beginPath()
    context.arc(32, 32, 9, 0, 2 * Math.PI)
    context.fill()
    return canvas.toDataURL('image/png')
  }
  // The icon is square when there are critical alerts, because not everyone can distinguish the colours.
  if (worst === 'critical') context.roundRect(0, 0, 64, 64, 10)
  else context.arc(32, 32, 32, 0, 2 * Math.PI)
  context.fill()
  context.fillStyle = '#ffffff'
  context.font = `bold ${count.length > 1 ? 40 : 48}px sans-serif`
  context.textAlign = 'center'
  context.textBaseline = 'middle'
  context.fillText(count, 32, 35)
  return canvas.toDataURL('image/png')
}
