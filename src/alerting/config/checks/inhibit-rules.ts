// Finds inhibition rules that cannot inhibit any alert, or whose source and target seem to be swapped.

import type { Matcher } from '../../../model/matchers/matcher.ts'
import { contradictoryLabel, imply, onlyValuesOf } from '../../../model/matchers/matcher-sets.ts'
import { levelOf, rankOfValue } from '../../../model/severity.ts'
import type { Finding } from '../../../platform/schema/diagnostics.ts'
import type { InhibitRuleConfig } from '../../inhibition/rule-schema.ts'
import type { CheckedConfig } from './config-check.ts'

export function* checkInhibitRules({ decoded, context }: CheckedConfig): Generator<Finding> {
  for (const rule of decoded.inhibitRules) {
    const problem = whyIneffective(rule)
    if (problem === undefined) continue
    const { key, message, hint } = problem
    yield {
      range: context.positionOf(rule, key).range,
      message: `this rule inhibits nothing, because ${message}`,
      hint,
    }
  }
}

function whyIneffective(rule: InhibitRuleConfig): { key: string; message: string; hint: string } | undefined {
  const { sourceMatchers, targetMatchers, equal } = rule
  for (const [side, matchers] of [
    ['source', sourceMatchers],
    ['target', targetMatchers],
  ] as const) {
    const label = contradictoryLabel(matchers)
    if (label === undefined) continue
    return {
      key: `${side}_matchers`,
      message: `the ${side} matchers for the label ${label} contradict each other`,
      hint: 'An alert has to match all of them. To match one of several values, use =~ with a|b.',
    }
  }
  const differing = equal.find((label) => haveNoCommonValue(label, rule))
  if (differing !== undefined) {
    return {
      key: 'equal',
      message: `its source and target never have the same ${differing}`,
      hint: `Remove ${differing} from equal, or change the matchers for this label.`,
    }
  }
  // An alert that matches both the source and the target matchers is not inhibited by other alerts that match both. So
  // a rule has no effect if every alert that matches one side also matches the other.
  if (sourceMatchers.length > 0 && imply(sourceMatchers, targetMatchers) && imply(targetMatchers, sourceMatchers)) {
    return {
      key: 'target_matchers',
      message: 'its source and target match the same alerts',
      hint: 'Alerts that match both sides do not inhibit each other. Use different matchers for source and target.',
    }
  }
  return undefined
}

function haveNoCommonValue(label: string, { sourceMatchers, targetMatchers }: InhibitRuleConfig): boolean {
  const ofSource = onlyValuesOf(label, sourceMatchers)
  const ofTarget = onlyValuesOf(label, targetMatchers)
  return ofSource !== undefined && ofTarget !== undefined && !ofSource.some((value) => ofTarget.includes(value))
}

/** Finds a rule by which `error` inhibits `critical`. Its findings are hints, because a team may have its own order. */
export function* checkSwappedSeverities({ decoded, context }: CheckedConfig): Generator<Finding> {
  for (const rule of decoded.inhibitRules) {
    const sources = severitiesOf(rule.sourceMatchers)
    const targets = severitiesOf(rule.targetMatchers)
    if (sources.length === 0 || targets.length === 0 || whyIneffective(rule) !== undefined) continue
    if (Math.min(...sources.map(rankAsSource)) <= Math.max(...targets.map(rankOfValue))) continue
    yield {
      range: context.positionOf(rule, 'source_matchers').range,
      message: `this rule lets the severity ${sources.join(' or ')} inhibit ${targets.join(' and ')}, which is usually more severe`,
      hint: 'While a source alert fires, no one is notified of the target alerts. Swap the source and the target.',
    }
  }
}

/** Some teams put `minor` below `warning`, and others above it, as X.733 does. So either may inhibit the other. */
function rankAsSource(value: string): number {
  return rankOfValue(value.toLowerCase() === 'minor' ? 'warning' : value)
}

/** Empty if a value is unknown or another label is matched, since a `Maintenance` alert may inhibit anything. */
function severitiesOf(matchers: readonly Matcher[]): readonly string[] {
  const values = onlyValuesOf('severity', matchers) ?? []
  const areKnown = values.every((value) => levelOf(rankOfValue(value)) !== 'other')
  return areKnown && matchers.every(({ name }) => name === 'severity') ? values : []
}
