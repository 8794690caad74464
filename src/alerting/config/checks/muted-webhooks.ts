// Finds webhooks that miss the resolutions in their route's mute times. Tocsin cannot tell whether a webhook is a
// pager, whose incident would stay open, or a chat, which a resolution would disturb.

import type { Finding } from '../../../platform/schema/diagnostics.ts'
import { timingOf } from '../../routing/shift-routes.ts'
import type { CheckedConfig } from './config-check.ts'
import { writtenRoutes } from './written-routes.ts'

/** Yields a hint for each such route that leaves `notify_resolved_when_muted` open. */
export function* checkMutedWebhooks(checked: CheckedConfig): Generator<Finding> {
  const { config, context } = checked
  const receivers = new Map(config.receivers.map((each) => [each.name, each]))
  const hasWebhook = (receiver: string): boolean =>
    receivers.get(receiver)?.integrations.some(({ name, sendResolved }) => name === 'webhook' && sendResolved) === true
  for (const [route, { written }] of writtenRoutes(checked)) {
    if (timingOf(route) === '' || !route.closesSuppressedIncidents) continue
    const named = [route.receiver, ...route.escalate.map(({ receiver }) => receiver)]
    const found = named.flatMap((name) => [name, ...(receivers.get(name)?.passesTo ?? [])]).find(hasWebhook)
    if (found === undefined) continue
    const key = route.activeTimeIntervals.length > 0 ? 'active_time_intervals' : 'mute_time_intervals'
    yield {
      range: context.positionOf(written, key).range,
      message: `the webhook of "${found}" is not told of alerts that resolve while this route is muted`,
      hint: "If the webhook is a pager, its incidents stay open: add notify_resolved_when_muted: true to the route. That also reports a silenced alert's end while others of its group fire. For a chat, ignore this hint.",
    }
  }
}
