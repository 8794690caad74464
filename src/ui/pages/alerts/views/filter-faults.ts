// Finds the reasons why a page of alerts does not show what its URL asks for. The function is pure.

import { t } from '@lingui/core/macro'
import type { AlertsView } from '../alerts-view.ts'
import { receiverRegexp } from '../view-model/entries.ts'
import { receiverText } from './filter-text.ts'

export interface FilterFaults {
  /** Whether the filter is known to be valid. Only then does an empty list mean that nothing is wrong. */
  readonly isValid: boolean
  /** Whether a fault was found. Both this and `isValid` are false while the receivers are unknown. */
  readonly isFaulty: boolean
  /** A sentence for a view or a receiver that does not exist. */
  readonly unknownNames: readonly string[]
  /** A sentence for each matcher with a syntax error. */
  readonly invalidMatchers: readonly string[]
}

interface KnownNames {
  /** The view that the URL names, if it was not found. */
  readonly missingView: string | undefined
  readonly hasSharedViews: boolean
  /** Undefined if the receivers have not been loaded. */
  readonly receivers: readonly string[] | undefined
}

/** Checks the matchers of a view, and the names that it refers to. */
export function findFilterFaults(view: AlertsView, known: KnownNames): FilterFaults {
  const { missingView, hasSharedViews, receivers } = known
  const pattern = receiverRegexp(view.receiver)
  const hasReceiver = pattern === undefined || receivers?.some((name) => pattern.matches(name))
  const unknownNames: string[] = []
  if (missingView !== undefined) {
    unknownNames.push(
      hasSharedViews
        ? t`There is no view named “${missingView}”, so its filter is not applied.`
        : t`The view “${missingView}” could not be loaded, so its filter is not applied.`,
    )
  }
  const receiver = receiverText(view)
  if (hasReceiver === false) unknownNames.push(t`There is no receiver named “${receiver}”.`)
  const invalidMatchers = view.chips
    .filter(({ matcher }) => matcher === undefined)
    .map(({ text }) => t`“${text}” is not a valid matcher, so it is not applied.`)
  const isFaulty = unknownNames.length + invalidMatchers.length > 0
  return { isValid: hasReceiver === true && !isFaulty, isFaulty, unknownNames, invalidMatchers }
}
