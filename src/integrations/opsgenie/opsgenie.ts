// The Opsgenie integration: creates, updates and closes one Opsgenie alert for each group. Follows Alertmanager's
// notify/opsgenie.

import { slowAfter } from '../../model/longest-waits.ts'
import type { DeliveryProblem } from '../../model/notification.ts'
import { withDeadline } from '../../platform/event-loop/clock.ts'
import type { HttpRequest } from '../../platform/network/network.ts'
import { type Attempt, afterEarlier, defineIntegration, type SendResult } from '../contract.ts'
import { type RequestOutcome, sendOnce } from '../http/over-http.ts'
import { withTrailingSlash } from '../http/request-url.ts'
import { inheritSecret } from '../inherit-secret.ts'
import { opsgenieGlobals } from './globals.ts'
import { opsgenieRequests } from './requests.ts'
import { type OpsgenieConfig, opsgenieConfig } from './schema.ts'

/** How often an update is retried after a status such as 503. Each retry repeats the creation, which alerts no one. */
const updateRetries = 2

export const opsgenie = defineIntegration({
  name: 'opsgenie',
  key: 'opsgenie_configs',
  keepsIncidents: true,
  config: opsgenieConfig,
  service: (config) => [config.apiUrl, config.apiKey, config.apiKeyFile],
  destination: (config) => [config.responders],
  globals: opsgenieGlobals,
  baseUrlKey: 'opsgenie_api_url',
  inherit(config, globals, report) {
    const apiUrl = config.apiUrl ?? globals.opsgenieApiUrl
    const [apiKey, apiKeyFile] = inheritSecret(
      [config.apiKey, config.apiKeyFile],
      [globals.opsgenieApiKey, globals.opsgenieApiKeyFile],
    )
    if (apiUrl === undefined)
      report('api_url', 'this opsgenie integration has no url', 'Add api_url here, or opsgenie_api_url to global.')
    if (apiKey === undefined && apiKeyFile === '')
      report('api_key', 'this opsgenie integration has no key', 'Add api_key here, or opsgenie_api_key to global.')
    return { ...config, apiUrl: apiUrl && withTrailingSlash(apiUrl), apiKey, apiKeyFile }
  },
  compose: opsgenieRequests,
  send,
})

const handling = { name: 'opsgenie' }

/** An update that hangs must not make the notification look late. */
function update(attempt: Attempt<OpsgenieConfig>, request: HttpRequest): Promise<RequestOutcome> {
  return withDeadline(attempt.clock, slowAfter, 'the update has got no response', (signal) =>
    sendOnce({ ...attempt, signal: AbortSignal.any([attempt.signal, signal]) }, request, handling),
  )
}

/**
 * The first request alerts someone, and the others only update its texts. If these fail, the notification still counts
 * as sent. Otherwise, it would reach the fallback, and its alert would never be closed.
 */
async function send(attempt: Attempt<OpsgenieConfig>, requests: readonly HttpRequest[]): Promise<SendResult> {
  const problems: DeliveryProblem[] = []
  for (const [index, request] of requests.entries()) {
    const { result, response } = await (index === 0 ? sendOnce(attempt, request, handling) : update(attempt, request))
    if (result.sent) problems.push(...(result.problems ?? []))
    else if (index === 0) return result
    else if (result.retry && response && (attempt.delivery.failures ?? 0) < updateRetries)
      return afterEarlier({ sent: true }, result)
    else {
      problems.push({
        reason: result.reason,
        error: `the alert was sent, but update_alerts has failed: ${result.error}`,
      })
      break
    }
  }
  return { sent: true, ...(problems.length > 0 && { problems }) }
}
