// GET and DELETE /api/tocsin/v1/dead-letters, and POST /api/tocsin/v1/dead-letters/resend.

import type { DeadLetter } from '../../../dead-letters/dead-letter.ts'
import { isResolvedAt } from '../../../model/alert.ts'
import type { ApiDeps } from '../../api-deps.ts'
import { type ApiResponse, emptyResponse, errorResponse, jsonResponse } from '../../response/api-response.ts'
import { isoTime } from '../iso-time.ts'
import type { ActionRequest } from './action-request.ts'
import { listResponse, notOnDisk } from './action-responses.ts'
import type { WireDeadLetter, WireResendResult } from './schema.ts'

const maxListedAlerts = 5

const notFound = errorResponse(404, 'there is no dead letter with this id: it may have been sent or discarded')

/** Responds with all dead letters, newest first. */
export function listDeadLetters({ deadLetters, scheduler }: ApiDeps): Promise<ApiResponse> {
  return listResponse(deadLetters.list(), wireDeadLetter, scheduler.startJob())
}

/** Responds when the integration has accepted the dead letter, or has failed again. */
export async function resendDeadLetter(
  { deadLetters }: ApiDeps,
  { body, caller }: ActionRequest,
): Promise<ApiResponse> {
  const letter = typeof body.id === 'string' ? deadLetters.get(body.id) : undefined
  if (letter === undefined) return notFound
  const error = await deadLetters.resend(letter, caller?.identity?.name)
  return jsonResponse((error === undefined ? { sent: true } : { sent: false, error }) satisfies WireResendResult)
}

/** Deletes the dead letter that the parameter `id` names. */
export async function discardDeadLetter(
  { deadLetters }: ApiDeps,
  { query, caller }: ActionRequest,
): Promise<ApiResponse> {
  const letter = deadLetters.get(query.last('id') ?? '')
  if (letter === undefined) return notFound
  const error = await deadLetters.discard(letter, caller?.identity?.name)
  return error === undefined ? emptyResponse : notOnDisk(error)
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
