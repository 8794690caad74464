// The schema of a rule of `tocsin.silence_policy` in the web configuration.

import { compileSearch } from '../../../model/matchers/regexp.ts'
import { type Infer, member, optional } from '../../../platform/schema/field.ts'
import { labelNames } from '../../../platform/schema/fields/label-fields.ts'
import { integer, number } from '../../../platform/schema/fields/number-fields.ts'
import { object } from '../../../platform/schema/fields/object.ts'
import { duration, parsedText, text } from '../../../platform/schema/fields/text-fields.ts'
import { countSet } from '../../../platform/schema/only-one.ts'

const searchPattern = parsedText<{ readonly source: string; occursIn(text: string): boolean } | undefined>({
  format: 'regexp',
  zero: undefined,
  parse: (source) => ({ source, occursIn: compileSearch(source) }),
  print: (pattern) => pattern?.source ?? '',
  isZero: (pattern) => pattern === undefined,
  hint: 'Use RE2 syntax, as in OPS-[0-9]+.',
})

export const silenceRule = object(
  'a rule of silence_policy',
  {
    message: member(text, 'The message shown when a silence breaks this rule.'),
    max_duration: member(optional(duration), 'The maximum time a silence may have left when it is saved.'),
    required_matchers: member(labelNames, 'Labels whose values a silence must specify.'),
    comment_pattern: member(searchPattern, 'A regular expression that must match somewhere in the comment.'),
    max_alert_share: member(optional(number), 'The fraction of firing alerts that a silence may match, from 0 to 1.'),
    min_alerts: member(
      integer({ minimum: 1 }),
      '`max_alert_share` applies if a silence matches at least this many alerts.',
      {
        initial: 2,
      },
    ),
  },
  {
    finish(value, report) {
      const { maxDuration, requiredMatchers, commentPattern, maxAlertShare } = value
      if (countSet(maxDuration, requiredMatchers?.[0], commentPattern, maxAlertShare) === 0) {
        const hint = 'Add max_duration, required_matchers, comment_pattern or max_alert_share.'
        report(undefined, 'this rule of silence_policy requires nothing', hint)
      }
      if (maxAlertShare !== undefined && !(maxAlertShare >= 0 && maxAlertShare <= 1))
        report('max_alert_share', 'max_alert_share is not between 0 and 1', 'Write 0.5 for half of the alerts.')
      return value
    },
  },
)

export type SilenceRule = Infer<typeof silenceRule>
