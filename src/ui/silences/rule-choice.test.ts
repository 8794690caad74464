import { expect, test } from 'vitest'
import { choiceOf, ruleOf, weeklyRuleAt } from './rule-choice.ts'

test.each([
  [{ cron: '5 2 * * *' }, 'weekly'],
  [{ cron: '0 22 * * MON,SUN' }, 'weekly'],
  [{ cron: '0 22 * * TUE#2' }, 'cron'],
  [{ cron: '0 22 1 * *' }, 'cron'],
  [{ cron: '@daily' }, 'cron'],
  [{ rrule: 'FREQ=DAILY' }, 'rrule'],
])('%j is shown as %s, and saved unchanged', (rule, kind) => {
  expect(choiceOf(rule).kind).toBe(kind)
  expect(ruleOf(choiceOf(rule))).toEqual(rule)
})

test.each([
  ['2027-01-03T00:05', '5 0 * * SUN'],
  ['2027-01-04T23:30', '30 23 * * MON'],
])('%s repeats as %s', (dateTime, cron) => {
  expect(weeklyRuleAt(dateTime)).toBe(cron)
})
