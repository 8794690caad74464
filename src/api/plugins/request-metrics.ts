// Records the metrics of finished requests.

import type { FastifyPluginCallback } from 'fastify'
import fastifyPlugin from 'fastify-plugin'
import type { HttpObserver } from '../http-metrics.ts'

declare module 'fastify' {
  interface FastifyContextConfig {
    /** The label `handler` of the request metrics. Routes without it are not measured. */
    readonly handler?: string
    /** Whether the metrics exclude the size of responses. Alertmanager excludes it for /api/v2. */
    readonly omitsSize?: boolean
  }
}

const plugin: FastifyPluginCallback<{ readonly observer: HttpObserver }> = (server, { observer }, done) => {
  server.addHook('onResponse', (request, reply, next) => {
    const { handler, omitsSize } = request.routeOptions.config
    if (handler !== undefined) {
      observer.observeRequest({
        handler,
        method: request.method,
        code: reply.statusCode,
        duration: reply.elapsedTime,
        ...(omitsSize ? {} : { responseBytes: Number(reply.getHeader('content-length') ?? 0) }),
      })
    }
    next()
  })
  done()
}

export const requestMetrics = fastifyPlugin(plugin, { name: 'request-metrics' })
