import { expect, test } from 'vitest'
import { type Random, randomNumbers } from '../../../../test/support/random.ts'
import { type JsonResult, readJson } from './json-reader.ts'

const limits = { values: 100_000, members: 1000, stringLength: 100_000 }

/** The result, and how often the reader has yielded. */
function read(text: string | Buffer): { readonly result: JsonResult; readonly yields: number } {
  const steps = readJson(typeof text === 'string' ? Buffer.from(text) : text, limits)
  for (let yields = 0; ; yields++) {
    const step = steps.next()
    if (step.done) return { result: step.value, yields }
  }
}

function parse(text: string): JsonResult | undefined {
  try {
    return { found: 'value', value: JSON.parse(text) }
  } catch {
    return undefined
  }
}

const scalars = ['0', '-1.5e3', '"a"', '""', '"é€🙂"', '"\\u00e9\\n\\"\\\\"', 'true', 'false', 'null']
const keys = ['a', 'b', '', '1', '__proto__', 'constructor', 'toString']

function randomJson(random: Random, depth = 0): string {
  const length = random(4)
  const kind = depth > 4 ? 0 : random(3)
  if (kind === 0) return scalars[random(scalars.length)] as string
  const items = Array.from({ length }, () => {
    const key = kind === 1 ? '' : `${JSON.stringify(keys[random(keys.length)])} : `
    return key + randomJson(random, depth + 1)
  })
  return kind === 1 ? `[ ${items.join(',')}]` : `{${items.join(' ,\n')} }`
}

test('the same values as JSON.parse, and errors where JSON.parse has errors', () => {
  const random = randomNumbers(1)
  let errors = 0
  for (let i = 0; i < 5000; i++) {
    const text = randomJson(random)
    expect(read(text).result).toEqual(parse(text))
    // The same text, with one character replaced. After the first value, the reader ignores what JSON.parse rejects.
    const at = random(text.length)
    const damaged = (text.slice(0, at) + '{}[],:"0 e.\\tn-'[random(15)] + text.slice(at + 1)).toWellFormed()
    const expected = parse(damaged)
    if (expected !== undefined) expect(read(damaged).result).toEqual(expected)
    else if (read(damaged).result.found === 'syntax error') errors++
  }
  expect(errors).toBeGreaterThan(1000)
})

test.each([
  ['"\\ud83d\\ude00 \\ud800 \\udc00x"', '😀 \ufffd \ufffdx'],
  [Buffer.from([0x22, 0xff, 0xe2, 0x82, 0x61, 0x22]), '\ufffd\ufffd\ufffda'],
  [' 1 2', 1],
  ['[1] x', [1]],
])('%s is %j', (text, value) => {
  expect(read(text).result).toEqual({ found: 'value', value })
})

test.each([
  ['the values', '[1,'.repeat(4000) + '1,'.repeat(100_000), 'more than 100000 values'],
  ['the members of an object', `{${'"a":1,'.repeat(1001)}`, 'an object with more than 1000 members'],
  ['the length of a string', `["${'a'.repeat(100_001)}"]`, 'a string with more than 100000 bytes'],
])('%s are limited', (_, text, message) => {
  expect(read(text).result).toMatchObject({ found: 'excess', message })
})

test('the nesting depth is limited, also with lone surrogates', () => {
  const nested = (depth: number): string => `${'['.repeat(depth)}"\\ud800"${']'.repeat(depth)}`
  expect(read(nested(10_000)).result.found).toBe('value')
  expect(read(nested(10_001)).result).toEqual({ found: 'syntax error', message: 'exceeded max depth' })
  expect(read('['.repeat(1_000_000)).yields).toBeLessThan(10)
})

test('a long text is read in steps', () => {
  expect(read(`[${'1,'.repeat(50_000)}1]`).yields).toBeGreaterThan(20)
  expect(read(`[${`"${'a'.repeat(50_000)}",`.repeat(50)}1]`).yields).toBeGreaterThan(20)
})

test('an object with many members becomes a Map, wherever it is', () => {
  const many = '{"b":1,"a":2,"b":3,"__proto__":4}'
  const map = new Map(Object.entries(JSON.parse(many)))
  for (const [text, value] of [
    [many, map],
    [`[0,${many},1]`, [0, map, 1]],
    [`{"x":${many},"y":${many}}`, { x: map, y: map }],
    [
      `{"1":0,"2":0,"3":0,"x":${many}}`,
      new Map<string, unknown>([...['1', '2', '3'].map((key) => [key, 0] as const), ['x', map]]),
    ],
  ] as const) {
    const step = readJson(Buffer.from(text), { ...limits, objectMembers: 2 }).next()
    expect(step.value).toEqual({ found: 'value', value })
  }
})
