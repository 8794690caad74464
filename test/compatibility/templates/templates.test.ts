// Compares the template engine, including its errors, with recordings of the real amtool (record-templates.ts).

import { describe, expect, test } from 'vitest'
import { defaultTemplateSet } from '../../../src/alerting/config/template-files.ts'
import { templateDataFromJson } from '../../../src/platform/template/data-from-json.ts'
import { HtmlTemplates } from '../../../src/platform/template/html/html-templates.ts'
import { TemplateError } from '../../../src/platform/template/template-error.ts'
import { type DataName, templateData } from './cases/data.ts'
import { htmlCases } from './cases/html-cases.ts'
import { sharedTemplate } from './cases/shared-template.ts'
import { textCases } from './cases/text-cases.ts'
import { expectedHtml } from './html-differences.ts'
import recorded from './templates.json' with { type: 'json' }
import recordedHtml from './templates-html.json' with { type: 'json' }

test('every case is recorded', () => {
  expect(recorded.cases.map(({ text, data }) => ({ text, data }))).toEqual(textCases)
  expect(recorded.data).toEqual(templateData)
  expect(recordedHtml.cases.map(({ text, data }) => ({ text, data }))).toEqual(htmlCases)
  expect(recordedHtml.data).toEqual(templateData)
})

const data = Object.fromEntries(
  Object.entries(templateData).map(([name, json]) => [name, templateDataFromJson(JSON.stringify(json))]),
)
const templates = defaultTemplateSet()
templates.parse(sharedTemplate.name, sharedTemplate.text)
const html = new HtmlTemplates(templates)
const now = Date.UTC(2026, 0, 1)

describe('rendered as text', () => {
  // Since 0.35, join takes any list, and has its own error for other values: see functions.test.ts.
  // Only Tocsin has `default` and `add`: see sprig-functions.test.ts.
  const cases = recorded.cases
    .filter(({ text }) => !['{{ default 1 2 }}', '{{ add 1 2 }}'].includes(text))
    .filter(({ text, error }) => !(text.startsWith('{{ join "," ') && error?.includes('[]string')))
  test.each(cases)('$data: $text', ({ text, data: name, output, error }) => {
    expect(outcome(() => templates.renderText(text, data[name as DataName], now))).toEqual(
      error === undefined ? { output } : { error },
    )
  })
})

describe('rendered as HTML', () => {
  // The HTML mail has a design of its own.
  const cases = recordedHtml.cases.filter(({ text }) => !text.includes('email.default.html'))
  test.each(cases)('$data: $text', ({ text, data: name, output, error }) => {
    expect(outcome(() => html.render(text, data[name as DataName], now))).toEqual(expectedHtml({ text, output, error }))
  })
})

function outcome(render: () => string): { output: string } | { error: string } {
  try {
    return { output: render() }
  } catch (error) {
    if (error instanceof TemplateError) return { error: error.message }
    throw error
  }
}
