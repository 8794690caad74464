// Refuses requests that the web configuration does not allow, before any other plugin handles them, and reports who
// writes.

import type { FastifyPluginCallback, FastifyReply, FastifyRequest } from 'fastify'
import fastifyPlugin from 'fastify-plugin'
import { minute } from '../../model/time/instant.ts'
import { every } from '../../platform/event-loop/clock.ts'
import { isWrite } from '../api-route.ts'
import type { Caller } from '../identity/caller.ts'
import { sendTextResponse } from '../response/send-response.ts'
import type { AccessPlugins } from '../server.ts'
import { acceptsClient } from '../web/tls.ts'
import { AccessControl, type AccessControlOptions } from './access-control.ts'
import type { AccessRequest } from './access-request.ts'
import { certificateSubject } from './certificate-subject.ts'
import { loginRoutes } from './login-routes.ts'

declare module 'fastify' {
  interface FastifyRequest {
    /** Undefined if the web configuration has no section `tocsin`, and for paths that are open to everyone. */
    caller: Caller | undefined
  }
}

/**
 * Returns the plugins that apply the web configuration. Throws an Error if the certificates for an identity provider
 * cannot be used.
 */
export function accessCheck(options: AccessControlOptions): AccessPlugins {
  const { clock, bus, externalURL, logouts, file } = options
  const accessControl = new AccessControl(options)
  const check: FastifyPluginCallback<{ readonly routePrefix: string }> = (server, { routePrefix }, done) => {
    server.decorateRequest('caller', undefined)
    server.addHook('onClose', () => accessControl[Symbol.asyncDispose]())
    server.addHook('onRequest', async (request, reply) => {
      const access = accessRequest(request, routePrefix)
      const { headers, refusal, caller } = await accessControl.check(access)
      reply.headers(headers)
      // Later hooks release what they hold when the response closes. If the client has left during the check, that has
      // already happened.
      if (request.raw.socket.destroyed) return reply.hijack()
      if (refusal !== undefined) {
        sendTextResponse(reply, refusal)
        return reply
      }
      if (request.routeOptions.config.isEndless) endWithAccess(access, caller?.session, reply)
      if (caller === undefined) return undefined
      request.caller = caller
      if (isWrite(request.method) && !request.is404) reportWrite(access, caller, reply)
      return undefined
    })
    done()
  }
  return {
    check: fastifyPlugin(check, { name: 'access-check' }),
    routes: (server, { deps }, done) => loginRoutes(server, { deps, accessControl, externalURL }, done),
    hasLogins: () => accessControl.hasLogins,
  }

  function reportWrite(
    { method, path, requirement }: AccessRequest,
    { address, identity }: Caller,
    reply: FastifyReply,
  ): void {
    const isPostOfAlerts = requirement === 'post alerts'
    reply.raw.once('close', () => {
      const status = reply.raw.headersSent ? reply.raw.statusCode : undefined
      bus.emit({ type: 'write requested', client: { address, identity }, method, path, isPostOfAlerts, status })
    })
  }

  /**
   * Ends a stream at once when its client logs out or an edit takes its access away, and within a minute when its
   * credentials expire.
   */
  function endWithAccess(access: AccessRequest, session: Caller['session'], reply: FastifyReply): void {
    async function checkAgain(): Promise<void> {
      const decision = await accessControl.check(access, { isRepeated: true }).catch(() => undefined)
      if (decision === undefined || decision.refusal !== undefined) reply.raw.destroy()
    }
    const timer = every(clock, minute, checkAgain)
    const stopWatchingFile = file.watch(checkAgain)
    const stopWatchingLogouts = session && logouts.watch(session, () => reply.raw.destroy())
    reply.raw.once('close', () => {
      timer.cancel()
      stopWatchingFile()
      stopWatchingLogouts?.()
    })
  }
}

function accessRequest(request: FastifyRequest, routePrefix: string): AccessRequest {
  const { method, headers, raw, host } = request
  const { url: route, config } = request.routeOptions
  return {
    method,
    headers,
    host,
    rawHeaders: raw.rawHeaders,
    path: request.url.split('?', 1)[0] as string,
    route: route?.startsWith(routePrefix) ? route.slice(routePrefix.length) : route,
    // It goes by the route that the router has chosen, so no other spelling of a path can change it. Without one, the
    // response is an error or a redirect.
    requirement: route === undefined ? 'read' : (config.permission ?? 'administer'),
    // A closed connection has no address.
    peer: request.ip ?? '',
    certificateSubject: () => certificateSubject(raw.socket),
    satisfiesTls: (tls) => acceptsClient(tls, raw.socket),
    signal: request.signal,
  }
}
