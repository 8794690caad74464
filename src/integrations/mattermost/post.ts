// Builds the post for one notification. Follows Alertmanager's notify/mattermost/mattermost.go.

import type { JsonValue } from '../../formats/go/json.ts'
import { markups } from '../../model/message/markup.ts'
import type { HttpRequest } from '../../platform/network/network.ts'
import type { RequestInput } from '../contract.ts'
import { postJson } from '../http/post-json.ts'
import { readWebhookUrl } from '../http/webhook-url.ts'
import { omitEmpty } from '../rendering/omit-empty.ts'
import { optionRenderer, type RenderOption } from '../rendering/option-renderer.ts'
import { payloadOf } from '../rendering/payload.ts'
import { renderWithin } from '../rendering/render-within.ts'
import { bytesInJson, codePoints } from '../rendering/truncate.ts'
import type { MattermostAttachment, MattermostConfig, MattermostPriority } from './schema.ts'

/** Mattermost's limit for the text of a post, in characters. */
const maxTextLength = 16_383

/**
 * The limit for the texts of all attachments. By default, the server refuses a request above 300,000 bytes
 * (MaximumPayloadSizeBytes).
 */
const maxAttachmentBytes = 200_000

/** The options of an attachment in which a backslash would be shown. */
const plainOptions: readonly string[] = ['title', 'fallback']

/** A request, and the name of its channel. Error messages contain this name. */
export interface MattermostPost {
  readonly request: HttpRequest
  readonly channel: string
}

export async function mattermostPost(input: RequestInput<MattermostConfig>): Promise<MattermostPost> {
  const { config } = input
  const payload = { ...payloadOf(input), markup: markups.commonMark, room: maxTextLength / 2 }
  const render = optionRenderer(input, payload)
  const url = await readWebhookUrl(input)
  const hasAttachments = config.attachments.length > 0
  const channel = render('channel', config.channel)
  const texts = {
    text: hasAttachments
      ? renderWithin(input, payload, { option: 'text', template: config.text, limit: codePoints(maxTextLength) })
      : '',
    channel,
    username: render('username', config.username),
    icon_url: render('icon_url', config.iconUrl),
    icon_emoji: render('icon_emoji', config.iconEmoji),
    type: render('type', config.type),
  }
  const sources = hasAttachments ? config.attachments : [config]
  const limit = bytesInJson(maxAttachmentBytes / sources.length)
  const renderLimited: RenderOption = (option, template) =>
    option === 'text'
      ? renderWithin(input, payload, { option, template, limit })
      : render(option, template, plainOptions.includes(option) ? { limit, markup: markups.inert } : undefined)
  const attachments = sources.map((one) => attachmentOf(one, renderLimited))
  const { props, priority } = config
  const document: JsonValue = {
    ...omitEmpty(texts),
    attachments,
    ...(props === undefined || props.card === ''
      ? {}
      : { props: omitEmpty({ card: render('props.card', props.card) }) }),
    ...(priority === undefined || priority.priority === '' ? {} : { priority: priorityOf(priority, render) }),
  }
  return { request: postJson(url, document), channel }
}

/**
 * Builds an attachment. If the entry has no `attachments`, `config` is the entry itself, which has the same keys as an
 * attachment.
 */
function attachmentOf(config: MattermostAttachment, render: RenderOption): JsonValue {
  return omitEmpty({
    fallback: render('fallback', config.fallback),
    color: render('color', config.color),
    pretext: render('pretext', config.pretext),
    text: render('text', config.text),
    author_name: render('author_name', config.authorName),
    author_link: render('author_link', config.authorLink),
    author_icon: render('author_icon', config.authorIcon),
    title: render('title', config.title),
    title_link: render('title_link', config.titleLink),
    thumb_url: render('thumb_url', config.thumbUrl),
    footer: render('footer', config.footer),
    footer_icon: render('footer_icon', config.footerIcon),
    image_url: render('image_url', config.imageUrl),
    fields: config.fields.map(({ title, value, short }) => ({
      ...omitEmpty({ title: render('fields.title', title), value: render('fields.value', value) }),
      ...(short === undefined ? {} : { short }),
    })),
  })
}

/** Returns the priority of a post, without the options that Mattermost refuses for this priority. */
function priorityOf(config: MattermostPriority, render: RenderOption): JsonValue {
  const name = render('priority.priority', config.priority).toLowerCase()
  const priority = ['urgent', 'important'].includes(name) ? name : 'standard'
  return {
    priority,
    ...(config.requestedAck && priority !== 'standard' ? { requested_ack: true } : {}),
    ...(config.persistentNotifications && priority === 'urgent' ? { persistent_notifications: true } : {}),
  }
}
