// The WeChat Work (WeCom) integration: sends a message from an application. It needs an access token, which it caches.
// Follows Alertmanager's notify/wechat.

import type { JsonValue } from '../../formats/go/json.ts'
import { hour, type Instant } from '../../model/time/instant.ts'
import { defineIntegration, type Send } from '../contract.ts'
import { sendOnce } from '../http/over-http.ts'
import { type Deferred, deferError, unwrapDeferred } from '../rendering/deferred.ts'
import { classifyMessageResponse, classifyTokenResponse, saysTokenRefused, tokenIn } from './classify-response.ts'
import { inheritWechat, wechatGlobals } from './globals.ts'
import { messageRequest, tokenRequest, wechatMessage } from './requests.ts'
import { type WechatConfig, wechatConfig } from './schema.ts'

/** How long an access token is cached. WeChat may refuse a token even before this time has passed. */
const tokenLifetime = 2 * hour

export const wechat = defineIntegration({
  name: 'wechat',
  key: 'wechat_configs',
  config: wechatConfig,
  service: (config) => [config.apiUrl, config.corpId, config.apiSecret, config.apiSecretFile],
  destination: (config) => [config.agentId, config.toUser, config.toParty, config.toTag],
  globals: wechatGlobals,
  baseUrlKey: 'wechat_api_url',
  inherit: inheritWechat,
  compose: (input) => deferError(() => wechatMessage(input)),
  createSend: createWechatSend,
})

export function createWechatSend(): Send<WechatConfig, Deferred<JsonValue>> {
  let cached: { readonly token: string; readonly since: Instant } | undefined
  return async (attempt, message) => {
    const now = attempt.clock.now()
    if (cached === undefined || now - cached.since > tokenLifetime) {
      const { result, response } = await sendOnce(attempt, await tokenRequest(attempt), {
        name: 'wechat',
        classify: classifyTokenResponse,
      })
      const token = response && tokenIn(response)
      if (!result.sent || token === undefined) return result
      cached = { token, since: now }
    }
    const { token } = cached
    const { result, response } = await sendOnce(
      attempt,
      messageRequest(attempt.config, unwrapDeferred(message), token),
      {
        name: 'wechat',
        classify: classifyMessageResponse,
      },
    )
    // A concurrent attempt may already have cached a new token, which must stay.
    if (response && saysTokenRefused(response) && cached?.token === token) cached = undefined
    return result
  }
}
