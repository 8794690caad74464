// A resolution that is sent past its step or its fallback must still say how it got to the receiver, as the page did.

import { withMarks } from '../../model/marks.ts'
import type { Notification } from '../../model/notification.ts'
import { withFallbackMarks } from '../delivery/fallbacks/fallback-notification.ts'
import { stepsOf } from '../escalation/steps.ts'
import type { Generation } from '../generation/generation.ts'
import type { Route } from '../routing/route.ts'

/** Returns a notification of resolved alerts, marked as the earlier messages on its path were. */
export function markedForPath(notification: Notification, route: Route, generation: Generation): Notification {
  const { step } = notification.path
  if (step === undefined) return withFallbackMarks(notification)
  const after = stepsOf(route, generation).find(({ id }) => id === step.id)?.after
  const alerts = notification.alerts.map((alert) => withMarks(alert, { escalation: { from: step.from, after } }))
  return withFallbackMarks({ ...notification, alerts, notDue: alerts.map(({ labels }) => labels.fingerprint) })
}
