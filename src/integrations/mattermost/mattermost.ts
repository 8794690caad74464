// The Mattermost integration: sends a post to an incoming webhook. Follows Alertmanager's notify/mattermost.

import { member } from '../../platform/schema/field.ts'
import { workingDirectoryPath } from '../../platform/schema/fields/text-fields.ts'
import { secretHttpUrl } from '../../platform/schema/fields/url-fields.ts'
import { defineIntegration } from '../contract.ts'
import { postToChannel } from '../http/post-to-channel.ts'
import { inheritSecret } from '../inherit-secret.ts'
import { mattermostPost } from './post.ts'
import { mattermostConfig } from './schema.ts'

const globals = {
  mattermost_webhook_url: member(secretHttpUrl, 'The URL of an incoming webhook in Mattermost.'),
  mattermost_webhook_url_file: member(
    workingDirectoryPath,
    'A file that contains the URL, read for each notification.',
  ),
} as const

export const mattermost = defineIntegration({
  name: 'mattermost',
  key: 'mattermost_configs',
  config: mattermostConfig,
  service: (config) => [config.webhookUrl, config.webhookUrlFile],
  destination: (config) => [config.channel],
  globals,
  inherit(config, { mattermostWebhookUrl, mattermostWebhookUrlFile }, report) {
    const [webhookUrl, webhookUrlFile] = inheritSecret(
      [config.webhookUrl, config.webhookUrlFile],
      [mattermostWebhookUrl, mattermostWebhookUrlFile],
    )
    if (webhookUrl === undefined && webhookUrlFile === '') {
      report(
        'webhook_url',
        'this mattermost integration has no URL',
        'Add webhook_url here, or mattermost_webhook_url to global.',
      )
    }
    return { ...config, webhookUrl, webhookUrlFile }
  },
  compose: mattermostPost,
  send: async (attempt, { request, channel }) =>
    (await postToChannel(attempt, request, { name: 'mattermost', channel })).result,
})
