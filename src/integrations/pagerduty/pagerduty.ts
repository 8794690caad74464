// The PagerDuty integration: sends one event for each notification, to Events API v2 or v1. Follows Alertmanager's
// notify/pagerduty.

import { parseResponseObject } from '../../platform/network/http-client/response-object.ts'
import type { HttpResponse } from '../../platform/network/network.ts'
import { defineIntegration, type SendResult } from '../contract.ts'
import { classifyByStatus } from '../http/classify-response.ts'
import { overHttp } from '../http/over-http.ts'
import { pagerdutyRequest, usesV1 } from './event.ts'
import { pagerdutyGlobals } from './globals.ts'
import { type PagerdutyConfig, pagerdutyConfig } from './schema.ts'

export const pagerduty = defineIntegration({
  name: 'pagerduty',
  key: 'pagerduty_configs',
  config: pagerdutyConfig,
  globals: pagerdutyGlobals,
  inherit(config, globals, report) {
    const url = config.url ?? globals.pagerdutyUrl
    if (url === undefined)
      report('url', 'this pagerduty integration has no url', 'Add url here, or pagerduty_url to global.')
    return { ...config, url }
  },
  ...overHttp({ name: 'pagerduty', request: pagerdutyRequest, classify: classify }),
})

const classifyV1 = classifyByStatus({ retryStatuses: [403], detail: errorDetail })
const classifyV2 = classifyByStatus({ detail: errorDetail })

/**
 * Classifies a response. When PagerDuty receives too many events, Events API v1 responds with status 403, and v2 with
 * 429.
 */
function classify(response: HttpResponse, config: PagerdutyConfig): SendResult {
  return usesV1(config) ? classifyV1(response) : classifyV2(response)
}

/** Returns PagerDuty's explanation of an error. Only a response with status 400 contains an explanation. */
function errorDetail({ status, body }: HttpResponse): string {
  const explained = status === 400 ? parseResponseObject(body) : undefined
  if (explained === undefined) return ''
  const { message, errors } = explained
  const all = Array.isArray(errors) ? errors.filter((each) => typeof each === 'string') : []
  return `${typeof message === 'string' ? message : ''}: ${all.join(',')}`
}
