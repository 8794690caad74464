// Does the work of a flush that may need a worker thread, so that the later phases never wait: renders the `labels` of
// the route, and runs the slow regular expressions of silences.

import type { RenderedRouteLabels } from '../../integrations/rendering/render-route-labels.ts'
import type { Notification } from '../../model/notification.ts'
import type { Delivered, Flush, Next } from './flush-context.ts'

/** If the group is flushed again while a worker thread is busy, this flush ends, and resolves with false. */
export function prepareFlush(notification: Notification, flush: Flush, next: Next): Delivered {
  const { generation, silences, endedSilences, bus, group } = flush
  const goOn = ({ labels: routeLabels, failed }: RenderedRouteLabels): Delivered => {
    const { groupKey } = notification
    for (const { label, error } of failed) bus.emit({ type: 'route label failed', groupKey, label, error })
    return next(routeLabels === notification.routeLabels ? notification : { ...notification, routeLabels })
  }
  const rendered = generation.renderRouteLabels(notification)
  const slow = silences.computeSlowMatches(notification.alerts.map(({ labels }) => labels))
  const ended = endedSilences.computeSlowMatches(notification)
  if (slow === undefined && ended === undefined && !(rendered instanceof Promise)) return goOn(rendered)
  return Promise.all([rendered, slow, ended]).then(([result]) => group.isCurrent(notification) && goOn(result))
}
