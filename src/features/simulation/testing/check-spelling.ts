// Finds what is valid in a test, but was almost certainly meant differently: a misspelled label, a wrong unit, a dash
// too many, or a regular expression that is not read as one.

import type { Config } from '../../../alerting/config/config.ts'
import { walkRoutes } from '../../../alerting/routing/route.ts'
import { alertNameLabel } from '../../../model/labels/label-set.ts'
import { nearestName } from '../../../model/nearest-name.ts'
import type { Duration } from '../../../model/time/instant.ts'
import type { Mistake } from './check-test.ts'
import { alertsOf, type ConfigTest, type Expectation } from './test-file-schema.ts'

/** A period below this is taken for minutes with the wrong unit. */
const shortestPeriod: Duration = 100

/** Checks a test. `configs` are all configurations that it loads. */
export function* checkSpelling(test: ConfigTest, configs: readonly Config[]): Generator<Mistake> {
  const { expect, expectNone } = test
  const alertNames = new Set(alertsOf(test).map(({ labels }) => labels.get(alertNameLabel)))
  for (const excluded of expectNone) yield* checkPlainTexts(excluded, alertNames)
  for (const expectation of [...expect, ...expectNone]) yield* checkExpressions(expectation)
  yield* checkGlobs(test)
  yield* checkDashes(expect)
  yield* checkUnits(test)
  yield* checkIndentation(test)
  if (expect.length === 0 || expectNone.length > 0) yield* checkLabels(test, configs)
}

/** Finds regular expressions that would be taken for plain texts, which no message has. */
function* checkPlainTexts(excluded: Expectation, alertNames: ReadonlySet<string>): Generator<Mistake> {
  for (const { source } of excluded.text.values()) {
    if (/^\/.+\/(?:i|g|gi)$/.test(source))
      yield [
        excluded,
        'text',
        `${source} is not read as a regular expression, because it has flags`,
        'To ignore case, write /(?i)…/.',
      ]
    else if (!/^\/.*\/$/s.test(source) && /^\^|\.[*+]/.test(source))
      yield [excluded, 'text', `${source} is compared as plain text`, `Write /${source}/ for a regular expression.`]
  }
  for (const part of excluded.contains) {
    // A path such as /alerts/ is a plain text.
    const inner = /^\/(.+)\/i?$/.exec(part)?.[1]
    if (inner !== undefined && (alertNames.has(inner) || /[*+|^$\\]/.test(inner)))
      yield [
        excluded,
        'contains',
        `${part} is searched for literally, including its slashes`,
        'Remove them, or use `text` for a regular expression.',
      ]
    else if (inner === undefined && /\.[*+]/.test(part))
      yield [excluded, 'contains', `${part} is searched for as plain text`, 'Use `text` for a regular expression.']
  }
}

/** Finds regular expressions that match far more than they seem to. */
function* checkExpressions(expectation: Expectation): Generator<Mistake> {
  for (const { source } of expectation.text.values()) {
    if (/^\/(?:\|.*|.*[^\\]\|(?:\|.*)?)\/$/s.test(source))
      yield [expectation, 'text', `${source} matches any text`, 'Remove the | that has nothing on one side.']
    // A set of characters has no reason to list a letter twice, but a word such as FIRING or RESOLVED does.
    const word = /^\/.*?(?<![\\[])(\[[A-Za-z]*([A-Za-z])[A-Za-z]*\2[^\]-]*\]).*\/$/s.exec(source)?.[1]
    if (word !== undefined)
      yield [
        expectation,
        'text',
        `${word} matches any one of its characters`,
        'Write \\[ and \\] for literal brackets.',
      ]
  }
}

/** Finds matchers such as `alertname=~"Disk*"`, whose star repeats the last letter. */
function* checkGlobs(test: ConfigTest): Generator<Mistake> {
  for (const silence of test.silences) {
    for (const { name, value } of silence.matchers) {
      const start = /^([\w-]+)\*$/.exec(value)?.[1]
      if (start !== undefined && alertsOf(test).some(({ labels }) => labels.get(name).startsWith(start)))
        yield [silence, 'matchers', `the * in ${value} is not a wildcard`, `Write ${name}=~"${start}.*".`]
    }
  }
}

/**
 * An item that says neither to whom, when nor about what, and would fit into the item above it, is that item's rest.
 */
function* checkDashes(expect: readonly Expectation[]): Generator<Mistake> {
  for (const [index, item] of expect.entries()) {
    const own = keysOf(item)
    const above = expect[index - 1] && keysOf(expect[index - 1] as Expectation)
    const isRest = own.length > 0 && own.every((key) => ['status', 'text', 'contains'].includes(key))
    if (isRest && above?.includes('receiver') && !own.some((key) => above.includes(key)))
      yield [
        item,
        undefined,
        'this item accepts a notification to any receiver',
        'Remove its dash if it belongs to the item above, or add `receiver`.',
      ]
  }
}

function keysOf({ text, ...others }: Expectation): readonly string[] {
  const entries = Object.entries({ ...others, text: [...text] })
  return entries.filter(([, value]) => value !== undefined && String(value) !== '').map(([key]) => key)
}

function* checkUnits({ expectNone, silences, outages }: ConfigTest): Generator<Mistake> {
  const periods = [
    ...expectNone.map((item) => [item, 'before', item.before ?? 0] as const),
    ...[...silences, ...outages].map((item) => [item, 'for', item.for] as const),
  ]
  for (const [item, key, period] of periods) {
    if (period > 0 && period < shortestPeriod)
      yield [
        item,
        key,
        `${period}ms is only ${period} milliseconds`,
        `Write ${period}m for minutes, or ${period}s for seconds.`,
      ]
  }
}

/** Finds times of an alert that are indented like its labels or annotations. */
function* checkIndentation({ alerts }: ConfigTest): Generator<Mistake> {
  for (const alert of alerts) {
    for (const section of ['labels', 'annotations'] as const) {
      const key = ['at', 'until'].find((name) => /^(?:\d+[smhd])+$/.test(alert[section].get(name) ?? ''))
      if (key !== undefined)
        yield [alert, section, `${key} is one of these ${section}`, `Put it at the same level as \`${section}\`.`]
    }
  }
}

/** An alert with a misspelled label misses its route, and so is not sent where the test says that it must not be. */
function* checkLabels({ alerts }: ConfigTest, configs: readonly Config[]): Generator<Mistake> {
  const matchers = configs.flatMap(({ route }) => [...walkRoutes(route)].flatMap((each) => each.matchers))
  const routed = Map.groupBy(matchers, ({ name }) => name)
  for (const alert of alerts) {
    const absent = [...routed.keys()].filter((name) => !alert.labels.has(name))
    for (const [name, value] of alert.labels) {
      const values = routed.get(name)?.map((matcher) => matcher.value)
      const [what, meant] =
        values === undefined
          ? [`the label ${JSON.stringify(name)}`, absent.find((each) => isSlipInName(name, each))]
          : [
              `the value ${JSON.stringify(value)}`,
              values.includes(value) ? undefined : values.find((each) => isSlipInValue(value, each)),
            ]
      if (meant !== undefined) yield [alert, 'labels', `no route has a matcher for ${what}`, `Did you mean "${meant}"?`]
    }
  }
}

/** Short similar names, such as `job` and `pod`, are too often meant. */
function isSlipInName(one: string, other: string): boolean {
  return lettersOf(one) === lettersOf(other) || (one.length > 5 && nearestName(one, [other]) !== undefined)
}

/**
 * Only swapped letters, another case, and a letter too many or too few count, because `team-a` and `team-b` are both
 * meant.
 */
function isSlipInValue(one: string, other: string): boolean {
  if (!/^\p{L}{5,}$/u.test(one)) return false
  const [short, long] = [lettersOf(one), lettersOf(other)].sort((a, b) => a.length - b.length) as [string, string]
  return short === long || [...long].some((_, i) => long.slice(0, i) + long.slice(i + 1) === short)
}

function lettersOf(text: string): string {
  return [...text.toLowerCase()].sort().join('')
}
