// The stages of the pipeline. Each stage decides which alerts of a notification are suppressed. `runStages` runs them.

import type { Alert } from '../../model/alert.ts'
import type { StopReason } from '../../model/events/event.ts'
import type { Fingerprint } from '../../model/labels/fingerprint.ts'
import type { Notification } from '../../model/notification.ts'

/**
 * A suppressed alert. `by` is what suppresses it: ids of silences, fingerprints of source alerts, or names of time
 * intervals.
 */
export interface StoppedAlert {
  readonly fingerprint: Fingerprint
  readonly by: readonly string[]
}

export interface Verdict {
  readonly passed: readonly Alert[]
  readonly stopped: readonly StoppedAlert[]
}

/**
 * A stage has no side effects, because escalations, waiting messages and `explain` call it too. They pass only some of
 * a group's alerts, or a single one, and may leave the group's key and labels empty. So a rule about the whole group
 * must not count `notification.alerts`. It finds the group by `routeId` and an alert's labels.
 */
export interface Stage {
  /** The reason that events give for the alerts that this stage stops. */
  readonly reason: StopReason
  decide(notification: Notification): Verdict
}

/**
 * Begins the trace span of a stage, of the comparison with the notification log (`duplicate`), or of the write to that
 * log (`record`). Returns a function that closes the span and takes the number of stopped alerts. Returns undefined if
 * the flush is not traced.
 */
export type TraceStage = (
  stage: StopReason | 'record',
  notification: Notification,
) => ((stopped: number) => void) | undefined

/** Creates a stage that decides on each alert separately. `by` returns what suppresses the alert, or an empty list. */
export function alertStage(
  reason: StopReason,
  by: (alert: Alert, notification: Notification) => readonly string[],
): Stage {
  return {
    reason,
    decide(notification) {
      const passed: Alert[] = []
      const stopped: StoppedAlert[] = []
      for (const alert of notification.alerts) {
        const causes = by(alert, notification)
        if (causes.length === 0) passed.push(alert)
        else stopped.push({ fingerprint: alert.labels.fingerprint, by: causes })
      }
      return { passed, stopped }
    },
  }
}

/** Creates a stage that stops all alerts or none. `by` returns what suppresses them, or an empty list. */
export function notificationStage(reason: StopReason, by: (notification: Notification) => readonly string[]): Stage {
  return {
    reason,
    decide(notification) {
      const causes = by(notification)
      if (causes.length === 0) return { passed: notification.alerts, stopped: [] }
      return {
        passed: [],
        stopped: notification.alerts.map((alert) => ({ fingerprint: alert.labels.fingerprint, by: causes })),
      }
    },
  }
}

export interface StageObservers {
  readonly traceStage?: TraceStage | undefined
  /** Called for each stage that stops alerts, with the notification that the stage has received. */
  readonly onStopped?:
    | ((reason: StopReason, alerts: readonly StoppedAlert[], notification: Notification) => void)
    | undefined
}

/**
 * Runs the stages in order. Each stage receives the alerts that the previous stage let pass. Returns the notification
 * with the remaining alerts.
 */
export function runStages(
  stages: readonly Stage[],
  notification: Notification,
  { traceStage, onStopped }: StageObservers,
): Notification {
  let current = notification
  for (const stage of stages) {
    const endSpan = traceStage?.(stage.reason, current)
    const { passed, stopped } = stage.decide(current)
    endSpan?.(stopped.length)
    if (stopped.length > 0) {
      onStopped?.(stage.reason, stopped, current)
      current = { ...current, alerts: passed }
    }
    if (passed.length === 0) break
  }
  return current
}
