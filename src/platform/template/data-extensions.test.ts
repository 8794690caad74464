import { expect, test } from 'vitest'
import { deliveredAlert, deliveryOf, resolvedAt } from '../../../test/support/delivery.ts'
import { payloadOf } from '../../integrations/rendering/payload.ts'
import { parseMatchers } from '../../model/matchers/matcher-parser.ts'
import { templateData } from './data.ts'
import { templateDataFromJson } from './data-from-json.ts'
import { defaultTemplates } from './defaults/default-templates.ts'
import { sampleData } from './sample-data.ts'
import { TemplateSet } from './template-set.ts'

const odd = { 'a b': 'x+y "z" \\ & #(名)\n%41', job: 'j' }
const alerts = [
  deliveredAlert({ ...odd, n: 'new' }),
  deliveredAlert({ ...odd, n: 'old' }),
  deliveredAlert({ ...odd, n: 'resolved' }, { endsAt: resolvedAt, updatedAt: resolvedAt }),
  deliveredAlert({ ...odd, n: 'expired' }, { endsAt: resolvedAt }),
]
const delivery = { ...deliveryOf(alerts), added: new Set([`${alerts[0]?.labels.fingerprint}`]) }
const templates = new TemplateSet(defaultTemplates)
const render = (text: string) =>
  templates.renderText(text, templateData(payloadOf({ delivery, externalURL: 'http://am' })), 0)

test.each([
  ['{{ range .Alerts.New }}{{ .Labels.n }}{{ end }}', 'new'],
  ['{{ range .Alerts }}{{ if .Expired }}{{ .Labels.n }}{{ end }}{{ end }}', 'expired'],
  ['{{ toJson . | match "Expired|Silence|isNew" }}', 'false'],
])('%s', (template, expected) => {
  expect(render(template)).toBe(expected)
})

test.each([
  ['{{ .SilenceURL }}', { ...odd, n: 'new|old|resolved|expired' }],
  ['{{ (index .Alerts.Firing 0).SilenceURL }}', { ...odd, n: 'new' }],
])('%s has exactly the labels', (template, labels) => {
  const [, filter = ''] = /^http:\/\/am\/#\/silences\/new\?filter=([\w%]+)$/.exec(render(template)) ?? []
  const matchers = parseMatchers(decodeURIComponent(filter), 'fallback')
  expect(Object.fromEntries(matchers.map(({ name, value }) => [name, value]))).toEqual(labels)
})

test('data from JSON has the outline, too', () => {
  const now = Date.UTC(2026, 0, 5)
  expect(
    templates.renderText('{{ template "tocsin.message" . }}', templateDataFromJson(sampleData(now), now), now),
  ).toMatch(
    /^DiskFull in eu-1: 1 still firing \(critical\), 1 resolved\n.*\(5 min\)\nResolved: db-2:9100, after 10 min\n/,
  )
})
