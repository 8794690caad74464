// Finds out why an alert is not silenced although someone has tried: the silence has `instance="db-1"`, but the alert
// has the instance `db-1:9100`.

import type { ApiDeps } from '../../api/api-deps.ts'
import { isSameHost, parseHostAddress } from '../../model/labels/host-address.ts'
import { LabelSet } from '../../model/labels/label-set.ts'
import { type Matcher, tryMatchAll } from '../../model/matchers/matcher.ts'
import { type Silence, silenceState } from '../../model/silence.ts'
import type { TimeBudget } from '../../platform/event-loop/time-budget.ts'
import type { Subject } from './explain-deps.ts'

/** An active silence that would match the alert without one of its matchers. */
interface MissedSilence {
  readonly silence: Silence
  readonly matcher: Matcher
}

/** More would hide the rest of an explanation. */
const maxSilences = 3

/** With fewer, a silence that differs in one value is just about something else, such as another host. */
const minMatchersOfCopy = 4

/** A list of hosts is cut after this many characters. */
const maxMatcherLength = 120

/** Returns a sentence for each silence that has narrowly missed the alert, or none if the alert is silenced. */
export async function describeMissedSilences(
  { silences, scheduler }: Pick<ApiDeps, 'silences' | 'scheduler'>,
  { labels, at }: Subject,
): Promise<readonly string[]> {
  if (silences.silencedBy(labels, at).length > 0) return []
  const budget = scheduler.startJob()
  const misspelled: MissedSilence[] = []
  // A silence that was copied from this alert misses it when a label changes, such as the exporter's address.
  let copied: MissedSilence | undefined
  for (const { silence } of silences.rows.values()) {
    if (budget.countItem()) await budget.yield()
    const matcher = silenceState(silence, at) === 'active' && (await onlyMismatch(silence, labels, budget))
    if (!matcher || matcher.type.startsWith('!')) continue
    if (await namesSameHost(matcher, labels, budget)) misspelled.push({ silence, matcher })
    else if (silence.matchers.length >= minMatchersOfCopy) copied = { silence, matcher }
  }
  const missed = misspelled.length === 0 && copied ? [copied] : misspelled.slice(-maxSilences)
  return missed.map((each) => describe(each, labels))
}

/** Also returns undefined if a regular expression is too slow for the main thread. */
async function onlyMismatch({ matchers }: Silence, labels: LabelSet, budget: TimeBudget): Promise<Matcher | undefined> {
  let mismatch: Matcher | undefined
  for (const matcher of matchers) {
    if (budget.countItem()) await budget.yield()
    const result = tryMatchAll([matcher], labels)
    if (result === true) continue
    if (result !== false || mismatch !== undefined) return undefined
    mismatch = matcher
  }
  return mismatch
}

/** Whether the matcher has the alert's value apart from case, domain or port. */
async function namesSameHost(matcher: Matcher, labels: LabelSet, budget: TimeBudget): Promise<boolean> {
  const actual = labels.get(matcher.name)
  const address = parseHostAddress(actual)
  for (const shorter of address ? [address.name, address.name + address.domain] : [])
    if (tryMatchAll([matcher], LabelSet.fromEntries([[matcher.name, shorter]])) === true) return true
  for (const value of matcher.onlyValues ?? []) {
    if (budget.countItem()) await budget.yield()
    if (isSameHost(value, actual)) return true
  }
  return false
}

function describe({ silence, matcher }: MissedSilence, labels: LabelSet): string {
  const whole = String(matcher)
  const shown = whole.length > maxMatcherLength ? `${whole.slice(0, maxMatcherLength).toWellFormed()}…` : whole
  const actual = labels.has(matcher.name) ? JSON.stringify(labels.get(matcher.name)) : 'missing'
  return `The silence ${silence.id} does not match this alert because of ${shown}: ${matcher.name} is ${actual} here.`
}
