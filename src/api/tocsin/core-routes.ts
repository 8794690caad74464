// The routes of Tocsin's own API that belong to no feature.

import { createReadStream } from 'node:fs'
import { Readable } from 'node:stream'
import { promisify } from 'node:util'
import { gzip } from 'node:zlib'
import { packageFile } from '../../platform/package-files.ts'
import { wireIdentity } from '../access/wire-identity.ts'
import type { ApiContext } from '../api-context.ts'
import type { ApiDeps } from '../api-deps.ts'
import { invalidRequest, problem } from '../api-route.ts'
import { problemResponse } from '../response/api-response.ts'
import { SharedResponses } from '../response/shared-responses.ts'
import * as w from '../wire.ts'
import { groupsJson } from './groups.ts'
import { receiverRecords } from './integration-result.ts'
import { type OperationSection, operationOf } from './operation.ts'
import { WireOperation } from './operation-schema.ts'
import { routeTree } from './route-tree.ts'
import { WireChange, WireGroups, WireIdentity, WireReceiverRecord, WireRoutes } from './schema.ts'
import { acceptsGzip, defineRoute, type TocsinRoute } from './tocsin-route.ts'
import { WireViews } from './views-schema.ts'
import { parseWindow, windowParameters } from './window/window-request.ts'

/** `npm run generate` writes this file, so the server spends no time on it. */
const openApiFile = packageFile('docs/reference/openapi.gen.json')

/** @param sections what features add to the response of /operation */
export function coreRoutes(context: ApiContext, sections: readonly OperationSection[]): readonly TocsinRoute[] {
  const { deps } = context
  return [
    groupsRoute(context),
    defineRoute({
      method: 'GET',
      path: '/identity',
      permission: 'read',
      summary: 'Get the name and the role of the client',
      responses: { 200: { description: 'The identity', schema: WireIdentity } },
      handle: ({ caller }) => ({ json: wireIdentity(caller) }),
    }),
    defineRoute({
      method: 'GET',
      path: '/receivers',
      permission: 'read',
      summary: 'List receivers with what their integrations last did',
      responses: { 200: { description: 'The receivers', schema: w.list(WireReceiverRecord) } },
      handle: () => ({ json: receiverRecords(deps) }),
    }),
    defineRoute({
      method: 'GET',
      path: '/routes',
      permission: 'read',
      summary: 'Get the route tree and the time intervals',
      responses: { 200: { description: 'The route tree', schema: WireRoutes } },
      handle: () => ({ json: routeTree(deps) }),
    }),
    defineRoute({
      method: 'GET',
      path: '/operation',
      permission: 'read',
      summary: 'Get the state of the server itself: its configuration, its cluster and its storage',
      responses: {
        200: {
          description: 'The state',
          schema: w.extended(
            WireOperation,
            sections.map(({ fields }) => fields),
          ),
        },
      },
      handle: ({ caller }) => ({
        json: Object.assign(operationOf(deps), ...sections.map((section) => section.read(caller))),
      }),
    }),
    defineRoute({
      method: 'GET',
      path: '/views',
      permission: 'read',
      summary: 'Get the views of the Alerts page that everyone sees',
      responses: { 200: { description: 'The views', schema: WireViews } },
      handle: () => ({ json: deps.views() }),
    }),
    liveRoute(deps),
    defineRoute({
      method: 'GET',
      path: '/openapi.json',
      permission: 'read',
      summary: 'Get this document',
      responses: { 200: { description: 'The document', schema: w.object({}) } },
      handle: () => ({ stream: createReadStream(openApiFile) }),
    }),
  ]
}

function groupsRoute(context: ApiContext): TocsinRoute {
  const { deps } = context
  const shared = new SharedResponses(deps.clock)
  return defineRoute({
    method: 'GET',
    path: '/groups',
    permission: 'read',
    summary: 'Get the groups with the last result of each integration, and every alert once',
    query: { alerts: w.flag('Whether to include the alerts.'), ...windowParameters },
    responses: { 200: { description: 'The groups', schema: WireGroups }, 400: invalidRequest },
    async handle(request) {
      const { query } = request
      // Several clients may share the response to a request for a window, so none of them can abort it.
      const isShared = query.window !== undefined
      const budget = deps.scheduler.startJob(isShared ? undefined : request.isAborted)
      const window = await parseWindow(request, deps, budget)
      if (!window.ok) return window.response
      const json = () => groupsJson(context, { budget, withAlerts: query.alerts, window: window.value })
      if (!isShared || !acceptsGzip(request)) return { stream: Readable.from(json()) }
      const body = await shared.get(request.url, () => compress(json()), request.releaseSlot)
      return { status: 200, headers: { vary: 'accept-encoding', 'content-encoding': 'gzip' }, body }
    },
  })
}

async function compress(json: AsyncIterable<string>): Promise<Buffer> {
  return promisify(gzip)((await Array.fromAsync(json)).join(''), { level: 1 })
}

function liveRoute({ live }: ApiDeps): TocsinRoute {
  return defineRoute({
    method: 'GET',
    path: '/live',
    permission: 'read',
    summary: 'Receive changes as server-sent events. The data of an event `change` is a Change',
    query: { after: w.optional(w.text, 'The id of the last event that was received.') },
    responses: {
      200: { description: 'A stream that does not end', contentType: 'text/event-stream', schema: WireChange },
      503: problem('Too many clients'),
    },
    isEndless: true,
    handle({ headers, query }) {
      // The browser sends the header Last-Event-ID when it reconnects. The web page's first request has the parameter
      // `after` instead.
      const body = live.connect(String(headers['last-event-id'] ?? '') || query.after)
      if (body === undefined)
        return problemResponse(503, 'too many clients of the live stream', { 'retry-after': '60' })
      // Without the second header, nginx buffers the events.
      return { status: 200, headers: { 'content-type': 'text/event-stream', 'x-accel-buffering': 'no' }, body }
    },
  })
}
