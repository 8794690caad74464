// Builds the two requests for a notification. The first one gets an access token, and the second one sends the message.
// Follows Alertmanager's notify/wechat/wechat.go.

import type { JsonValue } from '../../formats/go/json.ts'
import { formatGoUrl, parseGoUrl } from '../../formats/go/url.ts'
import { markups } from '../../model/message/markup.ts'
import type { HttpRequest } from '../../platform/network/network.ts'
import type { RequestInput } from '../contract.ts'
import { postJson } from '../http/post-json.ts'
import { appendPath } from '../http/request-url.ts'
import { omitEmpty } from '../rendering/omit-empty.ts'
import { optionRenderer } from '../rendering/option-renderer.ts'
import { payloadOf } from '../rendering/payload.ts'
import { renderWithin } from '../rendering/render-within.ts'
import { utf8Bytes } from '../rendering/truncate.ts'
import type { WechatConfig } from './schema.ts'

/** WeChat's limit for the content of an application's message, in bytes. */
const contentLimit = utf8Bytes(2048)

/**
 * Builds the request for an access token. As in Alertmanager, its URL does not include the query of `api_url`. Only the
 * URL of the request that sends the message includes this query.
 */
export async function tokenRequest(input: RequestInput<WechatConfig>): Promise<HttpRequest> {
  const { config, readFile } = input
  const render = optionRenderer(input)
  const secret =
    config.apiSecretFile === ''
      ? (config.apiSecret?.reveal() ?? '')
      : await readFile('api_secret_file', config.apiSecretFile)
  const corpsecret = render('api_secret', secret)
  const base = formatGoUrl({ ...parseGoUrl(config.apiUrl ?? ''), query: '', emptyQuery: false })
  const url = appendPath(base, 'gettoken', { corpid: render('corp_id', config.corpId), corpsecret })
  return { method: 'GET', url, headers: {}, secrets: [corpsecret] }
}

/** Builds the message. It always has both `text` and `markdown`, one of which is empty. */
export function wechatMessage(input: RequestInput<WechatConfig>): JsonValue {
  const { config } = input
  const isMarkdown = config.messageType === 'markdown'
  const payload = { ...payloadOf(input), markup: isMarkdown ? markups.wecom : markups.inert }
  const render = optionRenderer(input, payload)
  const texts = {
    touser: render('to_user', config.toUser),
    toparty: render('to_party', config.toParty),
    totag: render('to_tag', config.toTag),
    agentid: render('agent_id', config.agentId),
    safe: '0',
    msgtype: config.messageType,
  }
  const content = renderWithin(input, payload, { option: 'message', template: config.message, limit: contentLimit })
  return {
    text: { content: isMarkdown ? '' : content },
    ...omitEmpty(texts),
    markdown: { content: isMarkdown ? content : '' },
  }
}

/** Builds the request that sends a message. */
export function messageRequest({ apiUrl = '' }: WechatConfig, message: JsonValue, token: string): HttpRequest {
  const url = appendPath(apiUrl, 'message/send', { access_token: token })
  return { ...postJson(url, message), secrets: [token] }
}
