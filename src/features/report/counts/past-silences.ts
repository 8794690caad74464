// The silences of the history and of the server, each with the time in which it was active.

import type { LabelSet } from '../../../model/labels/label-set.ts'
import { type Matcher, matchAll } from '../../../model/matchers/matcher.ts'
import { MatcherIndex } from '../../../model/matchers/matcher-index.ts'
import { parseMatcher } from '../../../model/matchers/matcher-parser.ts'
import type { Duration, Instant } from '../../../model/time/instant.ts'
import type { WireHistoryDetails } from '../../history/schema.ts'
import type { Period } from '../report-source.ts'
import type { Firing } from './read-activity.ts'

export interface SilencedPeriod extends Period {
  /** Whether the silence has no matchers but for the alert's name. */
  readonly isOfWholeRule: boolean
  readonly createdBy: string
  readonly comment: string
}

interface PastSilence extends SilencedPeriod {
  readonly id: string
  readonly schedule: string | undefined
  readonly matchers: readonly Matcher[]
  hasMatched: boolean
}

export class PastSilences {
  readonly deletedSchedules = new Set<string | undefined>()
  readonly #byId = new Map<string, PastSilence>()
  readonly #index = new MatcherIndex<PastSilence>()

  /** Adds a silence, or changes it. Its matchers cannot change. */
  set(details: WireHistoryDetails): void {
    const { silence: id, matchers = [], startsAt = '', endsAt = '', createdBy = '', comment = '', schedule } = details
    if (id === undefined) return
    const fields = { from: Date.parse(startsAt), to: Date.parse(endsAt), createdBy, comment }
    const known = this.#byId.get(id)
    if (known !== undefined) {
      Object.assign(known, fields)
      return
    }
    const parsed = matchers.map((text) => parseMatcher(text, 'utf8-strict-mode'))
    const isOfWholeRule = parsed.every(({ name }) => name === 'alertname')
    const silence = { id, schedule, ...fields, matchers: parsed, isOfWholeRule, hasMatched: false }
    this.#index.add(silence, silence.matchers, this.#byId.size)
    this.#byId.set(id, silence)
  }

  /** Marks the silences of a firing as used, and returns their times in order. */
  markMatching(firing: Readonly<Firing>): readonly SilencedPeriod[] {
    const found = this.#matching(firing.labels, firing)
    for (const silence of found) silence.hasMatched = true
    return found
  }

  /** Returns the start of the first silence that has applied to an alert in a period. */
  firstStart(labels: LabelSet, period: Period): Instant | undefined {
    return this.#matching(labels, period)[0]?.from
  }

  /**
   * Returns the silences that have matched nothing in a period, and have not ended by `now`. The windows of a schedule
   * count as one silence.
   */
  unusedIn(period: Period, now: Instant): readonly PastSilence[] {
    const groups = Map.groupBy(this.#byId.values(), ({ id, schedule = id }) => schedule)
    return [...groups.values()].flatMap((windows) => {
      // A monthly schedule has no silence for most of the time.
      const hasNotEnded = ({ from, to, schedule }: PastSilence): boolean =>
        to > Math.max(from, now) || (schedule !== undefined && !this.deletedSchedules.has(schedule))
      const live = windows.findLast(hasNotEnded)
      if (!live || windows.some((each) => each.hasMatched) || !windows.some((each) => isActiveIn(each, period)))
        return []
      return { ...live, from: windows.reduce((first, { from }) => Math.min(first, from), live.from) }
    })
  }

  #matching(labels: LabelSet, period: Period): readonly PastSilence[] {
    return this.#index
      .candidates(labels)
      .filter((each) => isActiveIn(each, period) && matchAll(each.matchers, labels))
      .sort((a, b) => a.from - b.from)
  }
}

/** Returns how much of a period some silences cover. They are in the order of their starts. */
export function timeSilenced({ from, to }: Period, silences: readonly Period[]): Duration {
  let sum = 0
  let reached = from
  for (const silence of silences) {
    sum += Math.max(0, Math.min(to, silence.to) - Math.max(reached, silence.from))
    reached = Math.max(reached, silence.to)
  }
  return sum
}

function isActiveIn({ from, to }: Period, period: Period): boolean {
  return from < to && from <= period.to && period.from < to
}
