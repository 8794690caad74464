import { expect, test } from 'vitest'
import { configOf, longName, slowPattern } from '../../../test/support/flushes.ts'
import { labelsOf } from '../../../test/support/named-alerts.ts'
import type { ConfigParts } from '../../../test/support/timeline/timeline-words.ts'
import { matcherListsOf } from './matcher-lists.ts'

const slow = [`alertname=~"${slowPattern}"`]
const plain = ['team="db"']

test.each<[string, ConfigParts]>([
  ['a nested route', { route: { routes: [{ routes: [{ matchers: slow }] }] } }],
  ['a heartbeat', { heartbeats: [{ name: 'watchdog', matchers: slow, expect_every: '5m' }] }],
  ["an inhibition rule's source", { inhibit_rules: [{ source_matchers: slow, target_matchers: plain }] }],
  ["an inhibition rule's target", { inhibit_rules: [{ source_matchers: plain, target_matchers: slow }] }],
])('a slow regular expression is found in %s', (_, parts) => {
  expect(matcherListsOf(configOf(parts)).findSlowMatcher(labelsOf(longName))?.value).toBe(slowPattern)
})
