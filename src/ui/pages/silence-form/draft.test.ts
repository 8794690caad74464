import { describe, expect, test } from 'vitest'
import type { WireSilence } from '../../../api/v2/schema.ts'
import { parseChips } from '../../filter/chip.ts'
import { parseUrlSearch } from '../../url-search.ts'
import {
  type DraftErrors,
  draftFromSilence,
  draftFromUrl,
  postableFromDraft,
  type SilenceDraft,
  validateDraft,
} from './draft.ts'

const now = Date.parse('2026-11-21T12:00:00.000Z')
const when = { now, zone: 'UTC' } as const

const good: SilenceDraft = {
  ...draftFromUrl(parseUrlSearch('?filter={team="db"}'), 'ann', 'UTC'),
  comment: 'new disks',
}

const stored: WireSilence = {
  id: 'one',
  status: { state: 'active' },
  updatedAt: '2026-11-21T11:00:00.000Z',
  startsAt: '2026-11-21T11:00:00.123Z',
  endsAt: '2026-11-21T13:30:45.678Z',
  createdBy: 'bob',
  comment: 'why',
  matchers: [{ name: 'team', value: 'db', isRegex: false, isEqual: true }],
  annotations: { ticket: 'OPS-1' },
}

describe('validation', () => {
  test.each<[string, Partial<SilenceDraft>, Readonly<Partial<Record<keyof DraftErrors, RegExp>>>]>([
    ['valid', {}, {}],
    ['no matcher', { chips: [] }, { chips: /at least one/ }],
    ['an invalid matcher', { chips: parseChips('team=~"("') }, { chips: /invalid matcher/ }],
    [
      'only matchers that match an absent label',
      { chips: parseChips('{team="",b=~".*"}') },
      { chips: /lack its label/ },
    ],
    ['a negative matcher alone, which the server accepts', { chips: parseChips('team!="db"') }, {}],
    ['no creator and no comment, as in Alertmanager 0.35', { creator: ' ', comment: '\n' }, {}],
    ['no end', { duration: { kind: 'until', text: '' } }, { duration: /a date/ }],
    ['an end in the past', { duration: { kind: 'until', text: '2026-11-21T11:59' } }, { duration: /in the past/ }],
    [
      'an end before the start',
      { start: '2026-11-22T00:00', duration: { kind: 'until', text: '2026-11-21T13:00' } },
      { duration: /after the start/ },
    ],
    ['an incomplete start', { start: '' }, { start: /a date/ }],
    ['an annotation without a name', { annotations: [{ row: 0, name: '', text: 'x' }] }, { annotations: /name/ }],
    [
      'two annotations of one name',
      {
        annotations: [
          { row: 0, name: 'a', text: '' },
          { row: 1, name: 'a', text: '' },
        ],
      },
      { annotations: /Duplicate/ },
    ],
    ['an empty annotation, which is ignored', { annotations: [{ row: 0, name: '', text: ' ' }] }, {}],
  ])('%s', (_name, change, expected) => {
    const { errors } = validateDraft({ ...good, ...change }, when)
    expect(errors).toEqual(
      Object.fromEntries(Object.entries(expected).map(([field, text]) => [field, expect.stringMatching(text)])),
    )
  })
})

test('a new silence starts now', () => {
  expect(postableFromDraft(good, validateDraft(good, when), undefined)).toEqual({
    matchers: [{ name: 'team', value: 'db', isRegex: false, isEqual: true }],
    startsAt: '2026-11-21T12:00:00.000Z',
    endsAt: '2026-11-21T13:00:00.000Z',
    createdBy: 'ann',
    comment: 'new disks',
    annotations: {},
  })
})

test('a start in another zone', () => {
  const { start } = validateDraft({ ...good, start: '2026-11-22T09:00', inputZone: 'Asia/Tokyo' }, when)
  expect(start).toBe(Date.parse('2026-11-22T00:00Z'))
})

describe('editing', () => {
  test('unedited fields keep their values, to the millisecond', () => {
    const draft = draftFromSilence(stored, when)
    const { status, updatedAt, ...expected } = stored
    expect(postableFromDraft(draft, validateDraft(draft, when), stored)).toEqual(expected)
  })

  test('an edited end is used', () => {
    const draft: SilenceDraft = {
      ...draftFromSilence(stored, when),
      duration: { kind: 'until', text: '2026-11-21T13:31' },
    }
    expect(postableFromDraft(draft, validateDraft(draft, when), stored)).toMatchObject({
      startsAt: stored.startsAt,
      endsAt: '2026-11-21T13:31:00.000Z',
    })
  })

  test('a pending silence keeps its start', () => {
    const pending = { ...stored, startsAt: '2026-11-21T13:00:00.000Z' }
    expect(draftFromSilence(pending, when).start).toBe('2026-11-21T13:00')
  })

  test('a pending silence keeps the seconds of its start', () => {
    const pending = { ...stored, startsAt: '2026-11-21T13:00:20.000Z' }
    const draft = draftFromSilence(pending, when)
    expect(postableFromDraft(draft, validateDraft(draft, when), pending).startsAt).toBe(pending.startsAt)
  })

  test('a cancelled silence whose planned start is unknown asks for one', () => {
    const at = '2026-11-21T11:00:00.000Z'
    const draft = draftFromSilence({ ...stored, startsAt: at, endsAt: at, updatedAt: at }, when)
    expect(validateDraft(draft, when).errors.start).toBe('Enter a date and a time.')
  })

  test('an expired silence is recreated with its duration', () => {
    const expired = { ...stored, startsAt: '2026-11-20T11:00:00.000Z', endsAt: '2026-11-20T15:00:00.000Z' }
    const draft = draftFromSilence(expired, when)
    expect(postableFromDraft(draft, validateDraft(draft, when), undefined)).toMatchObject({
      startsAt: '2026-11-21T12:00:00.000Z',
      endsAt: '2026-11-21T16:00:00.000Z',
    })
  })
})
