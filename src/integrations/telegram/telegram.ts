// The Telegram integration: sends a message from a bot to a chat. Follows Alertmanager's notify/telegram.

import type { HttpRequest } from '../../platform/network/network.ts'
import { type Attempt, defineIntegration, IntegrationError, type RequestInput, type SendResult } from '../contract.ts'
import type { ClassifyResponse } from '../http/classify-response.ts'
import { sendOnce } from '../http/over-http.ts'
import { postJson } from '../http/post-json.ts'
import { inheritSecret } from '../inherit-secret.ts'
import { classifyTelegramResponse } from './classify-response.ts'
import { telegramGlobals } from './globals.ts'
import { messageText } from './message-text.ts'
import { type TelegramConfig, telegramConfig } from './schema.ts'

export const telegram = defineIntegration({
  name: 'telegram',
  key: 'telegram_configs',
  config: telegramConfig,
  service: (config) => [config.apiUrl, config.botToken, config.botTokenFile, config.chatId, config.chatIdFile],
  destination: (config) => [config.messageThreadId],
  htmlTemplates: ({ parseMode, message }) => (parseMode === 'HTML' ? { message } : {}),
  globals: telegramGlobals,
  inherit(config, globals, report) {
    const apiUrl = config.apiUrl ?? globals.telegramApiUrl
    const [botToken, botTokenFile] = inheritSecret(
      [config.botToken, config.botTokenFile],
      [globals.telegramBotToken, globals.telegramBotTokenFile],
    )
    if (botToken === undefined && botTokenFile === '')
      report(
        'bot_token',
        'this telegram integration has no token',
        'Add bot_token here, or telegram_bot_token to global.',
      )
    return { ...config, apiUrl, botToken, botTokenFile }
  },
  compose: telegramMessage,
  send,
})

interface TelegramMessage {
  readonly request: HttpRequest
  /** See `MessageText.plain`. */
  readonly plainRequest: HttpRequest | undefined
}

/**
 * Sends the message. If Telegram cannot parse its markup, such as the `_` in `node_exporter`, sends it as plain text.
 */
async function send(attempt: Attempt<TelegramConfig>, { request, plainRequest }: TelegramMessage): Promise<SendResult> {
  const classify: ClassifyResponse = (response) => classifyTelegramResponse(response, attempt.config.messageThreadId)
  const handling = { name: 'telegram', classify }
  const { result } = await sendOnce(attempt, request, handling)
  if (result.sent || plainRequest === undefined || !/can't parse entities/i.test(result.error)) return result
  attempt.reportMistake?.(`message is not valid in parse_mode ${attempt.config.parseMode}: ${result.error}`)
  return (await sendOnce(attempt, plainRequest, handling)).result
}

/** Builds the requests. All values in their bodies are strings, even numbers and booleans, as in Alertmanager. */
async function telegramMessage(input: RequestInput<TelegramConfig>): Promise<TelegramMessage> {
  const { config } = input
  const { text, parseMode, plain } = messageText(input)
  const token = await readBotToken(input)
  const chat = await readChatId(input)
  const requestWith = (text: string, parseMode: string): HttpRequest => {
    const message = {
      chat_id: chat,
      text,
      disable_web_page_preview: 'true',
      ...(config.disableNotifications ? { disable_notification: 'true' } : {}),
      ...(parseMode === '' ? {} : { parse_mode: parseMode }),
      ...(config.messageThreadId === 0 ? {} : { message_thread_id: String(config.messageThreadId) }),
    }
    return { ...postJson(`${config.apiUrl}/bot${token}/sendMessage`, message), secrets: [token] }
  }
  return {
    request: requestWith(text, parseMode),
    plainRequest: plain === undefined ? undefined : requestWith(plain, ''),
  }
}

async function readBotToken({ config, readFile }: RequestInput<TelegramConfig>): Promise<string> {
  if (config.botTokenFile === '') return config.botToken?.reveal() ?? ''
  return retryable(readFile('bot_token_file', config.botTokenFile))
}

async function readChatId({ config, readFile }: RequestInput<TelegramConfig>): Promise<string> {
  if (config.chatIdFile === '') return config.chatId
  const text = await retryable(readFile('chat_id_file', config.chatIdFile))
  if (!/^[-+]?\d+$/.test(text))
    throw new IntegrationError(`chat_id_file ${config.chatIdFile} does not contain a number`, { retry: true })
  return String(BigInt(text.replace(/^\+/, '')))
}

/** If a file cannot be read, throws an error after which the notification is retried, as in Alertmanager. */
async function retryable<T>(reading: Promise<T>): Promise<T> {
  try {
    return await reading
  } catch (error) {
    throw new IntegrationError((error as Error).message, { retry: true })
  }
}
