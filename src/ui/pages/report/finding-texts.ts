// The name of each finding, its rule in a sentence, what its advice costs in any case, and why there may be none.

import { t } from '@lingui/core/macro'
import type { Objection, WireFinding } from '../../../features/report/schema.ts'
import { thresholds } from '../../../features/report/thresholds.ts'
import { formatAgeInWords } from '../../components/time/format-time.ts'

const { cases, repeats, burstGroups, silencedPercent } = thresholds
const shortLife = formatAgeInWords(thresholds.shortLife)
const flapGap = formatAgeInWords(thresholds.flapGap)
const burstLength = formatAgeInWords(thresholds.burstLength)

export const findingTexts: Readonly<Record<WireFinding['kind'], Readonly<Record<'name' | 'rule' | 'price', string>>>> =
  {
    'short-lived': {
      name: t`short-lived`,
      rule: t`It usually resolved within ${shortLife} (at least ${cases} times), and was rarely acknowledged or silenced.`,
      price: t`Trade-off: a real problem is reported later, and a short one not at all.`,
    },
    flapping: {
      name: t`flapping`,
      rule: t`It usually fired again within ${flapGap} of resolving (at least ${cases} times).`,
      price: t`Trade-off: the alert resolves that much later.`,
    },
    standing: {
      name: t`standing`,
      rule: t`It caused at least ${repeats} reminders, and no one acknowledged or silenced it.`,
      price: t`Trade-off: if a notification is missed, its reminder comes later. The problem itself still needs an owner.`,
    },
    scattered: {
      name: t`scattered`,
      rule: t`It usually caused ${burstGroups} or more separate notifications within ${burstLength} (at least ${cases} in total).`,
      price: t`Trade-off: an instance that fails later waits for its group's next notification.`,
    },
    silenced: {
      name: t`always silenced`,
      rule: t`Its firings are spread over half of the period or more, and were silenced at least ${silencedPercent} % of the time.`,
      price: t`Trade-off: you no longer see when the alert fires.`,
    },
  }

export const objectionTexts: Readonly<Record<Objection, string>> = {
  'one incident': t`No advice: this may have been a single incident or maintenance window rather than a pattern.`,
  'some alerts': t`No advice: only some of the rule's alerts are affected, so look for the cause there.`,
  critical: t`No advice: the alert is critical, or may be, so look for its cause.`,
  'would never fire': t`No advice: with a longer wait, the rule would never have fired.`,
  acknowledged: t`No advice: a longer wait would have hidden an alert that someone acknowledged.`,
  intended: t`No advice: its short repeat_interval looks intentional.`,
}
