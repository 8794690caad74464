// Compares the escaping of HTML templates with recordings of the real amtool (record-html-escaping.ts).

import { describe, expect, test } from 'vitest'
import { templateDataFromJson } from '../../../src/platform/template/data-from-json.ts'
import { defaultTemplates } from '../../../src/platform/template/defaults/default-templates.ts'
import { HtmlTemplates } from '../../../src/platform/template/html/html-templates.ts'
import { TemplateError } from '../../../src/platform/template/template-error.ts'
import { TemplateSet } from '../../../src/platform/template/template-set.ts'
import { expectedHtml } from './html-differences.ts'
import recorded from './html-escaping.json' with { type: 'json' }
import { escapingData, escapingTexts } from './html-escaping-cases.ts'

const set = new TemplateSet()
for (const { name, text } of defaultTemplates) set.parse(name, text)
const templates = new HtmlTemplates(set)
const data = templateDataFromJson(JSON.stringify(escapingData))

test('every text is recorded', () => {
  expect(recorded.cases.map(({ text }) => text)).toEqual(escapingTexts)
})

describe('renders as amtool', () => {
  test.each(recorded.cases)('$text', (each) => {
    expect(rendered(each.text)).toEqual(expectedHtml(each))
  })
})

function rendered(text: string): { readonly output: string } | { readonly error: string } {
  try {
    return { output: templates.render(text, data, 0) }
  } catch (error) {
    if (error instanceof TemplateError) return { error: error.message }
    throw error
  }
}
