import { expect, test } from 'vitest'
import type { WireGroups } from '../../../../api/tocsin/schema.ts'
import { matchersOf } from '../../../filter/chip.ts'
import { parseUrlSearch } from '../../../url-search.ts'
import { chosenDraft } from './chosen-draft.ts'

const alerts = [
  ['A', 'db'],
  ['A', 'db'],
  ['A', 'db'],
  ['B', 'web'],
  ['C', 'web'],
].map(([alertname, team], index) => ({
  fingerprint: `${index}`,
  labels: { alertname, pod: `p${index}`, team },
  status: { state: index === 2 ? 'suppressed' : 'active', silencedBy: index === 2 ? ['s'] : [], inhibitedBy: [] },
}))
const groups = Object.entries({ db: ['0', '1', '2'], web: ['3', '4'] }).map(([id, alerts]) => ({
  id,
  receiver: id,
  groupKey: `{}/{team="${id}"}:{}`,
  labels: {},
  mutedBy: [],
  alerts,
}))
const data = { alerts, groups } as unknown as WireGroups // the function reads no other fields

test.each([
  ['listed=all&filter={team="web"}', 'team="web"'],
  ['listed=all&filter={team="db"}', 'team="db"'],
  ['listed=all&filter={team="db"}&active=false&silenced=true', 'alertname="A",pod="p2",team="db"'],
  ['listed=all&receiver=web', 'team="web"; alertname="B",pod="p3"; alertname="C",pod="p4"'],
  ['listed=db&byRoute=true&silenced=true', 'team="db",alertname="A"'],
  ['listed=web&byRoute=true', 'team="web",alertname=~"B|C"'],
  ['listed=["A"]&silenced=true', 'alertname="A"'],
  ['listed=["B"]&receiver=web&group=alertname', 'alertname="B",team="web"'],
  ['listed=gone&filter={team="db"}', ''],
  ['alerts=gone&filter={pod="p9"}', 'pod="p9"'],
])('%s', (search, matchers) => {
  const { chips, variants } = chosenDraft(parseUrlSearch(search), data)
  expect([chips, ...variants].map(matchersOf).join('; ')).toBe(matchers)
})
