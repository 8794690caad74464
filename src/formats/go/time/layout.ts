// Parses the layouts of Go's package time. A layout shows how the time 2 January 2006, 15:04:05 MST (-0700) would be
// printed.

/** An element of a layout with the literal text before it. The last part has no element. */
export interface LayoutPart {
  readonly literal: string
  readonly element: string | undefined
}

// Longer elements come before their prefixes. `backup_2006` ends in a year, although `_2` is an element too.
const element =
  /January|Jan(?![a-z])|Monday|Mon(?![a-z])|MST|0[1-6]|002|15|1|2006|2|__2|_2(?!006)|3|4|5|PM|pm|[-Z]07(?:0000|:00:00|00|:00)?|[.,](?:0+|9+)(?![0-9])/g

/** Splits a layout into its parts. */
export function layoutParts(layout: string): readonly LayoutPart[] {
  const parts: LayoutPart[] = []
  let end = 0
  for (const match of layout.matchAll(element)) {
    parts.push({ literal: layout.slice(end, match.index), element: match[0] })
    end = match.index + match[0].length
  }
  parts.push({ literal: layout.slice(end), element: undefined })
  return parts
}

/** Returns true for a fraction of a second, such as `.000` or `,999`. */
export function isFraction(element: string | undefined): boolean {
  return element !== undefined && /^[.,]/.test(element)
}

export const monthNames = [
  'January',
  'February',
  'March',
  'April',
  'May',
  'June',
  'July',
  'August',
  'September',
  'October',
  'November',
  'December',
] as const

export const dayNames = ['Sunday', 'Monday', 'Tuesday', 'Wednesday', 'Thursday', 'Friday', 'Saturday'] as const
