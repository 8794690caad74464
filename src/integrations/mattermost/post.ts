// Builds the post for one notification. Follows Alertmanager's notify/mattermost/mattermost.go.

import type { JsonValue } from '../../formats/go/json.ts'
import { markups } from '../../model/message/markup.ts'
import type { HttpRequest } from '../../platform/network/network.ts'
import type { RequestInput } from '../contract.ts'
import { postJson } from '../http/post-json.ts'
import { readWebhookUrl } from '../http/webhook-url.ts'
import { type FieldRenderer, fieldRenderer } from '../rendering/field-renderer.ts'
import { omitEmpty } from '../rendering/omit-empty.ts'
import type { RenderOption } from '../rendering/option-renderer.ts'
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
  const render = fieldRenderer(input, payload)
  const url = await readWebhookUrl(input)
  const hasAttachments = config.attachments.length > 0
  const channel = render.strict('channel', config.channel)
  const texts = {
    text: hasAttachments
      ? renderWithin(input, payload, { option: 'text', template: config.text, limit: codePoints(maxTextLength) })
      : '',
    channel,
    username: render.optional('username', config.username),
    icon_url: render.optional('icon_url', config.iconUrl),
    icon_emoji: render.optional('icon_emoji', config.iconEmoji),
    type: render.optional('type', config.type),
  }
  const sources = hasAttachments ? config.attachments : [config]
  const limit = bytesInJson(maxAttachmentBytes / sources.length)
  const renderText: RenderOption = (option, template) =>
    option === 'text'
      ? renderWithin(input, payload, { option, template, limit })
      : render.text(option, template, plainOptions.includes(option) ? { limit, markup: markups.inert } : undefined)
  const attachments = sources.map((one) => attachmentOf(one, { ...render, text: renderText }))
  const { props, priority } = config
  const document: JsonValue = {
    ...omitEmpty(texts),
    attachments,
    ...(props === undefined || props.card === ''
      ? {}
      : { props: omitEmpty({ card: render.text('props.card', props.card) }) }),
    ...(priority === undefined || priority.priority === '' ? {} : { priority: priorityOf(priority, render) }),
  }
  return { request: postJson(url, document), channel }
}

/**
 * Builds an attachment. If the entry has no `attachments`, `config` is the entry itself, which has the same keys as an
 * attachment.
 */
function attachmentOf(config: MattermostAttachment, render: FieldRenderer): JsonValue {
  return omitEmpty({
    fallback: render.text('fallback', config.fallback),
    color: render.optional('color', config.color),
    pretext: render.text('pretext', config.pretext),
    text: render.text('text', config.text),
    author_name: render.optional('author_name', config.authorName),
    author_link: render.optional('author_link', config.authorLink),
    author_icon: render.optional('author_icon', config.authorIcon),
    title: render.text('title', config.title),
    title_link: render.optional('title_link', config.titleLink),
    thumb_url: render.optional('thumb_url', config.thumbUrl),
    footer: render.text('footer', config.footer),
    footer_icon: render.optional('footer_icon', config.footerIcon),
    image_url: render.optional('image_url', config.imageUrl),
    fields: config.fields.map(({ title, value, short }) => ({
      ...omitEmpty({ title: render.text('fields.title', title), value: render.text('fields.value', value) }),
      ...(short === undefined ? {} : { short }),
    })),
  })
}

/** Returns the priority of a post, without the options that Mattermost refuses for this priority. */
function priorityOf(config: MattermostPriority, render: FieldRenderer): JsonValue {
  const name = render.optional('priority.priority', config.priority).toLowerCase()
  const priority = ['urgent', 'important'].includes(name) ? name : 'standard'
  return {
    priority,
    ...(config.requestedAck && priority !== 'standard' ? { requested_ack: true } : {}),
    ...(config.persistentNotifications && priority === 'urgent' ? { persistent_notifications: true } : {}),
  }
}
