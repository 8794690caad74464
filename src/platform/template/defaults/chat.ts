// The default templates of the chat integrations.

import {
  acknowledgedBy,
  acknowledgeLines,
  alias,
  call,
  commonAnnotations,
  define,
  defineText,
  denseSections,
  escalated,
  markdownSections,
  spacedSections,
  withAcknowledgeLink,
} from './definition.ts'

const color =
  '{{ if eq .ReadableMood "warning" }}warning{{ else if eq .ReadableMood "info" }}#1a5fb4' +
  '{{ else if eq .Status "firing" }}danger{{ else }}good{{ end }}'

const markdownHeading = withAcknowledgeLink('[Acknowledge]({{ . }})\n') + acknowledgedBy('\n', '\n')

/** For the services whose default message has no title. */
const heading = escalated('ESCALATED ', '\n') + acknowledgeLines

/** What a phone shows. A URL would only take the room of the title there. */
function fallback(chat: string): string {
  const link = `{{ if not .IsReadable }} | ${call(`${chat}.default.titlelink`)}{{ end }}`
  return define(`${chat}.default.fallback`, call(`${chat}.default.title`) + link)
}

const slack = [
  alias('slack.default.title', '__subject'),
  alias('slack.default.username', '__alertmanager'),
  fallback('slack'),
  define('slack.default.callbackid', ''),
  define('slack.default.pretext', ''),
  alias('slack.default.titlelink', '__alertmanagerURL'),
  define('slack.default.iconemoji', ''),
  define('slack.default.iconurl', ''),
  defineText('slack.default.text', 'text', withAcknowledgeLink('<{{ . }}|Acknowledge>') + acknowledgedBy('\n', '')),
  define('slack.default.footer', ''),
  define('slack.default.color', color),
]

const mattermost = [
  define('mattermost.default.color', color),
  alias('mattermost.default.username', '__alertmanager'),
  alias('mattermost.default.title', '__subject'),
  alias('mattermost.default.titlelink', '__alertmanagerURL'),
  fallback('mattermost'),
  defineText('mattermost.default.text', 'text', markdownHeading + markdownSections()),
]

const rocketchat = [
  alias('rocketchat.default.title', '__subject'),
  alias('rocketchat.default.alias', '__alertmanager'),
  alias('rocketchat.default.titlelink', '__alertmanagerURL'),
  define('rocketchat.default.emoji', ''),
  define('rocketchat.default.iconurl', ''),
  defineText('rocketchat.default.text', 'text', markdownHeading),
]

const wechat = [
  defineText(
    'wechat.default.message',
    'message',
    `${acknowledgeLines}${call('__subject')}\n${commonAnnotations}${denseSections()}\nAlertmanagerUrl:\n${call('__alertmanagerURL')}`,
  ),
  define('wechat.default.to_user', ''),
  define('wechat.default.to_party', ''),
  define('wechat.default.to_tag', ''),
  define('wechat.default.agent_id', ''),
]

const others = [
  defineText('telegram.default.message', 'message', `${heading}\n${spacedSections()}`),
  define('discord.default.content', ''),
  alias('discord.default.title', '__subject'),
  defineText('discord.default.message', 'text', `${markdownHeading}\n${spacedSections()}`),
  defineText('webex.default.message', 'message', `${heading}${commonAnnotations}${spacedSections()}`),
  alias('msteams.default.summary', '__subject'),
  alias('msteams.default.title', '__subject'),
  defineText('msteams.default.text', 'text', markdownHeading + markdownSections()),
  alias('msteamsv2.default.title', '__subject'),
  defineText('msteamsv2.default.text', 'text', markdownHeading + markdownSections()),
]

export const chatTemplates: string = [...slack, ...mattermost, ...rocketchat, ...wechat, ...others].join('')
