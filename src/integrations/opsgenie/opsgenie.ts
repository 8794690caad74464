// The Opsgenie integration: creates, updates and closes one Opsgenie alert for each group. Follows Alertmanager's
// notify/opsgenie.

import { afterEarlier, defineIntegration, type SendResult } from '../contract.ts'
import { sendOnce } from '../http/over-http.ts'
import { withTrailingSlash } from '../http/request-url.ts'
import { inheritSecret } from '../inherit-secret.ts'
import { opsgenieGlobals } from './globals.ts'
import { opsgenieRequests } from './requests.ts'
import { opsgenieConfig } from './schema.ts'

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
  async send(attempt, requests) {
    let outcome: SendResult | undefined
    for (const request of requests) {
      const { result } = await sendOnce(attempt, request, { name: 'opsgenie' })
      if (!result.sent) return afterEarlier(outcome, result)
      if (outcome === undefined || result.problems !== undefined) outcome = result
    }
    return outcome ?? { sent: true }
  },
})
