// The Rocket.Chat integration: posts a message with one attachment through the REST API. Follows Alertmanager's
// notify/rocketchat.

import { defineIntegration } from '../contract.ts'
import { postToChannel } from '../http/post-to-channel.ts'
import { inheritSecret } from '../inherit-secret.ts'
import { classifyRocketchatResponse } from './classify-response.ts'
import { rocketchatGlobals } from './globals.ts'
import { rocketchatMessage } from './message.ts'
import { rocketchatConfig } from './schema.ts'

export const rocketchat = defineIntegration({
  name: 'rocketchat',
  key: 'rocketchat_configs',
  config: rocketchatConfig,
  service: (config) => [config.apiUrl, config.tokenId, config.tokenIdFile, config.token, config.tokenFile],
  destination: (config) => [config.channel],
  globals: rocketchatGlobals,
  inherit(config, globals, report) {
    const [tokenId, tokenIdFile] = inheritSecret(
      [config.tokenId, config.tokenIdFile],
      [globals.rocketchatTokenId, globals.rocketchatTokenIdFile],
    )
    const [token, tokenFile] = inheritSecret(
      [config.token, config.tokenFile],
      [globals.rocketchatToken, globals.rocketchatTokenFile],
    )
    const inherited = {
      ...config,
      apiUrl: config.apiUrl ?? globals.rocketchatApiUrl,
      tokenId,
      tokenIdFile,
      token,
      tokenFile,
    }
    if (inherited.tokenId === undefined && inherited.tokenIdFile === '')
      report(
        'token_id',
        'this rocketchat integration has no user',
        'Add token_id here, or rocketchat_token_id to global.',
      )
    if (inherited.token === undefined && inherited.tokenFile === '')
      report('token', 'this rocketchat integration has no token', 'Add token here, or rocketchat_token to global.')
    if (inherited.apiUrl === undefined)
      report(
        'api_url',
        'this rocketchat integration has no server',
        'Add api_url here, or rocketchat_api_url to global.',
      )
    return inherited
  },
  compose: rocketchatMessage,
  send: async (attempt, { request, channel }) => {
    const handling = { name: 'rocketchat', channel, classify: classifyRocketchatResponse }
    return (await postToChannel(attempt, request, handling)).result
  },
})
