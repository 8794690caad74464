import { expect, test } from 'vitest'
import { LabelSet } from '../../model/labels/label-set.ts'
import { Matcher } from '../../model/matchers/matcher.ts'
import type { Silence } from '../../model/silence.ts'
import { hour } from '../../model/time/instant.ts'
import { timestampOf } from '../../model/time/timestamp.ts'
import { decodeSilence, encodeSilence, silenceRow } from './silence-row.ts'
import { type SilenceDraft, validateSilence } from './silence-rules.ts'

const silence: Silence = {
  id: '6f0f9e0e-92f6-4a9d-9a55-3d3f1f0b7c11',
  matchers: [new Matcher('=', 'team', 'db'), new Matcher('!~', 'pod', 'db-[0-9]+')],
  startsAt: timestampOf(1000),
  endsAt: timestampOf(2000),
  updatedAt: timestampOf(500),
  createdBy: 'ana',
  comment: 'moving',
  annotations: LabelSet.fromRecord({ ticket: 'OPS-1' }),
}

/** Returns `silence` in the form in which it is stored. */
const stored = (): Record<string, unknown> => JSON.parse(JSON.stringify(encodeSilence(silenceRow(silence, hour))))

test('what only other instances know of a silence is decoded as it was', () => {
  const extension = { alternatives: [silence.matchers], receivers: [silence.matchers], unknown: Buffer.of(1, 2) }
  const row = silenceRow({ ...silence, extension }, hour)
  const decoded = decodeSilence(JSON.parse(JSON.stringify(encodeSilence(row))))
  expect(decoded?.silence.extension?.unknown).toEqual(extension.unknown)
  expect(decoded && encodeSilence(decoded)).toEqual(encodeSilence(row))
})

test('a stored silence is decoded as it was', () => {
  const row = decodeSilence(stored())
  expect(row).toMatchObject({ key: silence.id, updatedAt: 500, expiresAt: 2000 + hour })
  const { matchers, annotations, ...plain } = row?.silence ?? silence
  expect(plain).toEqual({ ...silence, matchers: undefined, annotations: undefined })
  expect(matchers.map(String)).toEqual(['team="db"', 'pod!~"db-[0-9]+"'])
  expect(matchers[1]?.matches('db-7')).toBe(false)
  expect(annotations.toJSON()).toEqual({ ticket: 'OPS-1' })
})

test('a silence that ends with the year 9999 in a western zone can be decoded', () => {
  const text = '9999-12-31T23:59:59-05:00'
  const input = { ...silence, endsAt: { at: Date.parse(text), text } }
  const draft = validateSilence(input, silence.matchers, 0) as SilenceDraft
  const row = decodeSilence(encodeSilence(silenceRow({ ...silence, ...draft }, hour)))
  expect(row?.silence.endsAt.text).toBe('9999-12-31T23:59:59Z')
})

test.each([
  ['an unknown operator', { matchers: [{ type: '==', name: 'team', value: 'db' }] }],
  ['a matcher without a value', { matchers: [{ type: '=', name: 'team' }] }],
  ['no matchers', { matchers: [] }],
  ['an invalid time', { endsAt: 'tomorrow' }],
  ['no id', { id: '' }],
  ['an annotation that is not a string', { annotations: { ticket: 1 } }],
  ['no expiry', { expiresAt: null }],
  [
    'an unknown operator for receivers',
    { extension: { alternatives: [], receivers: [[{ type: '==' }]], unknown: '' } },
  ],
])('a stored silence with %s is refused', (_, change) => {
  expect(decodeSilence({ ...stored(), ...change })).toBeUndefined()
})
