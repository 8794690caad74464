// Compares the inhibitor, which uses indexes, with a plain scan, which tries every rule with every alert as the source.

import { expect, test } from 'vitest'
import { sampleAlert } from '../../../test/support/delivery.ts'
import { type Random, randomNumbers } from '../../../test/support/random.ts'
import { pick, randomLabels, randomMatchers } from '../../../test/support/random-labels.ts'
import { type Alert, isResolvedAt } from '../../model/alert.ts'
import type { Fingerprint } from '../../model/labels/fingerprint.ts'
import type { LabelSet } from '../../model/labels/label-set.ts'
import { matchAll } from '../../model/matchers/matcher.ts'
import { type Instant, minute } from '../../model/time/instant.ts'
import { timestampOf } from '../../model/time/timestamp.ts'
import { Inhibitor } from './inhibitor.ts'
import type { InhibitRule } from './rule-schema.ts'

const begin = Date.UTC(2026, 0, 5)

function randomRule(random: Random): InhibitRule {
  return {
    sourceMatchers: randomMatchers(random, { atMost: 2 }),
    targetMatchers: randomMatchers(random, { atMost: 2 }),
    equal: pick([[], ['a'], ['b'], ['a', 'c']], random),
  }
}

function randomAlert(random: Random, now: Instant): Alert {
  return sampleAlert({
    labels: randomLabels(random, { n: `${random(3)}` }),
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

test('finds the same sources as a plain scan, also after questions about later times, and its version grows whenever a result changes', () => {
  const random = randomNumbers(2)
  for (let round = 0; round < 20; round++) {
    const rules = Array.from({ length: 1 + random(12) }, () => randomRule(random))
    const inhibitor = new Inhibitor(rules)
    /** The alerts in the order in which they began to fire. */
    const alerts = new Map<Fingerprint, Alert>()
    const cached = new Map<Fingerprint, { readonly by: readonly Fingerprint[]; readonly version: number }>()
    for (let now = begin; now < begin + 60 * minute; now += random(minute)) {
      const alert = randomAlert(random, now)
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
      const known = cached.get(labels.fingerprint)
      if (known?.version === version) expect(by).toEqual(known.by)
      cached.set(labels.fingerprint, { by, version })
    }
  }
})
