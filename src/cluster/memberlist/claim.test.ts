import { expect, test } from 'vitest'
import { misrepresents, overrides } from './claim.ts'
import { type KnownMember, protocolVersions } from './message.ts'

const member: KnownMember = {
  name: 'a',
  ip: '10.0.0.1',
  port: 9094,
  incarnation: 5,
  meta: Buffer.alloc(0),
  versions: protocolVersions,
  status: 'alive',
}

test.each([
  [{}, 'alive', false],
  [{}, 'suspect', false],
  [{ incarnation: 6 }, 'suspect', true],
  [{ status: 'suspect' }, 'alive', true],
  [{ status: 'dead' }, 'suspect', true],
  [{ status: 'dead', incarnation: 4 }, 'alive', false],
  [{ status: 'suspect', incarnation: 6 }, 'dead', false],
  [{ incarnation: 6 }, 'left', true],
  [{ incarnation: 1, port: 9095 }, 'dead', true],
] as const)('%j overrides a member that is %s in incarnation 5: %s', (claim, status, expected) => {
  expect(overrides({ ...member, ...claim }, { ...member, status })).toBe(expected)
})

test.each([
  [{}, false],
  [{ incarnation: 6 }, true],
  [{ status: 'suspect' }, true],
  [{ meta: Buffer.from('x') }, true],
  [{ versions: Buffer.of(1, 4, 2, 0, 0, 0) }, true],
  [{ port: 9095 }, true],
  [{ port: 9095, incarnation: 4 }, false],
] as const)('%j misrepresents a member in incarnation 5: %s', (claim, expected) => {
  expect(misrepresents({ ...member, ...claim }, member)).toBe(expected)
})
