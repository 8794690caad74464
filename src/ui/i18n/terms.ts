// Words and short phrases that several pages show.

import { plural, t } from '@lingui/core/macro'

/** The word for each severity. */
export const severityNames = { critical: t`critical`, warning: t`warning`, info: t`info`, other: t`other` }

/** The word for each state of an alert. */
export const alertStateNames = { active: t`active`, silenced: t`silenced`, inhibited: t`inhibited`, muted: t`muted` }

/** The word for each state of a silence. */
export const listedStateNames = { active: t`current`, expired: t`expired` } as const

export const silenceStateNames = {
  active: t({ message: 'active', context: 'state of a silence' }),
  pending: t`pending`,
  expired: t`expired`,
}

/** Returns a text such as `1 alert` or `1,200 alerts`. */
export function alertCountText(count: number): string {
  return plural(count, { one: '# alert', other: '# alerts' })
}

/** Returns the text at the end of a list that leaves out some items. */
export function moreText(count: number): string {
  return t`and ${count} more`
}

/** Returns the text of a button that shows `count` of the `hidden` items of a list. */
export function showMoreText(count: number, hidden: number): string {
  return count < hidden ? t`Show ${count} of ${hidden} more` : t`Show ${hidden} more`
}
