import { expect, test } from 'vitest'
import type { WireAlert } from '../../../api/v2/schema.ts'
import { matchersOf, parseChips } from '../../filter/chip.ts'
import { buttonText, createPreview, needsConfirmation, previewText, previewWarning, savedText } from './preview.ts'

function alert(labels: Record<string, string>, silencedBy: readonly string[] = []): WireAlert {
  return {
    labels,
    annotations: {},
    fingerprint: JSON.stringify(labels),
    startsAt: '',
    endsAt: '',
    updatedAt: '',
    receivers: [],
    status: { state: silencedBy.length > 0 ? 'suppressed' : 'active', silencedBy, inhibitedBy: [], mutedBy: [] },
  }
}

const alerts = [
  ...Array.from({ length: 6 }, (_, index) =>
    alert({ alertname: 'Disk', instance: `db-${index}`, severity: index < 2 ? 'critical' : 'warning' }),
  ),
  ...Array.from({ length: 3 }, (_, index) =>
    alert({ alertname: 'Lag', instance: `db-${index}` }, index === 0 ? ['x'] : []),
  ),
  alert({ alertname: 'Odd', constructor: 'c' }),
]

function previewFor(text: string, among = alerts) {
  const matchers = matchersOf(parseChips(text))
  const preview = createPreview([matchers], among)
  return { preview, text: previewText(preview), warning: previewWarning(preview) }
}

test.each<[string, string, RegExp | undefined]>([
  ['alertname="Disk"', 'Silences 6 of 10 firing alerts, 2 of them critical.', /60 %/],
  ['{alertname="Disk",severity="critical"}', 'Silences 2 of 10 firing alerts, all of them critical.', undefined],
  ['{alertname="Disk",instance="db-0"}', 'Silences 1 of 10 firing alerts, which is critical.', undefined],
  ['alertname="Lag"', 'Silences 3 of 10 firing alerts. Already silenced: 1.', undefined],
  ['alertname=~".+"', 'Silences all 10 firing alerts, 2 of them critical. Already silenced: 1.', /every alert/],
  [
    'alertname=~"Disk|Lag|Odd"',
    'Silences all 10 firing alerts, 2 of them critical. Already silenced: 1.',
    /all firing/,
  ],
  ['alertname="Dsik"', 'No firing alerts match.', undefined],
  ['{alertname="Odd",severity="critical"}', 'No firing alerts match.', undefined],
  ['constructor=~".*c.*"', 'Silences 1 of 10 firing alerts.', undefined],
])('%s', (matchers, text, warning) => {
  const preview = previewFor(matchers)
  expect(preview.text).toBe(text)
  if (warning === undefined) expect(preview.warning).toBeUndefined()
  else expect(preview.warning).toMatch(warning)
})

test('advice on spelling does not hide that most alerts are silenced', () => {
  const { preview } = previewFor('alertname!="Lagg"')
  expect(previewWarning(preview, preview.sets[0])).toMatch(/^Check the spelling of .* These are all firing alerts/)
  const broad = previewFor('{alertname!="Lag",severity!="critcal"}').preview
  expect(previewWarning(broad, broad.sets[0]?.slice(1))).toMatch(/^Check the spelling of .* These are 70 % of all/)
})

test('without firing alerts', () => {
  expect(previewFor('a="b"', [])).toMatchObject({
    text: 'No firing alerts match.',
    warning: undefined,
  })
})

test('counts the alerts of each matcher', () => {
  expect([...previewFor('{alertname="Disk",severity="critical"}').preview.countByMatcher.values()]).toEqual([6, 2])
})

test('lists the most severe alerts first', () => {
  expect(previewFor('instance="db-0"').preview.matching[0]?.labels.severity).toBe('critical')
})

test.each([
  ['alertname="Disk"', false, 'Silence 6 alerts for 4 h', 'Silenced 6 alerts for 4 h'],
  ['alertname="x"', false, 'Silence future alerts for 4 h', 'Silenced future alerts for 4 h'],
  ['alertname="Odd"', true, 'Update silence: 1 alert for 4 h', 'Silence updated: 1 alert for 4 h'],
])('the submit button for %s, update: %s', (matchers, isUpdate, button, done) => {
  const { preview } = previewFor(matchers)
  expect([buttonText, savedText].map((text) => text(preview, { isUpdate, isPlanned: false, when: 'for 4 h' }))).toEqual(
    [button, done],
  )
})

test.each([
  ['severity="critical"', 20, 1, false],
  ['severity="critical"', 21, 1, true],
  ['severity="critical"', 2, 0, true],
  ['severity="critical"', 1, 0, false],
  ['alertname=~".+"', 0, 0, true],
])('%s with %d critical alerts and %d others is confirmed: %s', (matchers, critical, others, expected) => {
  const firing = Array.from({ length: critical + others }, (_, index) =>
    alert({ severity: index < critical ? 'critical' : 'info' }),
  )
  expect(needsConfirmation(previewFor(matchers, firing).preview)).toBe(expected)
})
