// Predicts when the alerts of one group reach their steps, for the web UI and for explanations. Nothing here decides
// what is sent.

import type { Alert } from '../../model/alert.ts'
import type { Instant } from '../../model/time/instant.ts'
import type { Group } from '../dispatch/group.ts'
import { type Activity, activityOf } from '../pipeline/time-intervals.ts'
import type { EscalationSources } from './escalation-sources.ts'
import type { GroupWaits } from './group-waits.ts'
import type { Step } from './steps.ts'
import { runningSince } from './wait.ts'

const never = Number.POSITIVE_INFINITY

/** The steps that an alert has not reached. If its wait is going to stop before one of them, says when and why. */
export interface ComingSteps {
  /** `at` is undefined if the alert's wait has stopped, or stops first. */
  readonly coming: readonly (Step & { readonly at: Instant | undefined })[]
  /** When a time interval begins to mute the route. */
  readonly offDutyAt?: Instant
  /** When a planned silence of the alert begins. */
  readonly silencedAt?: Instant
}

/** At the time `at`, a silence of one alert begins. The group's wait then counts from `since`. */
interface ShortenedWait {
  readonly at: Instant
  readonly since: Instant
}

type Sources = Pick<EscalationSources, 'clock' | 'current' | 'silences' | 'startAt'>

export class StepTimes {
  readonly #group: Group
  readonly #waits: GroupWaits
  readonly #sources: Sources
  /** Both are the same for all alerts of the group, and are kept until `reset`. */
  #activity: Activity | undefined
  #shortened: { readonly silenceVersion: number; readonly waits: readonly ShortenedWait[] } | undefined

  constructor(group: Group, waits: GroupWaits, sources: Sources) {
    this.#group = group
    this.#waits = waits
    this.#sources = sources
  }

  /** Call this at each evaluation. */
  reset(): void {
    this.#activity = undefined
    this.#shortened = undefined
  }

  /** @param since the start of the wait that counts for the alert. Undefined if that is not running. */
  of(alert: Alert, awaited: readonly Step[], since: Instant | undefined): ComingSteps {
    if (since === undefined || awaited.length === 0)
      return { coming: awaited.map((step) => ({ ...step, at: undefined })) }
    const { clock, startAt } = this.#sources
    const progress = this.#waits.progressOf(alert)
    const earliest = Math.max(startAt(), progress ? clock.now() : this.#group.nextFlush)
    // No silence of another alert can delay the one that has waited longest.
    const shortened = progress?.since === since ? [] : this.#shortenedWaits()
    const offDutyAt = this.#endOfDuty()
    const silencedAt = this.#nextSilence(alert)
    const coming = awaited.map((step) => {
      let at = Math.max(since + step.after, earliest)
      for (const wait of shortened) if (wait.at <= at) at = Math.max(at, wait.since + step.after)
      return { ...step, at: at < Math.min(offDutyAt, silencedAt) ? at : undefined }
    })
    if (coming.every(({ at }) => at !== undefined)) return { coming }
    return silencedAt < offDutyAt ? { coming, silencedAt } : { coming, offDutyAt }
  }

  /**
   * db-1 has waited since 12:00, and db-2 since 12:10. If a silence of db-1 begins at 12:20, the step with `after: 45m`
   * moves from 12:45 to 12:55. Returns these changes, the earliest first.
   */
  #shortenedWaits(): readonly ShortenedWait[] {
    const { clock, silences } = this.#sources
    const silenceVersion = silences.versionAt(clock.now())
    if (this.#shortened?.silenceVersion === silenceVersion) return this.#shortened.waits
    const bySilence = Map.groupBy(this.#waits.unanswered.values(), (alert) => this.#nextSilence(alert))
    const waits: ShortenedWait[] = []
    // The silences are visited from the last to the first, so `since` is that of the alerts that are silenced later.
    let since = never
    for (const [at, alerts] of [...bySilence].sort(([one], [other]) => (one < other ? 1 : -1))) {
      if (waits.at(-1)?.since === since) waits.pop()
      if (at < never) waits.push({ at, since })
      for (const alert of alerts)
        since = Math.min(since, runningSince(this.#waits.progressOf(alert)) ?? this.#group.nextFlush)
    }
    this.#shortened = { silenceVersion, waits: waits.reverse() }
    return waits
  }

  #nextSilence({ labels }: Alert): Instant {
    const { clock, current, silences } = this.#sources
    return silences.nextStart(labels, clock.now(), current().receiverLabels.get(this.#group.route.receiver))
  }

  #endOfDuty(): Instant {
    const { current, clock } = this.#sources
    this.#activity ??= activityOf(this.#group.route, current().config.timeIntervals, clock.now())
    return (this.#activity.isActive && this.#activity.until) || never
  }
}
