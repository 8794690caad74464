// GET, POST and DELETE /api/tocsin/v1/acknowledgements.

import type { Caller } from '../../../identity/caller.ts'
import type { Acknowledgement } from '../../../model/acknowledgement.ts'
import { type Alert, isResolvedAt } from '../../../model/alert.ts'
import type { LabelSet } from '../../../model/labels/label-set.ts'
import { formatMatchers, matchAll } from '../../../model/matchers/matcher.ts'
import type { ApiDeps } from '../../api-deps.ts'
import { type ApiResponse, emptyResponse, errorResponse, jsonResponse } from '../../response/api-response.ts'
import { isoTime } from '../iso-time.ts'
import type { ActionRequest } from './action-request.ts'
import { listResponse, notOnDisk } from './action-responses.ts'
import { parseAcknowledgement, parseFingerprints } from './posted-acknowledgement.ts'
import type { WireAcknowledgement } from './schema.ts'

/** Responds with the acknowledgements that apply now. */
export function listAcknowledgements({ acknowledgements, scheduler }: ApiDeps): Promise<ApiResponse> {
  return listResponse(
    acknowledgements.list(),
    ({ alert, acknowledgement }) => wireAcknowledgement(alert.labels, acknowledgement),
    scheduler.startJob(),
  )
}

/** Acknowledges those of the alerts that are firing, and responds with their acknowledgements. */
export async function acknowledge(deps: ApiDeps, { body, caller }: ActionRequest): Promise<ApiResponse> {
  const now = deps.clock.now()
  const input = parseAcknowledgement(body, { caller, now })
  if (!input.ok) return input.response
  const fingerprints = parseFingerprints(body.fingerprints)
  if (!fingerprints.ok) return fingerprints.response
  const alerts = fingerprints.value
    .flatMap((each) => deps.alerts.get(each) ?? [])
    .filter((alert) => !isResolvedAt(alert, now))
  if (alerts.length === 0)
    return errorResponse(400, 'only firing alerts can be acknowledged, and these are resolved or unknown')
  const refusal = checkBounds(alerts, caller)
  if (refusal !== undefined) return refusal
  const error = await deps.acknowledgements.acknowledge(alerts, input.value)
  if (error !== undefined) return notOnDisk(error)
  const made = alerts.flatMap(({ labels }) => {
    const acknowledgement = deps.acknowledgements.find(labels.fingerprint)
    return acknowledgement === undefined ? [] : wireAcknowledgement(labels, acknowledgement)
  })
  return jsonResponse(made)
}

/** Removes the acknowledgements of alerts. It is no error if they have none. */
export async function removeAcknowledgements(deps: ApiDeps, { query, caller }: ActionRequest): Promise<ApiResponse> {
  const fingerprints = parseFingerprints(query.all('fingerprint'))
  if (!fingerprints.ok) return fingerprints.response
  const alerts = fingerprints.value.flatMap((each) => deps.alerts.get(each) ?? [])
  const refusal = checkBounds(alerts, caller)
  if (refusal !== undefined) return refusal
  const writes = alerts.map(({ labels }) => deps.acknowledgements.end(labels.fingerprint, caller?.identity?.name))
  const error = (await Promise.all(writes)).find(Boolean)
  return error === undefined ? emptyResponse : notOnDisk(error)
}

/** Returns the acknowledgement of the alert with these labels in the format of the API. */
export function wireAcknowledgement(labels: LabelSet, acknowledgement: Acknowledgement): WireAcknowledgement {
  const { createdBy, comment, createdAt, endsAt } = acknowledgement
  return {
    fingerprint: labels.fingerprint,
    labels: labels.toJSON(),
    createdBy,
    comment,
    createdAt: isoTime(createdAt),
    ...(endsAt !== undefined && { endsAt: isoTime(endsAt) }),
  }
}

function checkBounds(alerts: readonly Alert[], caller: Caller | undefined): ApiResponse | undefined {
  const bounds = caller?.grant.bounds
  if (bounds === undefined || alerts.every(({ labels }) => bounds.some((bound) => matchAll(bound, labels))))
    return undefined
  return errorResponse(403, `you may only acknowledge alerts within ${bounds.map(formatMatchers).join(' or ')}`)
}
