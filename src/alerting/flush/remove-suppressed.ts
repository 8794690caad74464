// The phase that runs the pipeline, which removes inhibited, muted and silenced alerts. It also adds the delivery hints
// to what is left. A forecast gets the same result from `previewStages`.

import type { Notification } from '../../model/notification.ts'
import type { Instant } from '../../model/time/instant.ts'
import { addResolved, closingTime } from '../pipeline/resolved-when-muted.ts'
import type { StageObservers } from '../pipeline/stage.ts'
import { withDeliveryHints } from './delivery-hints.ts'
import type { Delivered, Flush, FlushContext, Next } from './flush-context.ts'

/** What is left of a flush after the stages. */
export interface StageResult {
  /** It may have no alerts. */
  readonly notification: Notification
  /** Whether the group must keep its resolved alerts for a later flush: see `addResolved`. */
  readonly isPostponed: boolean
}

/** If all alerts are suppressed, ends the flush, and also the retries of the group's previous flush. */
export function removeSuppressed(flushed: Notification, flush: Flush, next: Next): Delivered {
  const { closer, generation, deliveries, group } = flush
  const { notification, isPostponed } = addResolvedAndHints(flushed, generation.pipeline.run(flushed), flush)
  const isRecorded = closer.afterStages(flushed, notification, group)
  if (notification.alerts.length === 0) {
    deliveries.rotaDelivery.drop(group)
    return Promise.resolve(isRecorded && !isPostponed)
  }
  const delivered = next(notification)
  return isRecorded ? delivered : delivered.then(() => false)
}

/** Returns what `removeSuppressed` would pass on at the time `at`, if no alert changes. See `Pipeline.preview`. */
export function previewStages(
  snapshot: Notification,
  { at, onStopped }: { readonly at: Instant } & Pick<StageObservers, 'onStopped'>,
  context: FlushContext,
): StageResult {
  return addResolvedAndHints(
    { ...snapshot, now: at },
    context.generation.pipeline.preview(snapshot, at, onStopped),
    context,
  )
}

function addResolvedAndHints(flushed: Notification, passed: Notification, context: FlushContext): StageResult {
  const { alerts, isPostponed } =
    closingTime(flushed) === 'at a flush'
      ? addResolved(flushed, { passed: passed.alerts, open: context.deliveries.rotaDelivery.openAlerts(flushed) })
      : { alerts: passed.alerts, isPostponed: false }
  const notification = alerts === passed.alerts ? passed : { ...passed, alerts }
  return { notification: withDeliveryHints(notification, context), isPostponed }
}
