// Builds the message for one notification. Follows Alertmanager's notify/rocketchat/rocketchat.go.

import { markups } from '../../model/message/markup.ts'
import type { HttpRequest } from '../../platform/network/network.ts'
import type { Secret } from '../../platform/schema/secret.ts'
import type { RequestInput } from '../contract.ts'
import { postJson } from '../http/post-json.ts'
import { appendPath, withTrailingSlash } from '../http/request-url.ts'
import { fieldRenderer } from '../rendering/field-renderer.ts'
import { omitEmpty } from '../rendering/omit-empty.ts'
import { moodOf, payloadOf } from '../rendering/payload.ts'
import { renderWithin } from '../rendering/render-within.ts'
import { codeUnits, truncateRunes } from '../rendering/truncate.ts'
import { defaultColor, type RocketchatConfig } from './schema.ts'

/** Alertmanager's limit for the title, in characters. */
const maxTitleLength = 1024

/**
 * The default of Message_MaxAllowedSize, above which chat.postMessage refuses the text of a message or of an
 * attachment.
 */
const textLimit = codeUnits(5000)

/** Those that the default template does not know. */
const colors: Readonly<Record<string, string>> = { warning: 'orange', info: '#1a5fb4' }

/** A request, and the name of its channel. Error messages contain this name. */
export interface RocketchatMessage {
  readonly request: HttpRequest
  readonly channel: string
}

export async function rocketchatMessage(input: RequestInput<RocketchatConfig>): Promise<RocketchatMessage> {
  const { config, readFile } = input
  const payload = { ...payloadOf(input), markup: markups.rocketchat }
  const render = fieldRenderer(input, payload)
  const attachment = omitEmpty({
    title: truncateRunes(render.text('title', config.title, { markup: markups.plain }), maxTitleLength),
    title_link: render.optional('title_link', config.titleLink),
    text: renderWithin(input, payload, { option: 'text', template: config.text, limit: textLimit }),
    image_url: render.optional('image_url', config.imageUrl),
    thumb_url: render.optional('thumb_url', config.thumbUrl),
    color: (config.color === defaultColor && colors[moodOf(payload)]) || render.optional('color', config.color),
    fields: config.fields.flatMap((field) => {
      const texts = fieldTexts(render.text('fields.title', field.title), render.text('fields.value', field.value))
      return texts ? { short: field.short ?? config.shortFields, ...texts } : []
    }),
    actions: config.actions.map(({ text, url, msg }) => ({
      type: 'button',
      ...omitEmpty({
        text: render.text('actions.text', text),
        url: render.optional('actions.url', url),
        msg: render.optional('actions.msg', msg),
      }),
      is_webview: false,
      msg_in_chat_window: false,
    })),
  })
  const channel = render.strict('channel', config.channel)
  const text = renderWithin(input, payload, { option: 'message_text', template: config.messageText, limit: textLimit })
  const texts = {
    channel,
    text,
    emoji: render.optional('emoji', config.emoji),
    avatar: render.optional('icon_url', config.iconUrl),
  }
  const token = await readSecret(config.token, { option: 'token_file', path: config.tokenFile, readFile })
  const user = await readSecret(config.tokenId, { option: 'token_id_file', path: config.tokenIdFile, readFile })
  const url = appendPath(withTrailingSlash(config.apiUrl ?? ''), 'api/v1/chat.postMessage')
  const headers = { 'X-Auth-Token': token, 'X-User-Id': user }
  const document = { ...omitEmpty(texts), attachments: [attachment] }
  return { request: { ...postJson(url, document, headers), secrets: [token, user] }, channel }
}

/**
 * Rocket.Chat 8 refuses the whole message if a field lacks its title or its value, as with `{{ .CommonLabels.team }}`
 * for alerts without that label. Returns undefined if both are blank.
 */
function fieldTexts(title: string, value: string): { readonly title: string; readonly value: string } | undefined {
  if (`${title}${value}`.trim() === '') return undefined
  return { title: title.trim() === '' ? '-' : title, value: value.trim() === '' ? '-' : value }
}

/** Returns the content of the file if one is configured, and otherwise `secret`. */
async function readSecret(
  secret: Secret | undefined,
  file: { readonly option: string; readonly path: string } & Pick<RequestInput<RocketchatConfig>, 'readFile'>,
): Promise<string> {
  return file.path === '' ? (secret?.reveal() ?? '') : file.readFile(file.option, file.path)
}
