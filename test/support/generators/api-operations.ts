// What the OpenAPI document says about each operation. The JSON schemas come from src/api/*/schema.ts.

import type { managementRoutes, tocsinRoutes, v2Routes } from '../../../src/api/routes.ts'
import { actionOperations } from './action-operations.ts'
import { scheduleOperations } from './schedule-operations.ts'
import type { JsonSchema } from './wire-schema.ts'

/** A query parameter. A `flag` is a boolean with the default true; a `repeated` one can be given several times. */
interface Parameter {
  readonly name: string
  readonly kind: 'flag' | 'text' | 'repeated'
  readonly description: string
}

interface ResponseDescription {
  readonly description: string
  /** The schema of a JSON body. */
  readonly json?: JsonSchema
  /** The content type of any other body. */
  readonly contentType?: string
}

export interface Operation {
  readonly summary: string
  readonly parameters?: readonly Parameter[]
  /** The schema of the request's body, which is JSON unless the schema has a `contentMediaType`. */
  readonly body?: JsonSchema
  /** By status. */
  readonly responses: Readonly<Record<number, ResponseDescription>>
}

const ref = (name: string): JsonSchema => ({ $ref: `#/components/schemas/${name}` })
const listOf = (name: string): JsonSchema => ({ type: 'array', items: ref(name) })
const message: JsonSchema = { type: 'string' }
const configuration: JsonSchema = { type: 'string', contentMediaType: 'application/yaml' }

const filter: Parameter = {
  name: 'filter',
  kind: 'repeated',
  description: 'A matcher such as `team=~"web|shop"`. Alerts must match all of them.',
}
const receiverMatchers: Parameter = {
  name: 'receiver_matchers',
  kind: 'repeated',
  description: 'A matcher for the labels of receivers. Every receiver has the label `name`.',
}
const alertParameters: readonly Parameter[] = [
  filter,
  { name: 'receiver', kind: 'text', description: 'A regular expression (RE2, anchored) for the names of receivers.' },
  receiverMatchers,
  { name: 'active', kind: 'flag', description: 'Whether to list alerts that are neither silenced nor inhibited.' },
  { name: 'silenced', kind: 'flag', description: 'Whether to list silenced alerts.' },
  { name: 'inhibited', kind: 'flag', description: 'Whether to list inhibited alerts.' },
]

const invalidParameter = { description: 'A parameter is invalid; the body says why', json: message }
const missingField = { description: 'A required field is missing or invalid', json: ref('Problem') }
const notUuid = { description: 'The id is not a UUID', json: ref('Problem') }
const storageFailure = { description: 'Writing to disk failed', json: message }
const unknownSilence = { description: 'There is no such silence' }
const ok = { description: 'OK', contentType: 'text/plain' }

type Operations<Routes> = {
  readonly [Path in keyof Routes]: Routes[Path] extends readonly string[]
    ? { readonly [Method in Routes[Path][number]]: Operation }
    : never
}

/** Below /api/v2. The type makes sure that no route is missing. */
export const v2Operations: Operations<typeof v2Routes> = {
  '/alerts': {
    GET: {
      summary: 'List alerts, except those that have ended',
      parameters: alertParameters,
      responses: {
        200: { description: 'The alerts, sorted by fingerprint', json: listOf('Alert') },
        400: invalidParameter,
      },
    },
    POST: {
      summary: 'Post alerts. Posting an alert again keeps it firing; an `endsAt` in the past resolves it',
      body: listOf('PostableAlert'),
      responses: {
        200: { description: 'All alerts were accepted, and are on disk' },
        400: {
          description:
            'With a JSON string: some alerts are invalid; the others were accepted. With a Problem: the body is not JSON, or a value has the wrong type; no alert was accepted',
          json: { oneOf: [message, ref('Problem')] },
        },
        422: missingField,
        500: storageFailure,
      },
    },
  },
  '/alerts/groups': {
    GET: {
      summary: 'List groups with their alerts',
      parameters: [
        ...alertParameters,
        { name: 'muted', kind: 'flag', description: 'Whether to list groups that are muted by a time interval.' },
      ],
      responses: { 200: { description: 'The groups', json: listOf('AlertGroup') }, 400: invalidParameter },
    },
  },
  '/receivers': {
    GET: {
      summary: 'List receivers',
      parameters: [receiverMatchers],
      responses: {
        200: { description: 'The receivers, in the order of the configuration', json: listOf('Receiver') },
        400: invalidParameter,
      },
    },
  },
  '/silence/:silenceID': {
    GET: {
      summary: 'Get a silence',
      responses: { 200: { description: 'The silence', json: ref('Silence') }, 404: unknownSilence, 422: notUuid },
    },
    DELETE: {
      summary: 'Expire a silence',
      responses: {
        200: { description: 'The silence has expired, also on disk' },
        404: unknownSilence,
        422: notUuid,
        500: storageFailure,
      },
    },
  },
  '/silences': {
    GET: {
      summary: 'List silences',
      parameters: [
        { ...filter, description: 'A matcher that the silence must have, with the same operator and value.' },
        { name: 'active', kind: 'flag', description: 'Whether to list active silences.' },
        { name: 'pending', kind: 'flag', description: 'Whether to list silences that have not started.' },
        { name: 'expired', kind: 'flag', description: 'Whether to list expired silences.' },
      ],
      responses: { 200: { description: 'The silences', json: listOf('Silence') }, 400: invalidParameter },
    },
    POST: {
      summary: 'Create a silence, or update the one with the given `id`',
      body: ref('PostableSilence'),
      responses: {
        200: {
          description: 'The silence is on disk. Its id is new when an update had to replace the silence',
          json: {
            type: 'object',
            required: ['silenceID'],
            properties: { silenceID: { type: 'string', format: 'uuid' } },
          },
        },
        400: {
          description: 'The silence is invalid, or the body is not JSON',
          json: { oneOf: [message, ref('Problem')] },
        },
        404: { ...unknownSilence, json: message },
        422: missingField,
        500: storageFailure,
      },
    },
  },
  '/status': {
    GET: {
      summary: 'Get the version, the uptime and the configuration',
      responses: { 200: { description: 'The status', json: ref('Status') } },
    },
  },
}

/** Below /api/tocsin/v1, which Alertmanager does not have. */
export const tocsinOperations: Operations<typeof tocsinRoutes> = {
  '/groups': {
    GET: {
      summary: 'Get the groups with the last result of each integration, and every alert once',
      parameters: [
        { name: 'alerts', kind: 'flag', description: 'Whether to include the alerts.' },
        {
          name: 'window',
          kind: 'text',
          description:
            'About how many alerts to send if there are more than 5,000: the first ones in the order of the web page. The other parameters only have an effect in that case.',
        },
        ...alertParameters,
        { name: 'muted', kind: 'flag', description: 'Whether to include alerts that a time interval mutes.' },
        {
          name: 'order',
          kind: 'text',
          description: 'What comes first: `severity`, `newest`, `oldest` or `name`. By default, `severity`.',
        },
        {
          name: 'group_by',
          kind: 'text',
          description:
            'Up to 64 label names, separated by commas. The window is chosen as if the alerts were grouped by them.',
        },
        { name: 'labels', kind: 'text', description: 'With `true`, a window also counts the values of all labels.' },
        {
          name: 'expand',
          kind: 'repeated',
          description: 'The id of a group of which all alerts are sent, up to 2,000.',
        },
      ],
      responses: { 200: { description: 'The groups', json: ref('Groups') }, 400: invalidParameter },
    },
  },
  '/receivers': {
    GET: {
      summary: 'List receivers with what their integrations last did',
      responses: { 200: { description: 'The receivers', json: listOf('ReceiverRecord') } },
    },
  },
  ...actionOperations,
  '/routes': {
    GET: {
      summary: 'Get the route tree and the time intervals',
      responses: { 200: { description: 'The route tree', json: ref('Routes') } },
    },
  },
  '/history': {
    GET: {
      summary: 'Search what has happened to alerts, groups, notifications, silences and the configuration',
      parameters: [
        {
          ...filter,
          description: 'A matcher such as `team=~"web|shop"`. One alert of the entry must match all of them.',
        },
        { name: 'fingerprint', kind: 'text', description: 'The fingerprint of an alert.' },
        {
          name: 'text',
          kind: 'text',
          description: 'Words that start words of the entry or of the labels of its alerts.',
        },
        { name: 'kind', kind: 'repeated', description: 'A kind of entry, such as `notification sent`.' },
        { name: 'group_key', kind: 'text', description: 'The key of a group.' },
        { name: 'receiver', kind: 'text', description: 'The name of a receiver.' },
        { name: 'integration', kind: 'text', description: 'An integration of the receiver, such as `webhook[0]`.' },
        { name: 'from', kind: 'text', description: 'The start of a time range, such as `2026-01-31T12:00:00Z`.' },
        { name: 'to', kind: 'text', description: 'The end of the time range.' },
        { name: 'limit', kind: 'text', description: 'The maximum number of entries, up to 1000. 100 by default.' },
        { name: 'cursor', kind: 'text', description: 'The value of `next` in the response with the previous page.' },
        {
          name: 'format',
          kind: 'text',
          description: '`jsonl` for all entries with all their alerts, one JSON object in each line.',
        },
        { name: 'alerts', kind: 'text', description: '`all` for all alerts of each entry, instead of the first 20.' },
      ],
      responses: {
        200: { description: 'The entries, newest first', json: ref('History') },
        400: invalidParameter,
        404: { description: 'The history is off', json: message },
      },
    },
  },
  '/history/summary': {
    GET: {
      summary: 'Count the notifications of each hour, and the successes and failures of each integration',
      parameters: [
        { name: 'from', kind: 'text', description: 'The start, in RFC 3339 format. By default, a day before `to`.' },
        { name: 'to', kind: 'text', description: 'The end, at most 7 days later. By default, now.' },
        { name: 'receiver', kind: 'text', description: 'Counts only the notifications of this receiver.' },
        filter,
      ],
      responses: {
        200: { description: 'The summary', json: ref('HistorySummary') },
        400: invalidParameter,
        404: { description: 'The history is off', json: message },
      },
    },
  },
  '/history/payload': {
    GET: {
      summary: 'Get what was sent to an integration, without secrets',
      parameters: [{ name: 'id', kind: 'text', description: 'The id of an entry of the history that has a payload.' }],
      responses: {
        200: { description: 'The payload', json: ref('Payload') },
        404: { description: 'There is no such payload, or the history is off', json: message },
      },
    },
  },
  '/explain': {
    GET: {
      summary: 'Explain why receivers are or are not notified of an alert',
      parameters: [
        { name: 'fingerprint', kind: 'text', description: 'The fingerprint of an alert.' },
        {
          name: 'labels',
          kind: 'text',
          description: 'The labels of an alert that need not exist, such as `alertname="DiskFull",team="db"`.',
        },
        {
          name: 'at',
          kind: 'text',
          description:
            'Another time than now. What happens later is computed; what happened earlier is in the history.',
        },
      ],
      responses: {
        200: { description: 'The explanation', json: ref('Explanation') },
        400: invalidParameter,
        404: { description: 'The time is in the past, and the history is off', json: message },
      },
    },
  },
  '/operation': {
    GET: {
      summary: 'Get the state of the server itself: its configuration, its cluster and its storage',
      responses: { 200: { description: 'The state', json: ref('Operation') } },
    },
  },
  '/identity': {
    GET: {
      summary: 'Get the name and the role of the client',
      responses: { 200: { description: 'The identity', json: ref('Identity') } },
    },
  },
  '/views': {
    GET: {
      summary: 'Get the views of the Alerts page that everyone sees',
      responses: { 200: { description: 'The views', json: ref('Views') } },
    },
  },
  ...scheduleOperations,
  '/simulation': {
    POST: {
      summary: 'Replay the history with another configuration. Nothing is sent. Close the connection to cancel',
      parameters: [
        { name: 'from', kind: 'text', description: 'The start of the time range. By default, a day before its end.' },
        { name: 'to', kind: 'text', description: 'The end of the time range. By default, now.' },
      ],
      body: configuration,
      responses: {
        200: { description: 'A SimulationMessage in each line', contentType: 'application/jsonl' },
        400: invalidParameter,
        404: { description: 'The history is off', json: message },
      },
    },
  },
  '/simulation/check': {
    POST: {
      summary: 'Check a configuration without loading it',
      body: configuration,
      responses: {
        200: { description: 'Its problems and its routes', json: ref('ConfigCheck') },
        422: { description: 'The check needs too much time or memory', json: ref('Problem') },
        503: { description: 'Too many checks are waiting', json: ref('Problem') },
      },
    },
  },
  '/simulation/config': {
    GET: {
      summary: 'Get the text of the configuration in force, without its secrets',
      responses: { 200: { description: 'The text', json: ref('EditableConfig') } },
    },
  },
  '/simulation/schema.json': {
    GET: {
      summary: 'Get the JSON schema of the configuration',
      responses: { 200: { description: 'The schema', json: { type: 'object' } } },
    },
  },
  '/live': {
    GET: {
      summary: 'Receive changes as server-sent events. The data of an event `change` is a Change',
      parameters: [{ name: 'after', kind: 'text', description: 'The id of the last event that was received.' }],
      responses: {
        200: { description: 'A stream that does not end', contentType: 'text/event-stream' },
        503: { description: 'Too many clients', json: ref('Problem') },
      },
    },
  },
  '/openapi.json': {
    GET: {
      summary: 'Get this document',
      responses: { 200: { description: 'The document', json: { type: 'object' } } },
    },
  },
}

/** Outside the APIs. */
export const managementOperations: {
  readonly [Path in '/metrics' | '/-/healthy' | '/-/ready' | '/-/reload']: Operations<typeof managementRoutes>[Path]
} = {
  '/metrics': {
    GET: {
      summary: 'Get the metrics, for Prometheus',
      responses: { 200: { description: 'The metrics', contentType: 'text/plain' } },
    },
  },
  '/-/healthy': {
    GET: { summary: 'Check whether the process responds', responses: { 200: ok } },
    HEAD: { summary: 'Check whether the process responds', responses: { 200: { description: 'OK' } } },
  },
  '/-/ready': {
    GET: {
      summary: 'Check whether the server is ready for alerts',
      responses: { 200: ok, 503: { description: 'Not ready', contentType: 'text/plain' } },
    },
    HEAD: {
      summary: 'Check whether the server is ready for alerts',
      responses: { 200: { description: 'OK' }, 503: { description: 'Not ready' } },
    },
  },
  '/-/reload': {
    POST: {
      summary: 'Load the configuration file again',
      responses: {
        200: { description: 'The new configuration is in force' },
        500: {
          description: 'The new configuration is invalid, and the old one stays in force; the body says why',
          contentType: 'text/plain',
        },
      },
    },
  },
}
