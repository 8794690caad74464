// The routes that check, preview and simulate a configuration. The server passes it on to a child process without
// parsing it.

import { createReadStream } from 'node:fs'
import { PassThrough } from 'node:stream'
import * as v from 'valibot'
import { invalidRequest, problem } from '../../../api/api-route.ts'
import { type ApiResponse, errorResponse, jsonResponse, problemResponse } from '../../../api/response/api-response.ts'
import { type BodyFormat, defineRoute, type TocsinRoute, timeParameter } from '../../../api/tocsin/tocsin-route.ts'
import * as w from '../../../api/wire.ts'
import { day } from '../../../model/time/instant.ts'
import { reportIfBug } from '../../../platform/bug-reports.ts'
import { WorkerBusyError, WorkerEndedError } from '../../../platform/event-loop/workers/worker-pool.ts'
import { packageFile } from '../../../platform/package-files.ts'
import { historyIsOff, withoutHistory } from '../../history/history-routes.ts'
import { WirePreview } from '../preview/schema.ts'
import { baselines, WireConfigCheck, WireEditableConfig, WireSimulationMessage } from '../schema.ts'
import type { SimulationWorkers, SimulationWorkersOptions } from './simulation-workers.ts'

const yamlBody: BodyFormat = {
  contentType: 'application/yaml',
  maxSize: 2 * 1024 * 1024,
  wrongType: 'send the configuration with Content-Type: application/yaml',
  tooLarge: 'the configuration is larger than 2 MiB: use tocsin simulate',
  decode: (value) => ({ ok: true, value }),
}

const badRange = '`from` and `to` must be past times such as 2026-01-31T12:00:00Z, in this order'

const previewRoute = {
  path: '/receivers/preview',
  query: {
    receiver: w.optional(w.text, 'Its name. By default, the first that has integrations.'),
    matchers: w.optional(w.text, 'Selects the alerts, such as `{alertname="DiskFull"}`.'),
  },
  responses: {
    200: { description: 'The messages', schema: WirePreview },
    422: problem('The configuration or the matchers are invalid, or there is no such receiver'),
    503: problem('Too many checks are waiting'),
  },
} as const

export function simulationRoutes(
  simulator: SimulationWorkers,
  { clock, history, config }: Pick<SimulationWorkersOptions, 'clock' | 'history' | 'config'>,
): readonly TocsinRoute[] {
  const preview = (
    query: { receiver?: string | undefined; matchers?: string | undefined },
    text: string | undefined,
    signal: AbortSignal,
  ) =>
    simulator
      .preview({ receiver: query.receiver ?? '', matchers: query.matchers ?? '' }, text, signal)
      .then(jsonResponse, failedCheck)
  return [
    defineRoute({
      method: 'GET',
      ...previewRoute,
      summary: 'Show what a receiver of the configuration in force would be sent. Nothing is sent',
      handle({ query, untilClosed }) {
        const receiver = query.receiver || config().receivers.find(({ integrations }) => integrations.length > 0)?.name
        return preview({ ...query, receiver }, undefined, untilClosed())
      },
    }),
    defineRoute({
      method: 'POST',
      ...previewRoute,
      summary: 'Show what a receiver of another configuration would be sent. Nothing is sent',
      body: w.text,
      bodyFormat: yamlBody,
      handle: ({ query, body, untilClosed }) => preview(query, body, untilClosed()),
    }),
    defineRoute({
      method: 'POST',
      path: '/simulation',
      summary: 'Replay the history with another configuration. Nothing is sent. Close the connection to cancel',
      query: {
        from: timeParameter('The start of the time range. By default, a day before its end.', badRange),
        to: timeParameter('The end of the time range. By default, now.', badRange),
        compare_with: w.optional(
          v.picklist(baselines, 'must be sent or running'),
          '`sent`, the default, compares with the notifications that were sent. `running` compares with a replay of the running configuration, which takes twice as long, but shows only what the change causes.',
        ),
      },
      body: w.text,
      bodyFormat: yamlBody,
      responses: {
        200: {
          description: 'A SimulationMessage in each line',
          contentType: 'application/jsonl',
          schema: WireSimulationMessage,
        },
        400: invalidRequest,
        404: withoutHistory,
      },
      handle({ query, body: text, untilClosed }) {
        if (history === undefined) return historyIsOff
        const to = Math.min(query.to ?? Number.POSITIVE_INFINITY, clock.now())
        const { from = to - day, compare_with: baseline = 'sent' } = query
        if (from >= to) return errorResponse(400, badRange)
        return progressResponse(
          (send) => simulator.simulate({ text, from, to, baseline }, untilClosed(), (progress) => send({ progress })),
          describe,
        )
      },
    }),
    defineRoute({
      method: 'POST',
      path: '/simulation/check',
      summary: 'Check a configuration without loading it',
      body: w.text,
      bodyFormat: yamlBody,
      responses: {
        200: { description: 'Its problems and its routes', schema: WireConfigCheck },
        422: problem('The check needs too much time or memory'),
        503: problem('Too many checks are waiting'),
      },
      handle: ({ body, untilClosed }) => simulator.check(body, untilClosed()).then(jsonResponse, failedCheck),
    }),
    defineRoute({
      method: 'GET',
      path: '/simulation/config',
      summary: 'Get the text of the configuration in force, without its secrets',
      responses: { 200: { description: 'The text', schema: WireEditableConfig } },
      handle: () => ({ json: { text: config().textWithoutSecrets() } }),
    }),
    defineRoute({
      method: 'GET',
      path: '/simulation/schema.json',
      summary: 'Get the JSON schema of the configuration, which the editor of the web page uses',
      responses: { 200: { description: 'The schema', schema: w.object({}) } },
      handle: () => ({ stream: createReadStream(packageFile('config/alertmanager.schema.json')) }),
    }),
  ]
}

/** Responds with a line of JSON for each message that `run` sends. The last line has the result, or an error. */
export function progressResponse(
  run: (send: (message: object) => void) => Promise<unknown>,
  describeError: (error: Error) => string,
): ApiResponse {
  const lines = new PassThrough()
  const send = (message: object): void => void lines.write(`${JSON.stringify(message)}\n`)
  void run(send)
    .then(
      (result) => send({ result }),
      (error: Error) => send({ error: describeError(error) }),
    )
    .finally(() => lines.end())
  // Without the second header, nginx buffers the progress.
  return { status: 200, headers: { 'content-type': 'application/jsonl', 'x-accel-buffering': 'no' }, body: lines }
}

function failedCheck(error: Error): ApiResponse {
  return problemResponse(error instanceof WorkerBusyError ? 503 : 422, describe(error))
}

function describe(error: Error): string {
  if (error instanceof WorkerBusyError) return 'the server is busy with another configuration: try again later'
  if (error instanceof WorkerEndedError)
    return 'this needs more time or memory than the server allows: use tocsin simulate'
  return reportIfBug(error, 'simulation')
}
