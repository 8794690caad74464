// The schema of an inhibition rule in the configuration file. Follows Alertmanager's config/common/inhibitrule.go.

import type { ConfigOrigin } from '../../model/config-origin.ts'
import type { Matcher } from '../../model/matchers/matcher.ts'
import { member } from '../../platform/schema/field.ts'
import {
  allMatchers,
  labelNames,
  matchers,
  matchMap,
  matchRegexpMap,
} from '../../platform/schema/fields/label-fields.ts'
import { type Decoded, initialValues, object } from '../../platform/schema/fields/object.ts'
import { text } from '../../platform/schema/fields/text-fields.ts'

const members = {
  name: member(text, "A name for the rule, shown in the event recorder's output."),
  source_match: member(matchMap, 'Label values that a source alert must have.', {
    deprecated: 'use source_matchers',
  }),
  source_match_re: member(
    matchRegexpMap,
    'Labels of a source alert, and regular expressions that their values must match.',
    {
      deprecated: 'use source_matchers',
    },
  ),
  source_matchers: member(
    matchers,
    'Matchers for source alerts, all of which must match. Without any, every alert that is not a target is a source.',
  ),
  target_match: member(matchMap, 'Label values that a target alert must have.', {
    deprecated: 'use target_matchers',
  }),
  target_match_re: member(
    matchRegexpMap,
    'Labels of a target alert, and regular expressions that their values must match.',
    {
      deprecated: 'use target_matchers',
    },
  ),
  target_matchers: member(matchers, 'Matchers for target alerts, all of which must match.'),
  equal: member(
    labelNames,
    'Labels that must have the same value in source and target. A label missing from both counts as equal.',
  ),
} as const

type WrittenRule = Decoded<typeof members>

/**
 * An inhibition rule. While a source alert is firing, no one is notified of target alerts that have the same values in
 * the `equal` labels.
 */
export interface InhibitRuleConfig {
  readonly name: string
  /** The matchers of `source_match`, `source_match_re` and `source_matchers` together. */
  readonly sourceMatchers: readonly Matcher[]
  /** The matchers of `target_match`, `target_match_re` and `target_matchers` together. */
  readonly targetMatchers: readonly Matcher[]
  readonly equal: readonly string[]
  /** The rule as it was written in the file, for printing the configuration. */
  readonly written: WrittenRule
  /** Absent in the main file. */
  readonly origin?: ConfigOrigin
}

/** The fields of a rule that the inhibitor uses. */
export type InhibitRule = Pick<InhibitRuleConfig, 'sourceMatchers' | 'targetMatchers' | 'equal'>

export const inhibitRuleConfig = object<typeof members, InhibitRuleConfig>('an inhibition rule', members, {
  finish,
  restore: (value) => value.written,
  // If the list of rules contains a null, this value is used: a rule without matchers. Alertmanager accepts a null,
  // too.
  zero: finish(initialValues(members)),
})

function finish(written: WrittenRule): InhibitRuleConfig {
  return {
    name: written.name,
    sourceMatchers: allMatchers({
      match: written.sourceMatch,
      matchRe: written.sourceMatchRe,
      matchers: written.sourceMatchers,
    }),
    targetMatchers: allMatchers({
      match: written.targetMatch,
      matchRe: written.targetMatchRe,
      matchers: written.targetMatchers,
    }),
    equal: written.equal ?? [],
    written,
  }
}
