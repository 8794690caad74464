// The replies of a mail server, and what their codes mean.

export interface SmtpReply {
  readonly status: number
  /** All lines of the reply, including the status. */
  readonly text: string
}

/** Parses all lines of a reply. The status is 0 if they do not begin with one. */
export function parseReply(response: string): SmtpReply {
  return { status: Number(/^\d{3}/.exec(response)?.[0] ?? 0), text: response.replaceAll('\n', ' ') }
}

/**
 * Whether the same command would fail again, which a 5xx says (RFC 5321, 4.2.1). But some servers use 552 for too many
 * recipients (4.5.3.1.10), or report a rate limit as `550 Connection frequency limited`.
 */
export function isPermanent({ status, text }: SmtpReply): boolean {
  if (status < 500 || (status === 552 && /\b5\.5\.3\b|too many recipients/i.test(text))) return false
  // Each line of a long reply repeats the codes, even in the middle of a sentence.
  const words = withoutAddresses(text.replace(/ 5\d\d[ -](?:5\.\d+\.\d+ +)?/g, ' '))
  return !rateLimit.test(words) && !/frequency limit|too many (?:messages|(?:e-?)?mails)|try again later/i.test(words)
}

/** Matches `rate limit`, `rate-limited`, `sender_rate_limit` and `RateLimitExceeded`, but not `corporate limit`. */
const rateLimit = /(?:(?<![a-z])rate[ _.-]{1,8}|rate)limit/i

/** An address may contain any word, as in `550 <ratelimit@example.org>: User unknown`. */
export function withoutAddresses(text: string): string {
  return text.replace(/\S{1,64}@\S*/g, '')
}

/**
 * Whether the server refuses this machine for good, as in `554 Client host [192.0.2.1] blocked`. A blocked sender,
 * recipient or attachment is another matter, and so is the unknown user `block@example.org`.
 */
export function isBlocked(reply: SmtpReply): boolean {
  if (!isPermanent(reply)) return false
  const words = withoutAddresses(reply.text)
  if (/\b(?:content|attachment|urls?|account|mailbox|authenticat\w+)\b/i.test(words)) return false
  const namesList = /\b(?:(?:block|black|deny)[ -]?list|spamhaus|spamcop|rbl\b|dnsbl\b)/i.test(words)
  if (!namesList && !/\b(?:blocked|banned|poor reputation)\b/i.test(words)) return false
  const namesMachine = /\b(?:client|host|ip|network|\d{1,3}(?:\.\d{1,3}){3})\b/i.test(words)
  return namesMachine || !/\b(?:sender|recipient|user|address|domain|message|mail)(?![.\w-]\w)/i.test(words)
}

/**
 * Whether the server refuses because the client does too much at once. Microsoft 365 answers `432 4.3.2 Concurrent
 * connections limit exceeded`, and others a 4xx such as `421 too many connections`. `432 4.7.12` is about a password
 * (RFC 4954, 6).
 */
export function isBusy({ status, text }: SmtpReply): boolean {
  if (status === 432) return !text.includes('4.7.12')
  return status >= 400 && status < 500 && /concurren|simultaneous|too many (?:\w+ )?(?:connect|session)/i.test(text)
}

/** Whether the server refuses because the client has connected too often lately, as Sendmail does with its 421. */
export function limitsConnectionRate({ status, text }: SmtpReply): boolean {
  return (
    status >= 400 &&
    status < 500 &&
    /connection rate|rate of connections|connections per (?:second|minute|hour)/i.test(text)
  )
}
