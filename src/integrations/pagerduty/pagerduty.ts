// The PagerDuty integration: sends one event for each notification, to Events API v2 or v1. Follows Alertmanager's
// notify/pagerduty.

import type { FailureReason } from '../../model/notification.ts'
import { parseResponseObject } from '../../platform/network/http-client/response-object.ts'
import type { HttpRequest, HttpResponse } from '../../platform/network/network.ts'
import { type Attempt, defineIntegration, IntegrationError, type RequestInput, type SendResult } from '../contract.ts'
import { classifyByStatus } from '../http/classify-response.ts'
import { sendOnce } from '../http/over-http.ts'
import { pagerdutyRequest, usesV1 } from './event.ts'
import { pagerdutyGlobals } from './globals.ts'
import { type PagerdutyConfig, pagerdutyConfig } from './schema.ts'

export const pagerduty = defineIntegration({
  name: 'pagerduty',
  key: 'pagerduty_configs',
  keepsIncidents: true,
  config: pagerdutyConfig,
  service: (config) => [config.url, config.routingKey, config.routingKeyFile, config.serviceKey, config.serviceKeyFile],
  globals: pagerdutyGlobals,
  inherit(config, globals, report) {
    const url = config.url ?? globals.pagerdutyUrl
    if (url === undefined)
      report('url', 'this pagerduty integration has no url', 'Add url here, or pagerduty_url to global.')
    return { ...config, url }
  },
  compose,
  send,
})

/**
 * Builds the request. Since 0.35, Alertmanager has failure reasons for these steps; for other integrations, it counts
 * them as `other`.
 */
async function compose(input: RequestInput<PagerdutyConfig>): Promise<HttpRequest> {
  const readFile: typeof input.readFile = (...file) => withReason('fileReadError', input.readFile(...file))
  return withReason('templateError', pagerdutyRequest({ ...input, readFile }))
}

/** If `step` rejects with an IntegrationError that has no reason of its own, gives it this one. */
async function withReason<T>(reason: FailureReason, step: Promise<T>): Promise<T> {
  try {
    return await step
  } catch (error) {
    if (!(error instanceof IntegrationError) || error.reason !== 'other') throw error
    throw new IntegrationError(error.message, { retry: error.retry, reason })
  }
}

async function send(attempt: Attempt<PagerdutyConfig>, request: HttpRequest): Promise<SendResult> {
  const reasons = { network: 'requestError', timeout: 'contextDeadlineExceeded' } as const
  return (await sendOnce(attempt, request, { name: 'pagerduty', classify, reasons })).result
}

const byStatus = classifyByStatus({ detail: errorDetail })

/**
 * Classifies a response. When PagerDuty receives too many events, Events API v1 responds with status 403, and v2 with
 * 429.
 */
function classify(response: HttpResponse, config: PagerdutyConfig): SendResult {
  const result = byStatus(response)
  return !result.sent && response.status === 403 && usesV1(config)
    ? { ...result, retry: true, reason: 'rateLimited' }
    : result
}

/** Returns PagerDuty's explanation of an error, or '' if the body has another format. */
function errorDetail({ body }: HttpResponse): string {
  const { message, errors } = parseResponseObject(body) ?? {}
  const isKnown =
    typeof message === 'string' && Array.isArray(errors) && errors.every((each) => typeof each === 'string')
  return isKnown ? `${message}: ${errors.join(',')}` : ''
}
