// Composes mails from headers and a body, which is plain text, HTML, or both. Follows Alertmanager's
// notify/email/email.go. The functions are pure: they take the time and random values as arguments.
//
// nodemailer's MimeNode is not used, because it would change the headers: it drops empty ones and a To without an
// address.

import { hash } from 'node:crypto'
import type { Instant } from '../../model/time/instant.ts'
import type { WriteText } from '../../platform/template/compile/rendering.ts'
import { joinLines } from '../rendering/join-lines.ts'
import { encodeAddressHeader, encodeAsWords, encodeHeaderText } from './encoded-word.ts'
import { MailData } from './mail-data.ts'
import { writeQuotedPrintable } from './quoted-printable.ts'
import type { EmailConfig } from './schema.ts'

const defaultSubject = '{{ template "email.default.subject" . }}'

/** The canonical names of the headers with addresses (RFC 5322, 3.6; RFC 8098, 2.1). */
export const addressHeader = /^(?:(?:Resent-)?(?:From|Sender|To|Cc|Bcc)|Reply-To|Disposition-Notification-To)$/

/** In octets, without CRLF. Servers refuse or break longer lines (RFC 5322, 2.1.1). */
const maxLineLength = 998

/** The length of the lines of a folded header, as far as its words allow (RFC 2047, 2). */
const foldedLength = 76

/** The parts of a mail that differ between two mails with the same content. */
export interface MailMetadata {
  readonly now: Instant
  /** The offset of the local time zone, in minutes east of UTC. */
  readonly utcOffset: number
  /** The value of the Message-Id header, including its angle brackets. */
  readonly messageId: string
  /** The text that separates the parts of the body (RFC 2046, 5.1.1). It must not occur in any part. */
  readonly boundary: string
}

/** Renders a part of the body, which may take megabytes, and passes it on piece by piece. */
export type WriteBody = (write: WriteText) => void

/** The headers and the parts of a mail. */
export interface MailContent {
  readonly headers: ReadonlyMap<string, string>
  /** The value of the headers References and In-Reply-To. See threadId. */
  readonly thread: string | undefined
  /** The plain text body. Undefined means that the mail has no such part, and '' means that the part is empty. */
  readonly text: WriteBody | undefined
  readonly html: WriteBody | undefined
}

/** Returns the templates of all headers: the configured ones, and the defaults for Subject, To and From. */
export function mailHeaders(config: Pick<EmailConfig, 'headers' | 'to' | 'from'>): ReadonlyMap<string, string> {
  return new Map([['Subject', defaultSubject], ['To', config.to], ['From', config.from], ...config.headers])
}

/** Returns the bytes of the mail. See OutgoingMail.data. */
export function composeMail(content: MailContent, metadata: MailMetadata): readonly Uint8Array[] {
  const headers = Array.from(content.headers, ([name, value]) => headerLines(name, joinLines(value)))
  if (!content.headers.has('Message-Id')) headers.push(`Message-Id: ${metadata.messageId}`)
  if (content.thread !== undefined) headers.push(`References: ${content.thread}`, `In-Reply-To: ${content.thread}`)
  headers.push(
    `Date: ${mailDate(metadata.now, metadata.utcOffset)}`,
    `Content-Type: multipart/alternative; boundary=${metadata.boundary}`,
    'MIME-Version: 1.0',
  )
  const data = new MailData()
  data.addLines(`${headers.join('\r\n')}\r\n`)
  // The HTML part is the last one, because mail clients prefer the last part that they support (RFC 2046, 5.1.4).
  const parts = [
    ['plain', content.text],
    ['html', content.html],
  ] as const
  for (const [subtype, writeBody] of parts) {
    if (writeBody === undefined) continue
    data.addLines(`\r\n--${metadata.boundary}\r\n`)
    data.addLines(`Content-Transfer-Encoding: quoted-printable\r\nContent-Type: text/${subtype}; charset=UTF-8\r\n\r\n`)
    writeQuotedPrintable(writeBody, (lines) => data.addLines(lines))
  }
  const hasParts = content.text !== undefined || content.html !== undefined
  data.addLines(`\r\n${hasParts ? '' : '\r\n'}--${metadata.boundary}--\r\n`)
  return data.end()
}

/**
 * Returns a header. Like Alertmanager's, it is one line, unless that would be too long. It is then folded between words
 * (RFC 5322, 2.2.3).
 */
function headerLines(name: string, value: string): string {
  const isAddresses = addressHeader.test(name)
  const text = isAddresses ? encodeAddressHeader(value) : encodeHeaderText(value)
  const fits = (line: string): boolean => name.length + 2 + Buffer.byteLength(line) <= maxLineLength
  if (fits(text)) return `${name}: ${text}`
  const wordsOf = (line: string): string[] => line.split(/(?<=[^ \t])(?=[ \t]+[^ \t])/)
  const words = wordsOf(text)
  const breakable = words.every(fits) ? words : wordsOf(isAddresses ? text.replaceAll(',', ', ') : encodeAsWords(value))
  const lines = [`${name}: ${breakable[0]}`]
  for (const word of breakable.slice(1)) {
    if ((lines.at(-1)?.length ?? 0) + word.length <= foldedLength) lines[lines.length - 1] += word
    else lines.push(word)
  }
  return lines.join('\r\n')
}

/**
 * Returns the message ID to which all mails of an alert group refer, including its angle brackets. No mail has this ID.
 * Its purpose is that mail clients show the mails of a group as one conversation. Depending on `threading`, the ID
 * changes every day or never. Returns undefined if threading is disabled.
 */
export function threadId(
  groupKey: string,
  threading: EmailConfig['threading'],
  metadata: MailMetadata,
): string | undefined {
  if (!threading.enabled) return undefined
  const thread = hash('sha256', groupKey).slice(0, 16)
  const day = threading.threadByDate === 'none' ? '' : shiftedDate(metadata).toISOString().slice(0, 10)
  return `<alert-${thread}-${day}@alertmanager>`
}

/** Formats a Date header, such as `Mon, 05 Jan 2026 12:00:00 +0100`. `utcOffset` is in minutes east of UTC. */
export function mailDate(now: Instant, utcOffset: number): string {
  const size = Math.abs(utcOffset)
  const offset = `${utcOffset < 0 ? '-' : '+'}${twoDigits(Math.floor(size / 60))}${twoDigits(size % 60)}`
  return shiftedDate({ now, utcOffset }).toUTCString().replace('GMT', offset)
}

/** Returns a date whose UTC fields contain the local time. */
function shiftedDate({ now, utcOffset }: Pick<MailMetadata, 'now' | 'utcOffset'>): Date {
  return new Date(now + utcOffset * 60_000)
}

function twoDigits(value: number): string {
  return String(value).padStart(2, '0')
}
