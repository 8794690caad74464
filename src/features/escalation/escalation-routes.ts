// GET /api/tocsin/v1/escalations, and the group of a link to acknowledge.

import type { EscalatingAlert } from '../../alerting/escalation/escalating-group.ts'
import type { ComingSteps } from '../../alerting/escalation/step-times.ts'
import { invalidRequest } from '../../api/api-route.ts'
import { listResponse } from '../../api/response/record-responses.ts'
import { isoTime } from '../../api/tocsin/iso-time.ts'
import { defineRoute, type TocsinRoute } from '../../api/tocsin/tocsin-route.ts'
import * as w from '../../api/wire.ts'
import { runWithinBudget } from '../../platform/event-loop/chunked.ts'
import type { HistoryReader } from '../history/searchable-history.ts'
import { findLinkedAlerts, type LinkSources } from './linked-alerts.ts'
import { describeLink } from './linked-group.ts'
import { findResolvedAlerts } from './resolved-alerts.ts'
import { linkedGroup, maxListed, WireEscalation, WireLinkedGroup, WireResolvedAlert } from './schema.ts'

/** @param history undefined if it is switched off */
export function escalationRoutes(needs: LinkSources, history: HistoryReader | undefined): readonly TocsinRoute[] {
  const { clock, scheduler, coordinator } = needs
  return [
    defineRoute({
      method: 'GET',
      path: '/escalations',
      permission: 'read',
      summary: 'List the alerts whose routes have escalation steps, from their first notification on',
      responses: { 200: { description: 'Each alert, once for each such route', schema: w.list(WireEscalation) } },
      handle: () =>
        listResponse(coordinator.escalator.alerts(), (each) => wireEscalation(each, needs), scheduler.startJob()),
    }),
    defineRoute({
      method: 'GET',
      path: '/escalations/group',
      permission: 'read',
      summary: 'Describe the alerts to which a link to acknowledge leads',
      query: { id: w.about(linkedGroup, 'The last part of the path of the link.') },
      responses: {
        200: { description: 'What fires, who was notified, and the next step', schema: WireLinkedGroup },
        400: invalidRequest,
      },
      async handle({ query, caller }) {
        const linked = await findLinkedAlerts(query.id, needs)
        const visit = { coordinator, caller, now: clock.now() }
        return { json: await runWithinBudget(describeLink(linked, visit), scheduler.startJob()) }
      },
    }),
    // A route of its own, so that acknowledging never waits for the history.
    defineRoute({
      method: 'GET',
      path: '/escalations/resolved',
      permission: 'read',
      summary: 'List the alerts of a link to acknowledge that have resolved',
      query: { id: w.about(linkedGroup, 'The last part of the path of the link.') },
      responses: {
        200: { description: `At most ${maxListed}, the latest end first`, schema: w.list(WireResolvedAlert) },
        400: invalidRequest,
      },
      handle: async ({ query }) => ({ json: await findResolvedAlerts(query.id, needs, history) }),
    }),
  ]
}

function wireEscalation(
  { alert, from, reached, coming: [next] }: EscalatingAlert & ComingSteps,
  { coordinator }: LinkSources,
): WireEscalation {
  return {
    fingerprint: alert.labels.fingerprint,
    from,
    reached: reached.map(({ receiver }) => receiver),
    onRequest: coordinator.escalator.stepsOnRequest(alert).map(({ receiver }) => receiver),
    ...(next && { next: { receiver: next.receiver, ...(next.at !== undefined && { at: isoTime(next.at) }) } }),
  }
}
