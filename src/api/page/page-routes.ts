// The web page at `/`, and its files.

import type { FastifyPluginCallback, FastifyReply, FastifyRequest } from 'fastify'
import { claimResponse } from '../response/send-response.ts'
import type { FileResponse, PageFiles } from './page-files.ts'

const readable = { config: { permission: 'read' } } as const

/** A fastify plugin, registered below the route prefix. */
export const pageRoutes: FastifyPluginCallback<{ readonly page: PageFiles }> = (server, { page }, done) => {
  server.get('/', { prefixTrailingSlash: 'slash', config: { handler: '/', permission: 'read' } }, (_request, reply) =>
    sendFile(reply, page.index()),
  )
  for (const icon of ['/favicon.svg', '/favicon.ico']) {
    server.get(icon, readable, (request, reply) => answerFile(icon, request, reply))
  }
  server.get<{ Params: { '*': string } }>('/assets/*', readable, (request, reply) =>
    answerFile(`/assets/${request.params['*']}`, request, reply),
  )
  done()

  async function answerFile(path: string, request: FastifyRequest, reply: FastifyReply): Promise<FastifyReply> {
    const file = await page.file(path, request.headers['accept-encoding'])
    if (file === undefined) reply.callNotFound()
    else sendFile(reply, file)
    return reply
  }
}

function sendFile(reply: FastifyReply, { headers, body }: FileResponse): FastifyReply {
  if (claimResponse(reply)) reply.headers(headers).send(body)
  return reply
}
