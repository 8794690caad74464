import { expect, test } from 'vitest'
import { hasMoreValues } from './count-values.ts'

function search(text: string, limit = 1000): { readonly result: boolean; readonly yields: number } {
  const steps = hasMoreValues(Buffer.from(text), limit)
  for (let yields = 0; ; yields++) {
    const step = steps.next()
    if (step.done) return { result: step.value, yields }
  }
}

test.each([
  ['as many values as allowed', `[${'1,'.repeat(998)}1]`, false],
  ['one more', `[${'1,'.repeat(1000)}1]`, true],
  ['members', `{${'"a":1,'.repeat(1000)}"a":1}`, true],
  ['nested arrays', `[${'[1,1],'.repeat(1000)}1]`, true],
  ['commas in strings', `["${',\\",'.repeat(1000)}"]`, false],
  ['commas after the first value', `[1]${',1'.repeat(1000)}`, false],
])('%s', (_, text, expected) => {
  expect(search(text).result).toBe(expected)
})

test('a long text is searched in steps', () => {
  expect(search(`["${'a'.repeat(5_000_000)}"]`).yields).toBeGreaterThan(5)
})
