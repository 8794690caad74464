import { expect, test } from 'vitest'
import { severityMatcher } from './severity-matcher.ts'

test.each([
  ['critical', 'severity=~"critical|page"'],
  ['warning', 'severity="Warning"'],
  ['other', 'severity=~"|a\\\\.b"'],
] as const)('%s', (severity, expected) => {
  const values = ['page', 'critical', 'critical', 'Warning', 'a.b']
  const alerts = [...values.map((severity) => ({ severity })), {}]
  expect(String(severityMatcher(severity, alerts))).toBe(expected)
})

test('alerts of Sloth are selected by their own label', () => {
  const alerts = [{ sloth_severity: 'page' }, { sloth_severity: 'ticket' }, {}]
  expect(String(severityMatcher('critical', alerts))).toBe('sloth_severity="page"')
})
