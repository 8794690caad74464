// Runs the stages, which remove the suppressed alerts from a notification. Flushes, escalations, waiting messages and
// explanations all ask this class, so they agree on what is suppressed.

import type { Alert } from '../../model/alert.ts'
import type { StopReason } from '../../model/events/event.ts'
import type { EventBus } from '../../model/events/event-bus.ts'
import type { Fingerprint } from '../../model/labels/fingerprint.ts'
import type { Notification } from '../../model/notification.ts'
import type { Instant } from '../../model/time/instant.ts'
import { addResolved, closingTime } from './resolved-when-muted.ts'
import { runStages, type Stage, type StageObservers } from './stage.ts'
import { createStages, type StageSources } from './stages.ts'

export interface PipelineOptions extends StageSources, Pick<StageObservers, 'traceStage'> {
  readonly bus: EventBus
  /** Takes the place of `silences` in previews. */
  readonly expectedSilences: StageSources['silences']
}

/** Why an alert is suppressed. `by` has ids of silences, fingerprints of source alerts, or names of time intervals. */
export interface Suppression {
  readonly reason: StopReason
  readonly by: readonly string[]
}

/** The stages that can be asked about a later time. The others read alerts, which would all look expired then. */
const knownInAdvance: ReadonlySet<StopReason> = new Set(['inactive', 'muted', 'silenced'])

/** The pipeline of one configuration. A reload creates a new pipeline. */
export class Pipeline {
  readonly #stages: readonly Stage[]
  readonly #expectedStages: readonly Stage[]
  readonly #observers: StageObservers

  constructor(options: PipelineOptions) {
    this.#stages = createStages(options)
    this.#expectedStages = createStages({ ...options, silences: options.expectedSilences })
    this.#observers = {
      traceStage: options.traceStage,
      onStopped: (reason, alerts, notification) =>
        options.bus.emit({ type: 'notification stopped', reason, notification, alerts }),
    }
  }

  /** For a flush: returns the notification without its suppressed alerts, and emits events about these. */
  run(flushed: Notification): Notification {
    return runStages(this.#stages, flushed, this.#observers)
  }

  /**
   * Returns what `run` would return at the time `at`. Silences and time intervals apply as they will then. Inhibitions
   * apply as they do now, because Prometheus keeps moving the `endsAt` of a source alert.
   */
  preview(snapshot: Notification, at: Instant, onStopped?: StageObservers['onStopped']): Notification {
    return runStages(this.#stagesAsOf(snapshot.now), { ...snapshot, now: at }, { onStopped })
  }

  /** Like `preview`, for a notification with one alert. Returns everything that suppresses it, not only the first. */
  suppressionsOf(snapshot: Notification, at: Instant): readonly Suppression[] {
    return this.#stagesAsOf(snapshot.now).flatMap((stage) =>
      stage.decide({ ...snapshot, now: at }).stopped.map(({ by }) => ({ reason: stage.reason, by })),
    )
  }

  /** Returns the alerts that may be sent, without emitting an event. It does not check what a receiver already has. */
  unsuppressed(notification: Notification): readonly Alert[] {
    const passed = runStages(this.#stages, notification, {}).alerts
    if (closingTime(notification) !== 'at a flush') return passed
    return addResolved(notification, { passed, open: new Set(notification.alerts) }).alerts
  }

  /** Returns the fingerprints of the silenced alerts, including those that are also inhibited or muted. */
  silenced(notification: Notification): ReadonlySet<Fingerprint> {
    const stopped = this.#stages.find(({ reason }) => reason === 'silenced')?.decide(notification).stopped
    return new Set(stopped?.map(({ fingerprint }) => fingerprint))
  }

  #stagesAsOf(now: Instant): readonly Stage[] {
    return this.#expectedStages.map((stage) =>
      knownInAdvance.has(stage.reason) ? stage : { ...stage, decide: (later) => stage.decide({ ...later, now }) },
    )
  }
}
