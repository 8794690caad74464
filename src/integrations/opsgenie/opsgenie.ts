// The Opsgenie integration: creates, updates and closes one Opsgenie alert for each group. Follows Alertmanager's
// notify/opsgenie.

import { slowAfter } from '../../model/longest-waits.ts'
import type { DeliveryProblem } from '../../model/notification.ts'
import { second } from '../../model/time/instant.ts'
import { pause, withDeadline } from '../../platform/event-loop/clock.ts'
import type { HttpRequest } from '../../platform/network/network.ts'
import { type Attempt, defineIntegration, type SendResult } from '../contract.ts'
import { sendOnce } from '../http/over-http.ts'
import { withTrailingSlash } from '../http/request-url.ts'
import { inheritSecret } from '../inherit-secret.ts'
import { opsgenieGlobals } from './globals.ts'
import { opsgenieRequests } from './requests.ts'
import { type OpsgenieConfig, opsgenieConfig } from './schema.ts'

const handling = { name: 'opsgenie' }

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

/**
 * The first request alerts someone, and the others only update its texts. If these fail, the notification still counts
 * as sent. Otherwise, it would reach the fallback, and its alert would never be closed.
 */
async function send(
  attempt: Attempt<OpsgenieConfig>,
  [first, ...updates]: readonly HttpRequest[],
): Promise<SendResult> {
  const { result } = await sendOnce(attempt, first as HttpRequest, handling) // There always is one.
  if (!result.sent || updates.length === 0) return result
  const problems = await withDeadline(attempt.clock, slowAfter, 'no response', (signal) =>
    update({ ...attempt, signal: AbortSignal.any([attempt.signal, signal]) }, updates),
  )
  return problems.length === 0 ? result : { ...result, problems: [...(result.problems ?? []), ...problems] }
}

/** A temporary failure gets one quick retry. Until then, the delivery does not know that the alert is open. */
async function update(
  attempt: Attempt<OpsgenieConfig>,
  requests: readonly HttpRequest[],
): Promise<readonly DeliveryProblem[]> {
  const problems: DeliveryProblem[] = []
  for (const request of requests) {
    let { result } = await sendOnce(attempt, request, handling)
    if (!result.sent && result.retry && (result.after ?? 0) <= second && !attempt.signal.aborted) {
      await pause(attempt.clock, result.after || second / 2)
      result = (await sendOnce(attempt, request, handling)).result
    }
    if (!result.sent)
      return [
        ...problems,
        { reason: result.reason, error: `the alert was sent, but update_alerts has failed: ${result.error}` },
      ]
    problems.push(...(result.problems ?? []))
  }
  return problems
}
