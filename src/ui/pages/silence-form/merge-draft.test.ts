import { expect, test } from 'vitest'
import type { WireSilence } from '../../../api/v2/schema.ts'
import { parseFilters } from '../../filter/chip.ts'
import { draftFromSilence, postableFromDraft, type SilenceDraft, validateDraft } from './draft.ts'
import { mergeDraft } from './merge-draft.ts'

const when = { now: Date.parse('2026-11-21T12:00:00Z'), zone: 'UTC' } as const
const at = (time: string): string => `2026-11-21T${time}.000Z`
const host = (value: string) => [{ name: 'host', value, isRegex: false, isEqual: true }]

const base: WireSilence = {
  id: 'one',
  status: { state: 'active' },
  matchers: host('a'),
  startsAt: at('11:00:10'),
  endsAt: at('13:00:10'),
  updatedAt: at('11:00:10'),
  createdBy: 'ann',
  comment: 'disks',
  annotations: { ticket: '1', note: 'old' },
}

test.each<[string, Partial<SilenceDraft>, Partial<WireSilence>, Partial<WireSilence>, string]>([
  [
    'different fields',
    { comment: 'mine' },
    { endsAt: at('15:00:20') },
    { comment: 'mine', endsAt: at('15:00:20') },
    'End: 15:00 UTC. Your input',
  ],
  [
    'a replacement',
    { duration: { kind: 'until', text: '2026-11-21T14:00' } },
    { id: 'two', matchers: host('b'), startsAt: at('11:30:00') },
    { id: 'two', matchers: host('b'), startsAt: at('11:30:00'), endsAt: at('14:00:00') },
    'Matchers: host="b". Your input',
  ],
  [
    'the same field',
    { chips: parseFilters(['host="c"']) },
    { matchers: host('b') },
    { matchers: host('c') },
    'Saving overwrites someone else’s change: Matchers.',
  ],
  [
    'different annotations',
    { annotations: [{ row: 0, name: 'ticket', text: '1' }] },
    { annotations: { ticket: '2', note: 'old', link: 'x' } },
    { annotations: { ticket: '2', link: 'x' } },
    'Annotations: ticket=2, note=old, link=x. Your input',
  ],
  [
    'a later start',
    { comment: 'mine' },
    { startsAt: at('12:30:05'), status: { state: 'pending' } },
    { startsAt: at('12:30:05'), endsAt: base.endsAt },
    'Start: 12:30 UTC.',
  ],
])('merges %s', (_, mine, theirs, expected, text) => {
  const latest = { ...base, ...theirs }
  const { draft, note } = mergeDraft({ ...draftFromSilence(base, when), ...mine }, { base, latest, ...when })
  const body = postableFromDraft(draft, validateDraft(draft, when), latest)
  expect(body).toEqual({ ...body, ...expected })
  expect(note).toContain(text)
})
