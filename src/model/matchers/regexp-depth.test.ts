import { expect, test } from 'vitest'
import { Regexp } from './regexp.ts'
import { nestsTooDeeply } from './regexp-depth.ts'

const nested = (depth: number) => `${'(a|'.repeat(depth)}b+${')'.repeat(depth)}`

test.each([
  ['249 groups', nested(249), false],
  ['250 groups', nested(250), true],
  ['groups side by side', '(a+)'.repeat(300), false],
  ['escaped brackets', `${'\\('.repeat(300)}a+`, false],
  ['brackets in classes', '[(]+'.repeat(300), false],
  ['quoted brackets', `\\Q${'('.repeat(600)}\\Ea+`, false],
])('agrees with the engine about %s', (_, source, isTooDeep) => {
  expect(nestsTooDeeply(source)).toBe(isTooDeep)
  if (isTooDeep) expect(() => new Regexp(source)).toThrow('nests too deeply')
  else expect(() => new Regexp(source)).not.toThrow()
})
