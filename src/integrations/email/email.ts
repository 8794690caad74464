// The email integration. Submits one multipart mail for all recipients in `to` to a mail server, like Alertmanager's
// notify/email/email.go.

import { randomBytes } from 'node:crypto'
import { hostname } from 'node:os'
import { connectionRatePause } from '../../model/longest-waits.ts'
import { markups } from '../../model/message/markup.ts'
import type { Outline } from '../../model/message/outline.ts'
import type { MailProgress } from '../../model/notification.ts'
import { reportIfBug } from '../../platform/bug-reports.ts'
import { abortReason } from '../../platform/network/abort-reason.ts'
import {
  type Attempt,
  defineIntegration,
  IntegrationError,
  type MailServerInput,
  type RequestInput,
  type SendResult,
} from '../contract.ts'
import type { MailCredentials, MailResult, MailServer, OutgoingMail, RefusedRecipient } from '../mail.ts'
import { builtInList } from '../rendering/built-in-text.ts'
import { fieldRenderer, repairing } from '../rendering/field-renderer.ts'
import { reportLeftOut } from '../rendering/fit-outline.ts'
import { emptyOptionMessage, namingOption, optionRenderer } from '../rendering/option-renderer.ts'
import { type Payload, payloadOf } from '../rendering/payload.ts'
import { type Address, parseAddressList } from './address.ts'
import { addressHeader, composeMail, type MailMetadata, mailHeaders, threadId, type WriteBody } from './message.ts'
import { defaultHtml, type EmailConfig, emailConfig } from './schema.ts'
import { inheritSmtp, smtpGlobals } from './smtp-globals.ts'

export const email = defineIntegration({
  name: 'email',
  key: 'email_configs',
  config: emailConfig,
  globals: smtpGlobals,
  // A relay has its limits and its troubles for each sender.
  service: (config) => [
    config.smarthost,
    config.from,
    config.authUsername,
    config.authPassword,
    config.authPasswordFile,
    config.authSecret,
    config.authSecretFile,
    config.authXoauth2,
    config.requireTls,
  ],
  destination: (config) => [config.to, config.hello, config.authIdentity, config.tlsConfig, config.forceImplicitTls],
  // Mail servers commonly allow ten to fifty connections from one client. SubmissionLimit adapts to those that allow
  // fewer.
  maxAtOnce: 5,
  inherit(config, globals, report, inUse) {
    const inherited = inheritSmtp(config, globals, report)
    // Alertmanager adds the default headers only when it builds a receiver. The configuration that it prints therefore
    // contains these headers only for receivers in use.
    return inUse ? { ...inherited, headers: mailHeaders(inherited) } : inherited
  },
  htmlTemplates: ({ html }) => ({ html }),
  nestedTemplates: (config) => ({ 'headers.Subject': mailHeaders(config).get('Subject') }),
  mailServer: (input) => input.config.smarthost && serverWithTokens(input),
  compose: (input) => buildMail(input, createMetadata(input.now)),
  send,
})

/** Submits a mail to the recipients that do not have it yet. */
async function send(attempt: Attempt<EmailConfig>, mail: OutgoingMail): Promise<SendResult> {
  const to = remainingRecipients(mail.to, attempt.delivery.progress)
  const result = await attempt.submitMail({ ...mail, to }, serverWithTokens(attempt))
  if (!result.sent) return failureOf(result, attempt.signal)
  return result.refusedRecipients === undefined ? { sent: true } : partlySent(mail.to, result.refusedRecipients)
}

/**
 * Returns the recipients for this attempt. Throws an IntegrationError if the attempt is meant to complete an earlier
 * mail, but a reload has changed `to` so that it cannot.
 * @param progress present if an earlier attempt has reached only some recipients
 */
function remainingRecipients(all: readonly string[], progress: MailProgress | undefined): readonly string[] {
  if (progress === undefined || progress.done.length === 0) return all
  const remaining = all.filter((recipient) => !progress.done.includes(recipient))
  // Entries are identified by their position. If no recipient is the same, a reload may have put another entry in this
  // place.
  const isSameEntry = all.some(
    (recipient) => progress.done.includes(recipient) || progress.deferred.includes(recipient),
  )
  if (remaining.length === 0 || !isSameEntry)
    throw new IntegrationError('to has changed before the recipients that were refused for now had the mail')
  return remaining
}

/** Returns the result for a mail that has reached no recipient. */
function failureOf(result: MailResult & { readonly sent: false }, signal: AbortSignal): SendResult {
  const { retry, error } = result
  const failure = { sent: false, retry, error, reason: abortReason(signal) } as const
  switch (result.refused) {
    case undefined:
      return result.mayHaveArrived ? { ...failure, mayHaveArrived: true } : failure
    case 'mail':
      return { ...failure, reason: 'clientError' }
    case 'login':
    case 'login for now':
      return { ...failure, isClientRefused: true }
    case 'connection rate':
      return { ...failure, isClientRefused: true, after: connectionRatePause }
    default:
      return result.refused satisfies never
  }
}

/**
 * Returns the result for a mail that the server has accepted for only some recipients. Those with a temporary error
 * (4xx) are retried, and those with a permanent error (5xx) get a dead letter.
 */
function partlySent(all: readonly string[], failed: readonly RefusedRecipient[]): SendResult {
  const temporary = failed.filter(({ isPermanent }) => !isPermanent)
  const permanent = failed.filter(({ isPermanent }) => isPermanent)
  return {
    sent: true,
    problems: failed.map(({ isPermanent, error }) => ({ reason: isPermanent ? 'clientError' : 'other', error })),
    ...(temporary.length > 0 && { deferral: { progress: progressOf(all, temporary), error: errorsOf(temporary) } }),
    ...(permanent.length > 0 && { refusal: errorsOf(permanent) }),
  }
}

function progressOf(all: readonly string[], toRetry: readonly RefusedRecipient[]): MailProgress {
  const deferred = toRetry.map(({ recipient }) => recipient)
  return { done: all.filter((recipient) => !deferred.includes(recipient)), deferred }
}

function errorsOf(recipients: readonly RefusedRecipient[]): string {
  return recipients.map(({ error }) => error).join('; ')
}

function serverWithTokens(input: MailServerInput<EmailConfig>): MailServer {
  const grant = input.config.authXoauth2
  return mailServerOf(input, grant && ((refused) => input.accessToken(grant, refused)))
}

/** The text part of a readable mail. Beside the user's own HTML, it would say something else. */
const readableText = '{{ template "tocsin.message" . }}'

/**
 * Renders the mail for a notification. Throws an IntegrationError if an address is invalid or its template fails.
 */
export function buildMail(input: RequestInput<EmailConfig>, metadata: MailMetadata): OutgoingMail {
  const { config, delivery } = input
  const payload = withLinkToAlerts(payloadOf(input))
  const render = optionRenderer(input, payload)
  const from = parseAddresses('from', render('from', config.from))
  const [sender] = from
  if (sender === undefined || from.length > 1)
    throw new IntegrationError(`from must contain exactly one address, and contains ${from.length}`)
  const to = parseAddresses('to', render('to', config.to))
  const thread = threadId(delivery.notification.groupKey, config.threading, metadata)
  const headers = renderHeaders(input, { ...payload, isInThread: thread !== undefined })
  const html = payload.isShort && config.html === defaultHtml ? '' : config.html
  const text = config.text || (payload.isReadable && ['', defaultHtml].includes(html) ? readableText : '')
  const content = { headers, thread, text: textPart(input, payload, text) }
  // The HTML is encoded while it is rendered, so after a failure the whole mail is composed again.
  const data =
    repairing(payload, () => composeMail({ ...content, html: htmlPart(input, payload, html) }, metadata)) ??
    composeMail({ ...content, html: fixedPart(builtInList(inHtml(payload))) }, metadata)
  return { from: sender, to, data }
}

/** Undefined without a template. If the template fails, the part has the built-in text. */
function textPart(input: RequestInput<EmailConfig>, payload: Payload, template: string): WriteBody | undefined {
  if (template === '') return undefined
  const render = optionRenderer(input, payload)
  return fixedPart(repairing(payload, () => render('text', template)) ?? builtInList(payload))
}

/** Undefined without a template. If the template fails, writing the part throws an IntegrationError. */
function htmlPart(input: RequestInput<EmailConfig>, payload: Payload, template: string): WriteBody | undefined {
  if (template === '') return undefined
  return (write) => namingOption('html', () => input.writeHtml(template, inHtml(payload), write))
}

function fixedPart(text: string): WriteBody {
  return (write) => write(text)
}

function inHtml(payload: Payload): Payload {
  return { ...payload, markup: markups.html, onWritten: ({ leftOut }) => reportLeftOut(payload, leftOut) }
}

/** A header other than the subject and the addresses is left out if its template fails. */
function renderHeaders(input: RequestInput<EmailConfig>, payload: Payload): ReadonlyMap<string, string> {
  const render = fieldRenderer(input, payload)
  // RFC 3834: an out-of-office reply does not answer it.
  const headers = new Map(payload.isReadable ? [['Auto-Submitted', 'auto-generated']] : [])
  for (const [name, template] of mailHeaders(input.config)) {
    const renderHeader = (): string =>
      (name === 'Subject' ? render.text : render.strict)(`the header ${name}`, template)
    const value = addressHeader.test(name) ? renderHeader() : repairing(payload, renderHeader)
    if (value !== undefined) headers.set(name, value)
  }
  return headers
}

/** Other messages link to the web page only if they lack room. A notice has a link of its own. */
function withLinkToAlerts(payload: Payload): Payload {
  const outline = (): Outline => {
    const { links, overview, ...rest } = payload.outline()
    return { ...rest, links: links.some(({ text }) => text === 'Open') ? links : [...links, ...overview], overview: [] }
  }
  return { ...payload, outline }
}

/**
 * Returns the mail server of an entry in email_configs. Unless configured otherwise, the connection uses implicit TLS
 * on port 465, and STARTTLS on all other ports.
 */
export function mailServerOf(
  input: Pick<RequestInput<EmailConfig>, 'config' | 'readFile'>,
  token?: MailCredentials['token'],
): MailServer {
  const { config } = input
  const { smarthost } = config
  if (smarthost === undefined) throw new IntegrationError('smarthost is not set')
  const isImplicitTls = config.forceImplicitTls ?? smarthost.port === '465'
  return {
    host: smarthost.host || 'localhost',
    port: smarthost.port,
    hello: config.hello || 'localhost',
    encryption: isImplicitTls ? 'implicit' : (config.requireTls ?? true) ? 'starttls' : 'none',
    tls: config.tlsConfig,
    credentials: config.authUsername === '' ? undefined : { ...credentialsOf(input), token },
  }
}

function credentialsOf({ config, readFile }: Pick<RequestInput<EmailConfig>, 'config' | 'readFile'>): MailCredentials {
  const { authPassword, authPasswordFile, authSecret, authSecretFile } = config
  return {
    username: config.authUsername,
    identity: config.authIdentity,
    async password() {
      if (authPasswordFile === '') return authPassword?.reveal() ?? ''
      return readFile('auth_password_file', authPasswordFile)
    },
    /** As in Alertmanager, the secret is not trimmed, although the password is. */
    async secret() {
      if (authSecretFile === '') return authSecret?.reveal() ?? ''
      return readFile('auth_secret_file', authSecretFile, { trim: false })
    },
  }
}

function parseAddresses(option: string, text: string): readonly Address[] {
  // Without the label, `{{ .CommonLabels.owner }}@example.org` renders as `@example.org`.
  if (/^\s*@/.test(text)) throw new IntegrationError(emptyOptionMessage(`the part of ${option} before the @`))
  if (/^[\s,]*$/.test(text)) throw new IntegrationError(emptyOptionMessage(option))
  try {
    return parseAddressList(text)
  } catch (error) {
    throw new IntegrationError(`invalid address in ${option}: ${reportIfBug(error, 'delivery')}`)
  }
}

function createMetadata(now: number): MailMetadata {
  const random = randomBytes(38).toString('hex')
  return {
    now,
    utcOffset: -new Date(now).getTimezoneOffset(),
    messageId: `<${Math.trunc(now)}.${random.slice(0, 16)}@${hostname()}>`,
    boundary: random.slice(16),
  }
}
