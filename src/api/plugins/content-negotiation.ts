// Checks the headers Content-Type and Accept like go-openapi's runtime. Requests and responses must be JSON.

import type { IncomingMessage } from 'node:http'
import type { Http2ServerRequest } from 'node:http2'
import type { FastifyPluginCallback, FastifyRequest } from 'fastify'
import fastifyPlugin from 'fastify-plugin'
import { type ApiResponse, problemResponse } from '../response/api-response.ts'
import { sendApiResponse } from '../response/send-response.ts'

const plugin: FastifyPluginCallback = (server, _options, done) => {
  server.addHook('onRequest', (request, reply, next) => {
    const refusal = refuseMediaTypes(request)
    if (refusal === undefined) next()
    else sendApiResponse(reply, refusal)
  })
  done()
}

export const contentNegotiation = fastifyPlugin(plugin, { name: 'content-negotiation' })

function refuseMediaTypes({ headers, raw }: FastifyRequest): ApiResponse | undefined {
  // As in go-openapi, the Accept header of a request with a body is not checked.
  if (hasBody(raw)) return refuseContentType(headers['content-type'])
  if (acceptsJson(headers.accept)) return undefined
  return problemResponse(406, 'unsupported media type requested, only [application/json] are available')
}

function hasBody(request: IncomingMessage | Http2ServerRequest): boolean {
  const { headers } = request
  if (headers['transfer-encoding'] !== undefined || Number(headers['content-length'] ?? 0) > 0) return true
  // An HTTP/2 request may have a body without the headers Transfer-Encoding and Content-Length.
  return headers['content-length'] === undefined && 'stream' in request && !request.stream.endAfterHeaders
}

function refuseContentType(header: string | undefined): ApiResponse | undefined {
  if (header === 'application/json') return undefined
  const given = header === undefined || header === '' ? 'application/octet-stream' : header
  const type = (given.split(';', 1)[0] as string).trim().toLowerCase()
  const error = mediaTypeError(given, type)
  if (error !== undefined)
    return problemResponse(400, `parsing Content-Type header from ${JSON.stringify(given)} failed, because ${error}`)
  if (type === 'application/json') return undefined
  return problemResponse(415, `unsupported media type ${JSON.stringify(type)}, only [application/json] are allowed`)
}

/** Returns the error message of Go's mime.ParseMediaType; undefined when the header is valid. */
function mediaTypeError(header: string, type: string): string | undefined {
  if (type === '' || type.startsWith('/')) return 'mime: no media type'
  if (type.endsWith('/')) return 'mime: expected token after slash'
  if (/[\s,]/.test(type)) return 'mime: unexpected content after media subtype'
  if (!/^[^/]+\/[^/]+$/.test(type)) return `mediatype: malformed: ${JSON.stringify(type)} has no subtype`
  const end = header.indexOf(';')
  return end < 0 ? undefined : parametersError(header.slice(end))
}

/** One parameter with the semicolon before it, such as `; charset=utf-8`. */
const mediaTypeParameter = /^\s*;\s*([\w!#$%&'*+.^`|~-]+)\s*=\s*("(?:[^"\\]|\\.)*"|[\w!#$%&'*+.^`|~-]+)/

function parametersError(parameters: string): string | undefined {
  const values = new Map<string, string>()
  let rest = parameters
  for (;;) {
    const [parameter, name = '', value = ''] = mediaTypeParameter.exec(rest) ?? []
    // Go accepts one semicolon at the end.
    if (parameter === undefined) return /^;?$/.test(rest.trim()) ? undefined : 'mime: invalid media parameter'
    if ((values.get(name.toLowerCase()) ?? value) !== value) return 'mime: duplicate parameter name'
    values.set(name.toLowerCase(), value)
    rest = rest.slice(parameter.length)
  }
}

function acceptsJson(header: string | undefined): boolean {
  if (header === undefined) return true
  for (const range of header.split(',')) {
    const [type, ...parameters] = range.split(';').map((part) => part.trim().toLowerCase())
    if (type !== '*/*' && type !== 'application/*' && type !== 'application/json') continue
    const weight = parameters.find((parameter) => parameter.startsWith('q='))
    if (weight === undefined || Number(weight.slice(2)) > 0) return true
  }
  return false
}
