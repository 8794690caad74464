import { expect, test } from 'vitest'
import { directPath, toFallbackOf } from '../../model/delivery-path.ts'
import { hour } from '../../model/time/instant.ts'
import { expiryOf, outlastsRepeats } from './entry-expiry.ts'

const path = directPath('{}:{}')

test.each([
  ['a plain group', {}, false],
  ['a step', { path: { ...path, step: { from: 'a', id: 'b' } } }, true],
  ['a digest', { path: directPath('', 'digest') }, true],
  ['a group at a fallback', { path: toFallbackOf(path, 'a') }, true],
  ['a receiver with links', { hasLinks: true }, true],
  ['a route that notifies of muted resolutions', { notifyResolvedWhenMuted: true }, true],
] as const)('whether the entry of %s outlasts repeats', (_, use, expected) => {
  const plain = { path, hasLinks: false, notifyResolvedWhenMuted: false } as const
  expect(outlastsRepeats({ ...plain, ...use })).toBe(expected)
})

test.each([
  ['two repeat intervals', {}, 8],
  ['the retention at most', { repeatInterval: 100 * hour }, 120],
  ['the retention if it outlasts repeats', { repeatInterval: undefined }, 120],
  ['as long as the one that it closes', { isFiring: false, replacesUntil: 50 * hour }, 50],
  ['its own time while an alert fires', { replacesUntil: 50 * hour }, 8],
])('an entry lives for %s', (_, entry, hours) => {
  const usual = { at: 0, repeatInterval: 4 * hour, isFiring: true, replacesUntil: undefined }
  expect(expiryOf({ ...usual, ...entry }, 120 * hour)).toBe(hours * hour)
})
