// Turns the alerts that the user has chosen on another page into matchers. The URL names them by their fingerprints
// (`alerts`), or as what a view lists (`listed`: `all`, or the id of a group). The functions are pure.

import type { WireGroups } from '../../../../api/tocsin/schema.ts'
import type { WireAlert } from '../../../../api/v2/schema.ts'
import type { Matcher } from '../../../../model/matchers/matcher.ts'
import { matcherForValues } from '../../../../model/matchers/matcher-sets.ts'
import { addChip, chipOf, matchersOf, parseFilters } from '../../../filter/chip.ts'
import { labelOf, matchesAll } from '../../../filter/labels.ts'
import { matchersForLabels } from '../../../filter/matchers-for-labels.ts'
import { matchesAbsent } from '../../../silences/wire-silence.ts'
import type { SearchParams } from '../../../url-search.ts'
import { readAlertsView } from '../../alerts/alerts-view.ts'
import { listedAlerts } from '../../alerts/view-model/listed-alerts.ts'
import type { SilenceDraft } from '../draft.ts'
import { exactMatchers } from './exact-matchers.ts'
import { searchOffers } from './search-offers.ts'

/** Whether a URL names alerts, and not only matchers. */
export function hasChoice(params: SearchParams): boolean {
  return params.alerts !== undefined || params.listed !== undefined
}

/**
 * Returns the part of a draft that silences the alerts of a URL, and for a list or a group also later ones.
 * @param data a response with all alerts
 */
export function chosenDraft(
  params: SearchParams,
  data: WireGroups,
): Pick<SilenceDraft, 'chips' | 'variants' | 'chosen' | 'offers'> {
  const { alerts, filter } = readChoice(params, data)
  const chosen = alerts.map(({ fingerprint }) => fingerprint)
  // The labels of a single alert still say what was meant. The filter of a list may match far more.
  if (alerts.length === 0)
    return {
      chips: params.alerts ? parseFilters(params.filter ?? []) : [],
      variants: [],
      chosen: fingerprintsIn(params),
    }

  const sets = alerts.map(({ labels }) => labels)
  const unchosen = [...new Set(data.alerts).difference(new Set(alerts))]
  const others = unchosen.map(({ labels }) => labels)
  // The list hides suppressed alerts, which must not page once their suppression ends, so the filter covers them too.
  // But if the list lacks an active alert that the filter matches, the filter is not what the user means.
  const unmuted = new Set(data.groups.flatMap((group) => (group.mutedBy.length === 0 ? group.alerts : [])))
  const isLacking = ({ fingerprint, labels, status }: WireAlert): boolean =>
    status.state === 'active' && unmuted.has(fingerprint) && matchesAll(filter, labels)
  const isMeant = !filter.every(matchesAbsent) && !unchosen.some(isLacking)
  const silences = isMeant ? [filter] : exactMatchers(sets, others)
  const isCommon = (matcher: Matcher): boolean => silences.every((all) => all.some((each) => each.equals(matcher)))
  return {
    chips: silences[0]?.filter(isCommon).map(chipOf) ?? [],
    variants: silences.length === 1 ? [] : silences.map((all) => all.filter((each) => !isCommon(each)).map(chipOf)),
    chosen,
    offers: searchOffers(readAlertsView(params), sets),
  }
}

interface Choice {
  readonly alerts: readonly WireAlert[]
  /** Matches the alerts, and the later ones that the user means as well. Empty if no matchers can say that. */
  readonly filter: readonly Matcher[]
}

function readChoice(params: SearchParams, data: WireGroups): Choice {
  const listed = params.listed?.at(-1)
  if (listed === undefined) {
    const fingerprints = new Set(fingerprintsIn(params))
    return { alerts: data.alerts.filter(({ fingerprint }) => fingerprints.has(fingerprint)), filter: [] }
  }
  const view = readAlertsView(params)
  const { alerts, title } = listedAlerts(data, view, listed === 'all' ? undefined : listed)
  // No matcher says what words have found. Without the receiver, a filter alone would match the future alerts of other
  // teams.
  if (view.search !== '' || (title === undefined && view.receiver !== '')) return { alerts, filter: [] }
  if (title === undefined) return { alerts, filter: matchersOf(view.chips) }
  const names = matcherForValues('=', 'alertname', new Set(alerts.map(({ labels }) => labelOf(labels, 'alertname'))))
  const own = [...matchersForLabels(title), names].map(chipOf)
  return { alerts, filter: matchersOf([...own, ...view.chips].reduce(addChip, [])) }
}

function fingerprintsIn(params: SearchParams): readonly string[] {
  return params.alerts?.flatMap((text) => text.split(',')) ?? []
}
