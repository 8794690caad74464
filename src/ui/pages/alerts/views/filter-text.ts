// Puts the filter of a view into words, for the places that have no filter bar. The functions are pure.

import { t } from '@lingui/core/macro'
import { formatMatchers } from '../../../../model/matchers/matcher.ts'
import { matchersOf } from '../../../filter/chip.ts'
import { alertStateNames } from '../../../i18n/terms.ts'
import { type AlertsView, alertStates, defaultStates } from '../alerts-view.ts'

/** Returns the receiver of a view without the backslashes that a link has added for the regular expression. */
export function receiverText({ receiver }: Pick<AlertsView, 'receiver'>): string {
  return receiver.replace(/\\(?=\W)/g, '')
}

/** Returns all conditions that a view applies, such as `{team="db"} · Receiver: pager`, or '' if it has none. */
export function filterText(view: AlertsView): string {
  const matchers = matchersOf(view.chips)
  const { search } = view
  const receiver = receiverText(view)
  const parts = [
    matchers.length > 0 && formatMatchers(matchers),
    search !== '' && t`Search: “${search}”`,
    receiver !== '' && t`Receiver: ${receiver}`,
    statesText(view),
  ]
  return parts.filter(Boolean).join(' · ')
}

/** Returns the states that a view lists, or '' if it lists the active alerts as usual. */
export function statesText(view: AlertsView): string {
  if (view.states.symmetricDifference(defaultStates).size === 0) return ''
  const names = alertStates.filter((state) => view.states.has(state)).map((state) => alertStateNames[state])
  const states = names.join(', ') || t`none`
  return t`States: ${states}`
}
