// Compares toDate, base64 and route labels with recordings of the real amtool (record-newer-functions.ts).

import { expect, test } from 'vitest'
import { templateDataFromJson } from '../../../src/platform/template/data-from-json.ts'
import { TemplateSet } from '../../../src/platform/template/template-set.ts'
import { newerFunctionData, newerFunctionTexts } from './cases/newer-function-cases.ts'
import recorded from './newer-functions.json' with { type: 'json' }

const data = templateDataFromJson(JSON.stringify(newerFunctionData))

test('every text is recorded', () => {
  expect(recorded.cases.map(({ text }) => text)).toEqual(newerFunctionTexts)
})

test.each(recorded.cases)('$text', ({ text, output, error }) => {
  const render = () => new TemplateSet().renderText(text, data, 0)
  if (error === undefined) expect(render()).toBe(output)
  else expect(render).toThrow(expect.objectContaining({ message: error }))
})
