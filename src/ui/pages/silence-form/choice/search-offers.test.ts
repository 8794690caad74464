import { expect, test } from 'vitest'
import { matchersOf } from '../../../filter/chip.ts'
import type { Labels } from '../../../filter/labels.ts'
import { readAlertsView } from '../../alerts/alerts-view.ts'
import { chipSetsOf } from '../draft.ts'
import { searchOffers } from './search-offers.ts'

test.each<[string, Labels[], string[] | undefined]>([
  ['shop', [{ namespace: 'shop' }], ['env="a",namespace="shop"']],
  ['sho', [{ namespace: 'shop' }], undefined],
  ['db-1', [{ instance: 'db-12:9100' }], ['env="a",instance=~"db-1([.:].+)?"']],
  ['w1', [{ node: 'w1' }, { instance: 'w1:9100' }], ['env="a",node="w1"', 'env="a",instance=~"w1(:[0-9]+)?"']],
])('the first offer for %s among %j', (word, listed, silences) => {
  const [offer] = searchOffers(readAlertsView({ search: [word], filter: ['env=a'] }), listed)
  expect(offer && chipSetsOf(offer).map(matchersOf).map(String)).toEqual(silences)
})
