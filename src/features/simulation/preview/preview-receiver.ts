// Shows what each integration of a receiver would send, in the four cases that a template has to get right.

import { missingLinks } from '../../../alerting/config/checks/acknowledge-links.ts'
import { groupKeyFor, snapshotOf } from '../../../alerting/dispatch/group.ts'
import { entryKey } from '../../../alerting/notification-log/log-entry.ts'
import { groupLabelsFor } from '../../../alerting/routing/route.ts'
import { renderRouteLabels } from '../../../integrations/rendering/render-route-labels.ts'
import { budgetFor } from '../../../integrations/rendering/renderers.ts'
import type { Alert } from '../../../model/alert.ts'
import type { Instant } from '../../../model/time/instant.ts'
import { timestampOf } from '../../../model/time/timestamp.ts'
import { type NameRead, namesRead } from '../../../platform/template/names-read.ts'
import { type PreviewAlerts, type PreviewRequest, previewAlerts } from './preview-alerts.ts'
import { previewMessage } from './preview-message.ts'
import type { WirePreview, WirePreviewMessage } from './schema.ts'

/** The receiver cannot be previewed. The message says which ones can. */
export class NoSuchReceiverError extends Error {
  override readonly name = 'NoSuchReceiverError'
}

/**
 * Reads no file, and sends nothing. Throws a NoSuchReceiverError.
 * @param request its `receiver` may be '', for the first that has integrations
 */
export async function previewReceiver(request: PreviewRequest, externalURL: string): Promise<WirePreview> {
  const { config, now } = request
  const all = config.receivers.filter(({ integrations }) => integrations.length > 0)
  const receivers = all.map(({ name }) => name)
  const receiver = all.find(({ name }) => name === (request.receiver || receivers[0]))
  if (receiver === undefined) {
    const others = receivers.length === 0 ? '' : `: choose one of ${receivers.slice(0, 20).join(', ')}`
    throw new NoSuchReceiverError(
      `the configuration has no receiver ${request.receiver && `${JSON.stringify(request.receiver)} `}with integrations${others}`,
    )
  }
  const chosen = await previewAlerts({ ...request, receiver: receiver.name })
  const { route, labels, source, hasCopy } = chosen
  const context = { config, externalURL, hasLinks: receiver.acknowledgeLinks }
  const templates = new Set<string>()
  const cases: WirePreview['cases'][number][] = []
  for (const { name, reason, alerts } of casesOf(chosen.alerts, now)) {
    const snapshot = {
      ...snapshotOf({ route, key: groupKeyFor(route, labels), labels, alerts }, now),
      receiver: receiver.name,
    }
    const rendered = renderRouteLabels(snapshot, {
      templates: config.templateSet,
      externalURL,
      budget: budgetFor(alerts),
    })
    const messages: WirePreviewMessage[] = []
    for (const entry of receiver.integrations) {
      const logKey = entryKey(snapshot.groupKey, { ...entry, receiver: receiver.name })
      const result = await previewMessage(
        entry,
        { notification: { ...snapshot, routeLabels: rendered.labels }, alerts: snapshot.alerts, reason, logKey },
        context,
      )
      messages.push(result.message)
      for (const template of result.templates) templates.add(template)
    }
    cases.push({ name, messages })
  }
  const read = [...templates].flatMap((template) => namesRead(template, config.templateSet))
  return {
    receiver: receiver.name,
    receivers,
    source,
    group: labels.toJSON(),
    alerts: chosen.alerts.length,
    hasCopy,
    isForeign: source !== 'samples' && chosen.real.length === 0,
    missing: missingNames(read, chosen),
    hints: missingLinks(receiver, config, now).map(({ message, hint }) => `${message}. ${hint}`),
    cases,
  }
}

/** The first is the one that breaks most templates. */
function casesOf(alerts: readonly Alert[], now: Instant) {
  const ended = alerts.map((alert): Alert => ({ ...alert, endsAt: timestampOf(now) }))
  return [
    { name: 'several', reason: 'first notification', alerts },
    { name: 'one', reason: 'first notification', alerts: alerts.slice(0, 1) },
    { name: 'partly resolved', reason: 'some alerts resolved', alerts: [...alerts.slice(0, -1), ...ended.slice(-1)] },
    { name: 'resolved', reason: 'all alerts resolved', alerts: ended },
  ] as const
}

/** Samples say nothing about what real alerts have. Tocsin adds its own annotations only where they apply. */
function missingNames(read: readonly NameRead[], { real }: PreviewAlerts): readonly string[] {
  const isMissing = ({ field, name }: NameRead): boolean =>
    !name.startsWith('tocsin_') &&
    real.every(({ alert, route }) => {
      const labels = field === 'GroupLabels' ? groupLabelsFor(route, alert.labels) : alert.labels
      return !(field.endsWith('Annotations') ? alert.annotations : labels).has(name)
    })
  return real.length === 0 ? [] : [...new Set(read.filter(isMissing).map(({ field, name }) => `.${field}.${name}`))]
}
