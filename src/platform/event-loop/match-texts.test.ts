import { RE2Set } from 're2js'
import { expect, test, vi } from 'vitest'
import { createMatchTexts } from './match-texts.ts'

test.each([
  [30, 30],
  [200, 400],
])('%i large expressions that are each used twice are parsed %i times', (count, expected) => {
  using parse = vi.spyOn(RE2Set.prototype, 'add')
  const matchTexts = createMatchTexts()
  for (let job = 0; job < 2 * count; job++) matchTexts({ type: '=~', value: `x{1000}-${job % count}`, texts: ['y'] })
  expect(parse).toHaveBeenCalledTimes(expected)
})
