// Builds the message for one notification. Follows Alertmanager's notify/slack/slack.go.

import { hash } from 'node:crypto'
import type { JsonValue } from '../../formats/go/json.ts'
import { markups } from '../../model/message/markup.ts'
import type { DeliveryData } from '../../model/notification.ts'
import { reportIfBug } from '../../platform/bug-reports.ts'
import type { HttpRequest } from '../../platform/network/network.ts'
import type { RequestInput } from '../contract.ts'
import { postJson } from '../http/post-json.ts'
import { type FieldRenderer, fieldRenderer } from '../rendering/field-renderer.ts'
import { omitEmpty } from '../rendering/omit-empty.ts'
import { type RenderOption, renderRunes } from '../rendering/option-renderer.ts'
import { type Payload, payloadOf } from '../rendering/payload.ts'
import { type ListField, renderWithin } from '../rendering/render-within.ts'
import { codePoints, type Limit, truncateRunes, utf8Bytes } from '../rendering/truncate.ts'
import { postMethod } from './globals.ts'
import type { SlackConfig } from './schema.ts'

/** Slack's limit for the title, in characters. */
const maxTitleLength = 1024

/** Slack's limit for every text of a message, in characters. */
const maxTextLength = 40_000

/** Slack accepts a longer text in an attachment, but users report that it shows only about this many bytes. */
const visibleBytes = 8000

/** The readable text stays well below `visibleBytes`, because its links are at its end. */
const attachmentTextLimit = utf8Bytes(7000)

/** chat.update refuses a longer `text` with `msg_too_long`. It counts bytes, after it has escaped `&`, `<` and `>`. */
const updateTextLimit: Limit = {
  max: 4000,
  sizeOf: (text) => Buffer.byteLength(text.replaceAll('&', '&amp;').replaceAll(/[<>]/g, '&lt;')),
}

/** A message, which can be posted, or can replace or answer a posted one. */
export interface SlackMessage {
  /** The URL for posting. */
  readonly url: string
  readonly channel: string
  readonly text: string
  /** `text` within the lower limit of an update. */
  readonly updateText: string
  readonly sender: Readonly<Record<string, JsonValue | undefined>>
  readonly attachment: JsonValue
}

type SlackRenderer = Pick<FieldRenderer, 'text' | 'optional'>

/** Identifies a posted message. `channel` is an ID. */
export interface PostedMessage {
  readonly ts: string
  readonly channel: string
}

/** A request, and the name of its channel. Error messages contain this name. */
export interface SlackRequest {
  readonly request: HttpRequest
  readonly channel: string
}

/**
 * Renders the message. As in Alertmanager, it is sent whichever template fails. So a channel becomes empty, and so does
 * any field of a message that must not be repaired.
 */
export async function slackMessage(input: RequestInput<SlackConfig>): Promise<SlackMessage> {
  const { config, delivery } = input
  const payload = payloadOf(input)
  const formatted = ['message_text', ...markupIn(config).filter((name) => name !== 'fallback')]
  const orEmpty = (option: string, renderWith: (data: Payload) => string): string => {
    const isFormatted = formatted.includes(option === 'fields.value' ? 'fields' : option)
    try {
      return renderWith({ ...payload, markup: isFormatted ? markups.slack : markups.slackField })
    } catch (error) {
      input.reportMistake?.(reportIfBug(error, 'delivery'))
      return ''
    }
  }
  const renderAs =
    (kind: keyof SlackRenderer): RenderOption =>
    (option, template, medium) =>
      template &&
      orEmpty(option, (data) =>
        truncateRunes(fieldRenderer(input, data)[kind](option, template, medium), maxTextLength),
      )
  const render = { text: renderAs('text'), optional: renderAs('optional') }
  const renderList = (field: ListField, isReported = true): string =>
    orEmpty(field.option, (data) =>
      renderWithin(input, isReported ? data : { ...data, reportFitting: undefined }, field),
    )
  const limit = codePoints(maxTextLength)
  const attachment = attachmentOf(config, render, () =>
    renderList({ option: 'text', template: config.text, limit, outlineLimit: attachmentTextLimit, visibleBytes }),
  )
  const channel = render.optional('channel', config.channel)
  const sender = {
    username: render.optional('username', config.username),
    icon_emoji: render.optional('icon_emoji', config.iconEmoji),
    icon_url: render.optional('icon_url', config.iconUrl),
    link_names: config.linkNames || undefined,
  }
  const field = { option: 'message_text', template: config.messageText, limit, outlineLimit: updateTextLimit }
  const isUpdate = config.updateMessage && delivery.previous?.threadTs !== undefined
  // Only the longest text that is sent decides which alerts count as left out.
  const isPosted = !isUpdate || config.postUpdatesToThread
  const text = renderList(field, isPosted)
  const updateText = isUpdate && text !== '' ? renderList({ ...field, limit: updateTextLimit }, !isPosted) : text
  return { channel, sender, attachment, text, updateText, url: await readApiUrl(input) }
}

/** Builds the request that posts a message, in the thread of `parent` if there is one. */
export function postRequest(message: SlackMessage, parent?: PostedMessage): SlackRequest {
  return requestWith(parent === undefined ? message : { ...message, channel: parent.channel }, {
    thread_ts: parent?.ts,
  })
}

/** Builds the request that replaces a posted message. */
export function updateRequest(message: SlackMessage, { ts, channel }: PostedMessage): SlackRequest {
  const url = `${message.url.slice(0, -postMethod.length)}/chat.update`
  return requestWith({ ...message, url, channel, text: message.updateText }, { ts })
}

function requestWith(
  { url, channel, text, sender, attachment }: SlackMessage,
  target: Readonly<Record<string, string | undefined>>,
): SlackRequest {
  const document = { ...omitEmpty({ channel, ...sender, text, ...target }), attachments: [attachment] }
  return { request: postJson(url, document), channel }
}

async function readApiUrl({ config, readFile }: RequestInput<SlackConfig>): Promise<string> {
  return config.apiUrl === undefined ? readFile('api_url_file', config.apiUrlFile) : config.apiUrl.reveal()
}

/**
 * Returns the posted message that `message` continues. Returns undefined if there is none, or if it was posted to
 * another destination. Alertmanager stores no destination, and a message without a channel has none.
 */
export function postedMessageIn(previous: DeliveryData | undefined, message: SlackMessage): PostedMessage | undefined {
  const { threadTs, channelId, destination } = previous ?? {}
  if (typeof threadTs !== 'string' || typeof channelId !== 'string' || threadTs === '' || channelId === '')
    return undefined
  const hasMoved = destination !== undefined && message.channel !== '' && destination !== destinationOf(message)
  return hasMoved ? undefined : { ts: threadTs, channel: channelId }
}

/**
 * Returns the data that identifies a posted message, so that it can be updated later. `threadTs` and `channelId` are
 * the names in Alertmanager's notification log.
 */
export function deliveryDataFor({ ts, channel }: PostedMessage, message: SlackMessage): DeliveryData {
  return { threadTs: ts, channelId: channel, destination: destinationOf(message) }
}

/** A hash, because the URL is a secret. */
function destinationOf({ url, channel }: SlackMessage): string {
  return hash('sha256', `${url} ${channel}`).slice(0, 16)
}

function attachmentOf(config: SlackConfig, render: SlackRenderer, renderText: () => string): JsonValue {
  const title = renderRunes(render.text, ['title', config.title], maxTitleLength)
  const titleLink = render.optional('title_link', config.titleLink)
  const pretext = render.text('pretext', config.pretext)
  const text = renderText()
  const fallback = render.text('fallback', config.fallback)
  const callbackId = render.optional('callback_id', config.callbackId)
  const imageUrl = render.optional('image_url', config.imageUrl)
  const thumbUrl = render.optional('thumb_url', config.thumbUrl)
  const footer = render.text('footer', config.footer)
  const color = render.optional('color', config.color)
  const fields = config.fields.map((field) => ({
    ...omitEmpty({ title: render.text('fields.title', field.title), value: render.text('fields.value', field.value) }),
    short: field.short ?? config.shortFields,
  }))
  const actions = config.actions.map((action) => actionOf(action, render))
  return {
    ...omitEmpty({
      title,
      title_link: titleLink,
      pretext,
      image_url: imageUrl,
      thumb_url: thumbUrl,
      color,
      fields,
      actions,
      mrkdwn_in: markupIn(config),
    }),
    text,
    fallback,
    callback_id: callbackId,
    footer,
  }
}

function markupIn({ mrkdwnIn }: SlackConfig): readonly string[] {
  return mrkdwnIn?.length ? mrkdwnIn : ['fallback', 'pretext', 'text']
}

function actionOf(action: SlackConfig['actions'][number], render: SlackRenderer): JsonValue {
  const { confirm } = action
  const rendered = {
    type: render.optional('actions.type', action.type),
    text: render.text('actions.text', action.text),
    url: render.optional('actions.url', action.url),
    style: render.optional('actions.style', action.style),
    name: render.optional('actions.name', action.name),
    value: render.optional('actions.value', action.value),
  }
  if (confirm === undefined) return omitEmpty(rendered)
  // As in Alertmanager, the message contains `confirm` even if all members of `confirm` are empty. In Alertmanager,
  // `confirm` is a pointer, and Go's `omitempty` omits a pointer only if it is nil.
  return {
    ...omitEmpty(rendered),
    confirm: omitEmpty({
      title: render.optional('actions.confirm.title', confirm.title),
      text: render.text('actions.confirm.text', confirm.text),
      ok_text: render.optional('actions.confirm.ok_text', confirm.okText),
      dismiss_text: render.optional('actions.confirm.dismiss_text', confirm.dismissText),
    }),
  }
}
