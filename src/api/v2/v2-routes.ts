// The routes of Alertmanager's API v2. Their schemas only describe them: the handlers read requests as go-openapi does,
// because clients compare its error texts.

import * as v from 'valibot'
import type { ApiContext } from '../api-context.ts'
import { invalidRequest, problem, type RouteDescription, refusal } from '../api-route.ts'
import type { ApiResponse } from '../response/api-response.ts'
import * as w from '../wire.ts'
import { listAlertGroups } from './alerts/list-alert-groups.ts'
import { listAlerts } from './alerts/list-alerts.ts'
import type { ApiRequest } from './api-request.ts'
import { PostAlertsHandler } from './ingest/post-alerts-handler.ts'
import { alertParameters } from './matcher-parameters.ts'
import { listReceivers } from './receivers.ts'
import {
  WireAlert,
  WireAlertGroup,
  WirePostableAlert,
  WirePostableSilence,
  WireProblem,
  WireReceiver,
  WireSilence,
  WireStatus,
  WireWrittenSilence,
} from './schema.ts'
import { deleteSilence, getSilence, listSilences, postSilence } from './silences/silence-handlers.ts'
import { getStatus } from './status.ts'
import { StepRunner } from './step-runner.ts'

export interface V2Route extends RouteDescription {
  /** May throw RequestAborted when the client no longer waits for the response. */
  handle(request: ApiRequest): ApiResponse | Promise<ApiResponse>
}

const missingField = problem('A required field is missing or invalid')
const notUuid = problem('The id is not a UUID')
const storageFailure = refusal('Writing to disk failed')
const unknownSilence = { description: 'There is no such silence' }
const outdated = refusal('The silence has changed since the `updatedAt` in the header X-Tocsin-Based-On')
const messageOrProblem = v.union([w.text, WireProblem])

/** The response header `Allow` lists the methods of a path in this order. */
export function v2Routes(context: ApiContext): readonly V2Route[] {
  const { deps } = context
  const runner = new StepRunner(deps.scheduler)
  const postAlerts = new PostAlertsHandler(deps, runner)
  return [
    {
      method: 'GET',
      path: '/alerts',
      permission: 'read',
      summary: 'List alerts, except those that have ended',
      query: alertParameters,
      responses: {
        200: { description: 'The alerts, sorted by fingerprint', schema: w.list(WireAlert) },
        400: invalidRequest,
      },
      handle: (request) => listAlerts(context, request),
    },
    {
      method: 'POST',
      path: '/alerts',
      permission: 'post alerts',
      summary: 'Post alerts. Posting an alert again keeps it firing; an `endsAt` in the past resolves it',
      body: w.list(WirePostableAlert),
      responses: {
        200: {
          description: 'The alerts are on disk, except those that a limit has refused and that Prometheus resends',
        },
        400: {
          description:
            'With a JSON string: some alerts are invalid; the others were accepted. With a Problem: the body is not JSON, or a value has the wrong type; no alert was accepted',
          schema: messageOrProblem,
        },
        422: missingField,
        429: refusal(
          'There was no memory for the named alerts, which have no `endsAt` or no `generatorURL`. The others were accepted',
        ),
        500: storageFailure,
      },
      handle: (request) => postAlerts.handle(request),
    },
    {
      method: 'GET',
      path: '/alerts/groups',
      permission: 'read',
      summary: 'List groups with their alerts',
      query: { ...alertParameters, muted: w.flag('Whether to list groups that are muted by a time interval.') },
      responses: { 200: { description: 'The groups', schema: w.list(WireAlertGroup) }, 400: invalidRequest },
      handle: (request) => listAlertGroups(context, request),
    },
    {
      method: 'GET',
      path: '/receivers',
      permission: 'read',
      summary: 'List receivers, in the order of the configuration',
      query: { receiver_matchers: alertParameters.receiver_matchers },
      responses: { 200: { description: 'The receivers', schema: w.list(WireReceiver) }, 400: invalidRequest },
      handle: (request) => listReceivers(deps, request),
    },
    {
      method: 'GET',
      path: '/silence/:silenceID',
      permission: 'read',
      summary: 'Get a silence',
      responses: { 200: { description: 'The silence', schema: WireSilence }, 404: unknownSilence, 422: notUuid },
      handle: (request) => getSilence(deps, request),
    },
    {
      method: 'DELETE',
      path: '/silence/:silenceID',
      permission: 'silence',
      summary: 'Expire a silence',
      takesVersion: true,
      responses: {
        200: { description: 'Expired, also on disk. With the header X-Tocsin-Based-On, the body is a WrittenSilence' },
        400: refusal('The header X-Tocsin-Based-On is not a time'),
        404: unknownSilence,
        412: outdated,
        422: notUuid,
        500: storageFailure,
      },
      handle: (request) => deleteSilence(deps, request),
    },
    {
      method: 'GET',
      path: '/silences',
      permission: 'read',
      summary: 'List silences',
      query: {
        filter: w.repeated(w.text, 'A matcher that the silence must have, with the same operator and value.'),
        active: w.flag('Whether to list active silences.'),
        pending: w.flag('Whether to list silences that have not started.'),
        expired: w.flag('Whether to list expired silences.'),
      },
      responses: { 200: { description: 'The silences', schema: w.list(WireSilence) }, 400: invalidRequest },
      handle: (request) => listSilences(deps, request),
    },
    {
      method: 'POST',
      path: '/silences',
      permission: 'silence',
      summary: 'Create a silence, or update the one with the given `id`',
      takesVersion: true,
      body: WirePostableSilence,
      responses: {
        200: {
          description: 'The silence is on disk. Its id is new when an update had to replace the silence',
          schema: WireWrittenSilence,
        },
        400: { description: 'The silence is invalid, or the body is not JSON', schema: messageOrProblem },
        404: refusal(unknownSilence.description),
        412: outdated,
        422: missingField,
        500: storageFailure,
      },
      handle: (request) => postSilence(deps, runner, request),
    },
    {
      method: 'GET',
      path: '/status',
      permission: 'read',
      summary: 'Get the version, the uptime and the configuration',
      responses: { 200: { description: 'The status', schema: WireStatus } },
      handle: () => getStatus(deps),
    },
  ]
}
