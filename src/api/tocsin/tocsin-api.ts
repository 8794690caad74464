// The routes of Tocsin's own API, which Alertmanager does not have. Errors have the same format as in API v2.

import { createReadStream } from 'node:fs'
import { Readable } from 'node:stream'
import { promisify } from 'node:util'
import { createGzip, gzip } from 'node:zlib'
import type { FastifyPluginCallback, FastifyReply, FastifyRequest } from 'fastify'
import { minute } from '../../model/time/instant.ts'
import { packageFile } from '../../package-files.ts'
import { wireIdentity } from '../access/wire-identity.ts'
import type { ApiContext } from '../api-context.ts'
import type { ApiDeps } from '../api-deps.ts'
import { Query } from '../query.ts'
import { problemResponse } from '../response/api-response.ts'
import { claimResponse, isAborted, sendApiResponse } from '../response/send-response.ts'
import { SharedResponses } from '../response/shared-responses.ts'
import { tocsinRoot, tocsinRoutes } from '../routes.ts'
import { actionRoutes } from './actions/action-routes.ts'
import { explain } from './explain.ts'
import { groupsJson, maxComplete } from './groups.ts'
import { historyIsOff, historyLines, historyPage, historySummary, parseHistoryQuery, sentPayload } from './history.ts'
import { receiverRecords } from './integration-result.ts'
import { operationOf } from './operation.ts'
import { routeTree } from './route-tree.ts'
import { scheduleRoutes } from './schedules/schedule-routes.ts'
import type { WireEditableConfig } from './simulation/schema.ts'
import { SimulationHandlers } from './simulation/simulation-handlers.ts'
import { parseWindow } from './window/window-request.ts'

/** The OpenAPI document, which `npm run generate` creates. */
const openApiFile = packageFile('docs/reference/openapi.gen.json')

/** The JSON schema of the configuration, for the editor of the web page. */
const configSchemaFile = packageFile('config/alertmanager.schema.json')

type Handler = (request: FastifyRequest, reply: FastifyReply) => void | Promise<void>

/** A fastify plugin, registered below /api/tocsin/v1. */
export const tocsinApi: FastifyPluginCallback<{ readonly context: ApiContext }> = (server, { context }, done) => {
  const { deps } = context
  // With many alerts, a summary keeps the history's thread busy for long. Each page asks once a minute, so one a minute is enough for all.
  const summaries = new SharedResponses<Awaited<ReturnType<typeof historySummary>>>(deps.clock, () =>
    deps.alerts.size > maxComplete ? minute : 0,
  )
  const shared = new SharedResponses(deps.clock)
  const simulations = new SimulationHandlers(deps)
  const handlers: Record<keyof typeof tocsinRoutes, Handler> = {
    '/groups': async (request, reply) => {
      const query = Query.of(request.url)
      // Several clients may share the response to a request for a window, so none of them can abort it.
      const isShared = query.last('window') !== undefined
      const budget = deps.scheduler.startJob(isShared ? undefined : () => isAborted(reply))
      const window = await parseWindow(query, deps, budget)
      if (!window.ok) return sendApiResponse(reply, window.response)
      const json = () => groupsJson(context, { budget, withAlerts: query.flag('alerts'), window: window.value })
      if (isShared && acceptsGzip(request))
        sendCompressed(reply, await shared.get(request.url, () => compress(json()), request.releaseSlot))
      else sendJson(request, reply, Readable.from(json()))
    },
    '/identity': (request, reply) => sendValue(request, reply, wireIdentity(request.caller)),
    '/receivers': (request, reply) => sendValue(request, reply, receiverRecords(deps)),
    ...actionRoutes(deps),
    '/routes': (request, reply) => sendValue(request, reply, routeTree(deps)),
    '/operation': (request, reply) => sendValue(request, reply, operationOf(deps)),
    '/views': (request, reply) => sendValue(request, reply, deps.views()),
    '/history': (request, reply) => sendHistory(deps, request, reply),
    '/history/payload': async (request, reply) => {
      const payload = await sentPayload(deps, Query.of(request.url))
      if (payload.ok) sendValue(request, reply, payload.value)
      else sendApiResponse(reply, payload.response)
    },
    '/history/summary': async (request, reply) => {
      const summary = await summaries.get(
        request.url,
        () => historySummary(deps, Query.of(request.url)),
        request.releaseSlot,
      )
      if (summary.ok) sendValue(request, reply, summary.value)
      else sendApiResponse(reply, summary.response)
    },
    '/explain': async (request, reply) => {
      const explained = await explain(deps, Query.of(request.url))
      if (explained.ok) sendValue(request, reply, explained.value)
      else sendApiResponse(reply, explained.response)
    },
    ...scheduleRoutes(deps),
    '/simulation': (request, reply) => simulations.simulate(request, reply),
    '/simulation/check': (request, reply) => simulations.check(request, reply),
    '/simulation/config': (request, reply) =>
      sendValue(request, reply, { text: deps.simulator.configText() } satisfies WireEditableConfig),
    '/simulation/schema.json': (request, reply) => sendJson(request, reply, createReadStream(configSchemaFile)),
    '/live': (request, reply) => sendLiveStream(deps, request, reply),
    '/openapi.json': (request, reply) => sendJson(request, reply, createReadStream(openApiFile)),
  }
  for (const [path, handle] of Object.entries(handlers) as [keyof typeof handlers, Handler][]) {
    const config = { handler: tocsinRoot + path, isEndless: path === '/live' }
    server.route({
      method: [...tocsinRoutes[path]],
      url: path,
      config,
      handler: async (request, reply) => {
        await handle(request, reply.header('cache-control', 'no-store').header('x-content-type-options', 'nosniff'))
        return reply
      },
    })
  }
  done()
}

async function sendHistory(
  deps: Pick<ApiDeps, 'history' | 'options' | 'parseMatcherTexts'>,
  request: FastifyRequest,
  reply: FastifyReply,
): Promise<void> {
  const { history } = deps
  if (history === undefined) {
    sendApiResponse(reply, historyIsOff)
    return
  }
  const parameters = Query.of(request.url)
  const query = await parseHistoryQuery(parameters, deps)
  if (!query.ok) {
    sendApiResponse(reply, query.response)
    return
  }
  if (parameters.last('format') === 'jsonl') {
    sendJson(request, reply, Readable.from(historyLines(history, query.value)), 'application/jsonl')
    return
  }
  const page = await historyPage(history, query.value)
  if (page.ok) sendValue(request, reply, page.value)
  else sendApiResponse(reply, page.response)
}

/** Shorter JSON is sent at once. A compressing stream takes several turns of the event loop, and holds a slot of --web.get-concurrency meanwhile. */
const minCompressedLength = 16_384

function sendValue(request: FastifyRequest, reply: FastifyReply, value: unknown): void {
  const json = `${JSON.stringify(value)}\n`
  if (json.length >= minCompressedLength) sendJson(request, reply, Readable.from([json]))
  else if (claimResponse(reply)) reply.header('content-type', 'application/json').send(Buffer.from(json))
}

/**
 * Sends JSON, compressed if the client accepts gzip. Even gzip's fastest level shrinks thousands of alerts to about a tenth of their size.
 */
function sendJson(
  request: FastifyRequest,
  reply: FastifyReply,
  json: Readable,
  contentType = 'application/json',
): void {
  if (!claimResponse(reply)) return
  reply.header('content-type', contentType).header('vary', 'accept-encoding')
  if (!acceptsGzip(request)) {
    reply.send(json)
    return
  }
  const compressed = createGzip({ level: 1 })
  json.on('error', (error) => compressed.destroy(error))
  compressed.on('close', () => json.destroy())
  reply.header('content-encoding', 'gzip').send(json.pipe(compressed))
}

function acceptsGzip({ headers }: FastifyRequest): boolean {
  return /\bgzip\b/.test(String(headers['accept-encoding'] ?? ''))
}

async function compress(json: AsyncIterable<string>): Promise<Buffer> {
  const texts: string[] = []
  for await (const text of json) texts.push(text)
  return gzipAsync(texts.join(''), { level: 1 })
}

const gzipAsync = promisify(gzip)

/** @param json compressed with gzip */
function sendCompressed(reply: FastifyReply, json: Buffer): void {
  if (!claimResponse(reply)) return
  const headers = { 'content-type': 'application/json', vary: 'accept-encoding', 'content-encoding': 'gzip' }
  reply.headers(headers).send(json)
}

function sendLiveStream(deps: ApiDeps, request: FastifyRequest, reply: FastifyReply): void {
  // The browser sends the header Last-Event-ID when it reconnects. The web page's first request has the parameter `after` instead.
  const lastEventId = request.headers['last-event-id']
  const after =
    typeof lastEventId === 'string' && lastEventId !== '' ? lastEventId : Query.of(request.url).last('after')
  const stream = deps.live.connect(after)
  if (stream === undefined) {
    const headers = { 'retry-after': '60' }
    sendApiResponse(reply, problemResponse(503, 'too many clients of the live stream', headers))
    return
  }
  if (!claimResponse(reply)) return
  reply
    .header('content-type', 'text/event-stream')
    // Without this header, nginx buffers the events.
    .header('x-accel-buffering', 'no')
    .send(stream)
}
