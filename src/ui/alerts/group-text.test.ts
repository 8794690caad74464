import { expect, test } from 'vitest'
import { groupSummary } from '../../features/explain/explanation-text.ts'
import type { WireExplainedGroup } from '../../features/explain/schema.ts'
import { groupTexts } from './group-text.ts'

/** Returns an object for each subset of the fields. */
function subsets<T extends object>(fields: T): readonly Partial<T>[] {
  let all: Partial<T>[] = [{}]
  for (const [key, value] of Object.entries(fields)) all = all.flatMap((some) => [some, { ...some, [key]: value }])
  return all
}

const email = { name: 'email', index: 1 }
const delivery = { lastNotified: '1', digestAt: '2', error: 'refused' }
const integrations = subsets({
  ...delivery,
  ...{ reason: 'new alerts added', nextRepeat: '3', nextAttempt: '4' },
  ...{ awaits: 'first', sender: 'second', isSentByOther: true, isAcknowledged: true },
}).map((facts) => ({ ...email, ...facts }))
const fallbacks = subsets({ dueAt: '5' }).map((due) => ({
  ...due,
  receiver: 'other',
  integrations: subsets(delivery).map((facts) => ({ ...email, ...facts })),
}))
const silence = { createdBy: 'ana', comment: 'known', endsAt: '6' }
const suppressions = [
  { reason: 'silenced', silences: [] },
  { reason: 'silenced', silences: [silence, { ...silence, schedule: 's' }] },
  { reason: 'inhibited', sources: [{ a: 'b' }], rule: { name: '', line: 7 } },
  { reason: 'inhibited', rule: { name: 'quiet', line: 7, part: 'db.yml' } },
  { reason: 'muted', until: '8' },
  { reason: 'inactive' },
]

test.each<Partial<WireExplainedGroup>>([
  {},
  ...subsets({ nextFlush: '9', hasEnded: true }).map((facts) => ({ ...facts, integrations, fallbacks })),
  ...suppressions.map((suppression) => ({ suppressions: [{ ...suppression, by: ['a', 'b'] }] })),
])("in English, the sentences are the server's: case %#", (facts) => {
  const group = {
    receiver: 'ops',
    routeId: '',
    line: 1,
    groupKey: '',
    labels: {},
    suppressions: [],
    integrations: [],
    ...facts,
  }
  for (const file of ['a.yml', undefined]) expect(groupTexts(group, file).join(' ')).toBe(groupSummary(group, file))
})
