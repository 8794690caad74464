// GET and DELETE /api/tocsin/v1/dead-letters, and POST /api/tocsin/v1/dead-letters/resend.

import { refusal } from '../../api/api-route.ts'
import { emptyResponse, errorResponse } from '../../api/response/api-response.ts'
import { listResponse, notOnDisk, unwrittenChange } from '../../api/response/record-responses.ts'
import { isoTime } from '../../api/tocsin/iso-time.ts'
import { defineRoute, type TocsinRoute } from '../../api/tocsin/tocsin-route.ts'
import * as w from '../../api/wire.ts'
import { isResolvedAt } from '../../model/alert.ts'
import type { FairScheduler } from '../../platform/event-loop/fair-scheduler.ts'
import type { DeadLetter } from './dead-letter.ts'
import type { DeadLetterStore } from './dead-letter-store.ts'
import { WireDeadLetter, WireResend, WireResendResult } from './schema.ts'

const maxListedAlerts = 5

const notFound = errorResponse(404, 'there is no dead letter with this id: it may have been sent or discarded')

export function deadLetterRoutes(store: DeadLetterStore, scheduler: FairScheduler): readonly TocsinRoute[] {
  const unknown = refusal('There is no such dead letter')
  const listed = (letter: DeadLetter): WireDeadLetter => {
    const obstacle = store.obstacleOf(letter)
    const since = store.resendingSince(letter)
    return {
      ...wireDeadLetter(letter),
      ...(obstacle && { obstacle }),
      ...(since && { resendingSince: isoTime(since) }),
    }
  }
  return [
    defineRoute({
      method: 'GET',
      path: '/dead-letters',
      permission: 'read',
      summary: 'List the notifications that were not delivered',
      responses: { 200: { description: 'Newest first', schema: w.list(WireDeadLetter) } },
      handle: () => listResponse(store.list(), listed, scheduler.startJob()),
    }),
    defineRoute({
      method: 'DELETE',
      path: '/dead-letters',
      summary: 'Discard a dead letter',
      query: { id: w.optional(w.text, 'The id of the dead letter.') },
      responses: { 200: { description: 'Discarded' }, 404: unknown, 500: unwrittenChange },
      async handle({ query, caller }) {
        const letter = store.get(query.id ?? '')
        if (letter === undefined) return notFound
        const error = await store.discard(letter, caller?.identity?.name)
        return error === undefined ? emptyResponse : notOnDisk(error)
      },
    }),
    defineRoute({
      method: 'POST',
      path: '/dead-letters/resend',
      summary: 'Send a dead letter again',
      body: WireResend,
      responses: { 200: { description: 'Whether it was sent', schema: WireResendResult }, 404: unknown },
      async handle({ body, caller }) {
        const letter = store.get(body.id)
        if (letter === undefined) return notFound
        const error = await store.resend(letter, caller?.identity?.name)
        return { json: error === undefined ? { sent: true } : { sent: false, error } }
      },
    }),
  ]
}

/** Returns a dead letter in the format of the API. */
export function wireDeadLetter({
  id,
  integration,
  notification,
  alertCount,
  refusedAt,
  error,
}: DeadLetter): WireDeadLetter {
  const { groupKey, groupLabels, alerts, now } = notification
  return {
    id,
    receiver: integration.receiver,
    integration: { name: integration.name, index: integration.index },
    groupKey,
    groupLabels: groupLabels.toJSON(),
    refusedAt: isoTime(refusedAt),
    error,
    alerts: alerts
      .slice(0, maxListedAlerts)
      .map((alert) => ({ labels: alert.labels.toJSON(), status: isResolvedAt(alert, now) ? 'resolved' : 'firing' })),
    alertCount,
    truncatedAlerts: alertCount - alerts.length,
  }
}
