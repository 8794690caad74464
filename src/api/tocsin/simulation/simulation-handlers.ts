// POST /api/tocsin/v1/simulation and /simulation/check. The body of both is a configuration, which the server passes on without parsing it.

import { PassThrough } from 'node:stream'
import type { FastifyReply, FastifyRequest } from 'fastify'
import { WorkerBusyError, WorkerEndedError } from '../../../event-loop/workers/worker-pool.ts'
import { day } from '../../../model/time/instant.ts'
import { parseTimestamp } from '../../../model/time/timestamp.ts'
import type { ApiDeps } from '../../api-deps.ts'
import { Query } from '../../query.ts'
import {
  emptyResponse,
  errorResponse,
  jsonResponse,
  type Parsed,
  problemResponse,
} from '../../response/api-response.ts'
import { claimResponse, isAborted, sendApiResponse } from '../../response/send-response.ts'
import { BodyReader } from '../../v2/body-reader.ts'
import { historyIsOff } from '../history.ts'
import type { WireSimulationMessage } from './schema.ts'

/** In bytes. */
const maxConfigSize = 2 * 1024 * 1024

type SimulationDeps = Pick<ApiDeps, 'clock' | 'options' | 'history' | 'simulator'>

export class SimulationHandlers {
  readonly #deps: SimulationDeps
  readonly #bodies: BodyReader

  constructor(deps: SimulationDeps) {
    this.#deps = deps
    this.#bodies = new BodyReader(deps)
  }

  /** Responds with the problems and the routes of a configuration. */
  async check(request: FastifyRequest, reply: FastifyReply): Promise<void> {
    const text = await this.#readConfig(request)
    if (!text.ok) return sendApiResponse(reply, text.response)
    const response = await this.#deps.simulator
      .check(text.value, untilClosed(reply))
      .then(jsonResponse, (error: Error) =>
        problemResponse(error instanceof WorkerBusyError ? 503 : 422, describe(error)),
      )
    sendApiResponse(reply, response)
  }

  /** Responds with lines of JSON: the progress, and then the result. The client cancels the simulation by closing the connection. */
  async simulate(request: FastifyRequest, reply: FastifyReply): Promise<void> {
    const { clock, history, simulator } = this.#deps
    const text = await this.#readConfig(request)
    if (!text.ok) return sendApiResponse(reply, text.response)
    if (history === undefined) return sendApiResponse(reply, historyIsOff)
    const query = Query.of(request.url)
    const time = (written: string | undefined, initial: number): number =>
      written === undefined ? initial : (parseTimestamp(written)?.at ?? Number.NaN)
    const to = Math.min(time(query.last('to'), clock.now()), clock.now())
    const from = time(query.last('from'), to - day)
    if (!(from < to))
      return sendApiResponse(
        reply,
        errorResponse(400, '`from` and `to` must be past times such as 2026-01-31T12:00:00Z, in this order'),
      )
    if (!claimResponse(reply)) return
    const lines = new PassThrough()
    const send = (message: WireSimulationMessage): void => void lines.write(`${JSON.stringify(message)}\n`)
    // Without the second header, nginx buffers the progress.
    reply.header('content-type', 'application/jsonl').header('x-accel-buffering', 'no').send(lines)
    try {
      send({
        result: await simulator.simulate({ text: text.value, from, to }, untilClosed(reply), (progress) =>
          send({ progress }),
        ),
      })
    } catch (error) {
      send({ error: describe(error as Error) })
    }
    lines.end()
  }

  async #readConfig(request: FastifyRequest): Promise<Parsed<string>> {
    // Pages of other origins cannot send this type, so they cannot make a browser start simulations.
    if (!/^application\/yaml(?:;|$)/.test(request.headers['content-type'] ?? ''))
      return { ok: false, response: problemResponse(415, 'send the configuration with Content-Type: application/yaml') }
    let text: string | undefined
    const response = await this.#bodies.withBody(request, (body) => {
      if (body.length > maxConfigSize)
        return problemResponse(413, 'the configuration is larger than 2 MiB: use tocsin simulate')
      text = body.toString()
      return emptyResponse
    })
    return text === undefined ? { ok: false, response } : { ok: true, value: text }
  }
}

function untilClosed(reply: FastifyReply): AbortSignal {
  const closed = new AbortController()
  if (isAborted(reply)) closed.abort()
  reply.raw.once('close', () => closed.abort())
  return closed.signal
}

function describe(error: Error): string {
  if (error instanceof WorkerBusyError) return 'the server is busy with another configuration: try again later'
  if (error instanceof WorkerEndedError)
    return 'this needs more time or memory than the server allows: use tocsin simulate'
  return error.message
}
