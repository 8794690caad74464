// The order in which the API lists silences.

import { type Silence, type SilenceState, silenceState } from '../../model/silence.ts'
import type { Instant } from '../../model/time/instant.ts'

const states: readonly SilenceState[] = ['active', 'pending', 'expired']

/**
 * Sorts active silences first, by their end. Pending silences follow, by their start. Expired silences come last, those
 * with the latest end first. Equal silences keep their order. Follows Alertmanager's api/v2/api.go (SortSilences).
 */
export function sortSilences(silences: Iterable<Silence>, now: Instant): readonly Silence[] {
  const ranked = [...silences].map((silence) => {
    const state = silenceState(silence, now)
    return { silence, stateRank: states.indexOf(state), rank: rankWithin(state, silence) }
  })
  ranked.sort((a, b) => a.stateRank - b.stateRank || a.rank - b.rank)
  return ranked.map(({ silence }) => silence)
}

function rankWithin(state: SilenceState, { startsAt, endsAt }: Silence): number {
  switch (state) {
    case 'active':
      return endsAt.at
    case 'pending':
      return startsAt.at
    case 'expired':
      return -endsAt.at
    default:
      return state satisfies never
  }
}
