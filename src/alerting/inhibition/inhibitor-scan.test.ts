// Compares the inhibitor, which uses indexes, with a plain scan, which tries every rule with every alert as the source.

import { expect, test } from 'vitest'
import { sampleAlert } from '../../../test/support/delivery.ts'
import { type Random, randomNumbers } from '../../../test/support/random.ts'
import { pick, randomLabels, randomMatchers } from '../../../test/support/random-labels.ts'
import { type Alert, isResolvedAt } from '../../model/alert.ts'
import type { Fingerprint } from '../../model/labels/fingerprint.ts'
import type { LabelSet } from '../../model/labels/label-set.ts'
import { Matcher, matchAll } from '../../model/matchers/matcher.ts'
import { type Instant, minute, second } from '../../model/time/instant.ts'
import { timestampOf } from '../../model/time/timestamp.ts'
import { Inhibitor } from './inhibitor.ts'
import type { InhibitRule } from './rule-schema.ts'

const begin = Date.UTC(2026, 0, 5)

/** Half of the rules have the source matchers of an earlier one, in another order. */
function randomRules(random: Random, count: number): readonly InhibitRule[] {
  const rules: InhibitRule[] = []
  while (rules.length < count) {
    const earlier = rules[random(2 * rules.length + 1)]
    rules.push({
      sourceMatchers: earlier?.sourceMatchers.toReversed() ?? randomMatchers(random, { atMost: 2 }),
      targetMatchers: randomMatchers(random, { atMost: 2 }),
      // No alert has the labels `x0` to `x19`.
      equal: Array.from({ length: random(4) }, () => pick(['a', 'b', 'c', `x${random(20)}`], random)),
    })
  }
  return rules
}

function randomAlert(random: Random, now: Instant, variants: number): Alert {
  return sampleAlert({
    labels: randomLabels(random, { n: `${random(variants)}` }),
    startsAt: timestampOf(begin),
    endsAt: timestampOf(now + (random(8) - 2) * minute + random(1_000_000) / 100),
    updatedAt: timestampOf(now),
  })
}

function scan(
  rules: readonly InhibitRule[],
  alerts: Iterable<Alert>,
  labels: LabelSet,
  now: Instant,
): readonly Fingerprint[] {
  const firing = [...alerts].filter((alert) => !isResolvedAt(alert, now))
  for (const { sourceMatchers, targetMatchers, equal } of rules) {
    if (!matchAll(targetMatchers, labels)) continue
    const sources = firing.filter(
      (alert) =>
        matchAll(sourceMatchers, alert.labels) && equal.every((name) => alert.labels.get(name) === labels.get(name)),
    )
    // Two alerts that are both sources and targets do not inhibit each other.
    const source =
      sources.find((alert) => !matchAll(targetMatchers, alert.labels)) ??
      (matchAll(sourceMatchers, labels) ? undefined : sources[0])
    if (source !== undefined) return [source.labels.fingerprint]
  }
  return []
}

test.each([
  { sources: 'a few', rounds: 20, maxRules: 12, variants: 3, duration: 60 * minute, maxPause: minute },
  { sources: 'a hundred', rounds: 20, maxRules: 6, variants: 4, duration: 8 * minute, maxPause: 2 * second },
  { sources: 'dozens of', rounds: 10, maxRules: 80, variants: 1, duration: 15 * minute, maxPause: 6 * second },
])(
  'with $sources alerts, finds the same sources as a plain scan, also after questions about later times, and its version grows whenever a result changes',
  ({ rounds, maxRules, variants, duration, maxPause }) => {
    const random = randomNumbers(2)
    for (let round = 0; round < rounds; round++) {
      const rules = randomRules(random, 1 + random(maxRules))
      const inhibitor = new Inhibitor(rules)
      /** The alerts in the order in which they began to fire. */
      const alerts = new Map<Fingerprint, Alert>()
      let cached: { labels: LabelSet; by: readonly Fingerprint[]; version: number }[] = []
      for (let now = begin; now < begin + duration; now += random(maxPause)) {
        const alert = randomAlert(random, now, variants)
        const previous = alerts.get(alert.labels.fingerprint)
        if (previous !== undefined && isResolvedAt(previous, now)) alerts.delete(alert.labels.fingerprint)
        alerts.set(alert.labels.fingerprint, alert)
        inhibitor.alertChanged(alert, now)
        if (random(10) === 0) inhibitor.dropResolved(now)
        const labels = randomLabels(random)
        if (random(3) === 0) {
          const later = now + random(20 * minute)
          expect(inhibitor.inhibitedBy(labels, later)).toEqual(scan(rules, alerts.values(), labels, later))
          inhibitor.versionAt(later)
        }
        const by = inhibitor.inhibitedBy(labels, now)
        expect(by).toEqual(scan(rules, alerts.values(), labels, now))
        const version = inhibitor.versionAt(now)
        cached = cached.filter((known) => known.version === version).slice(-10)
        for (const known of cached) expect(inhibitor.inhibitedBy(known.labels, now)).toEqual(known.by)
        cached.push({ labels, by, version })
      }
    }
  },
)

test('rules with the same source matchers match an alert once, whatever else they have in `equal`', () => {
  let matches = 0
  const pattern = { matches: () => ++matches > 0 }
  const rules = Array.from({ length: 200 }, (_, i) => ({
    sourceMatchers: [new Matcher('=~', 'a', '.*', pattern)],
    targetMatchers: [new Matcher('=', 'b', `${i}`)],
    equal: [`x${i}`, 'c'],
  }))
  new Inhibitor(rules).alertChanged(randomAlert(randomNumbers(1), begin, 1), begin)
  expect(matches).toBe(1)
})
