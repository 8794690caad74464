// POST /api/tocsin/v1/receivers/test. Only receivers of the configuration can be tested: a client cannot post one.

import { isJsonObject } from '../../../go/json-object.ts'
import { errorResponse, jsonResponse, problemResponse } from '../../response/api-response.ts'
import type { Action } from './action-request.ts'

/** Returns a handler that runs one test of each receiver at a time. */
export function receiverTestHandler(): Action {
  const running = new Set<string>()
  return async (deps, { body, caller }) => {
    const { receiver, integration = '', labels = {}, annotations = {} } = body
    if (typeof receiver !== 'string') return errorResponse(400, 'receiver must be the name of a receiver')
    if (typeof integration !== 'string') return errorResponse(400, 'integration must be a text such as slack[0]')
    if (!isTextMap(labels) || !isTextMap(annotations))
      return errorResponse(400, 'labels and annotations must be objects such as {"severity":"critical"}')
    const integrations = deps.config().receivers.find(({ name }) => name === receiver)?.integrations
    if (integrations === undefined)
      return errorResponse(400, `the configuration has no receiver ${JSON.stringify(receiver)}`)
    if (integrations.length === 0)
      return errorResponse(400, `${receiver} has no integrations, so there is nothing to test`)
    if (running.has(receiver)) return problemResponse(409, `${receiver} is being tested: try again in a moment`)
    running.add(receiver)
    const attempts = await deps
      .testReceiver({ receiver, integration, labels, annotations })
      .finally(() => running.delete(receiver))
    const names = integrations.map(nameOf).join(', ')
    if (attempts.length === 0) return errorResponse(400, `${receiver} has no integration ${integration}, only ${names}`)
    const lastAttempts = new Map(attempts.map((attempt) => [nameOf(attempt), attempt]))
    for (const { name, index, error } of lastAttempts.values()) {
      deps.bus.emit({
        type: 'receiver tested',
        integration: { receiver, name, index },
        error,
        author: caller?.identity?.name,
      })
    }
    return jsonResponse(attempts)
  }
}

function isTextMap(value: unknown): value is Record<string, string> {
  return isJsonObject(value) && Object.entries(value).every(([name, text]) => name !== '' && typeof text === 'string')
}

function nameOf({ name, index }: { readonly name: string; readonly index: number }): string {
  return `${name}[${index}]`
}
