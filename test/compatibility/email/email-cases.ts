// Emails. record-email.ts records how Alertmanager sends them, and email.test.ts sends them with Tocsin. They contain
// no templates, which other tests compare.

import type { KeyAndCertificate } from '../../support/servers/certificates.ts'
import type { SmtpRecord, SmtpScript } from '../../support/servers/smtp-peer.ts'
import { yamlString } from '../recorder.ts'

export interface EmailCase {
  readonly name: string
  /** Options of the entry. emailYaml has defaults for some. */
  readonly options?: Readonly<Record<string, unknown>>
  /** Options whose value is the path of a file with this content. */
  readonly files?: Readonly<Record<string, string>>
  /** The host in `smarthost`; 127.0.0.1 unless set. */
  readonly host?: string
  readonly script?: SmtpScript
  /** The name in the server's certificate; none unless set. The client expects 127.0.0.1. */
  readonly certificateFor?: string
  /** The server answers with a 5xx, which Alertmanager retries, and which is a dead letter in Tocsin. */
  readonly isRefusal?: true
  /** The server refuses some recipients. Alertmanager then sends nothing, so there is no recorded mail. */
  readonly isSentInPart?: true
  /** Alertmanager fails. Tocsin succeeds, with the commands that Alertmanager has sent in the case of this name. */
  readonly sentLike?: string
  /** A header that differs on purpose, such as a To in which Alertmanager encodes addresses, against RFC 2047. */
  readonly ourHeader?: string
  /** For a difference on purpose: the reason, and the expected lines of the session. */
  readonly ours?: { readonly why: string; readonly lines: readonly string[] }
}

const credentials = { auth_username: 'us er', auth_password: 'pass wörd', auth_secret: 'sécret' }
/** `CA` is replaced by the path of the CA file. */
const trusted = { tls_config: { ca_file: 'CA' } }
const tls: EmailCase['script'] = { extensions: ['STARTTLS', 'AUTH PLAIN'] }

export const emailCases: readonly EmailCase[] = [
  { name: 'text only', options: { html: '' } },
  { name: 'html only', options: { text: '' } },
  { name: 'text and html' },
  { name: 'neither text nor html', options: { text: '', html: '' } },
  { name: 'long lines', options: { text: `${'0123456789'.repeat(20)}\n${'é'.repeat(40)}\n${'ab cd '.repeat(30)}` } },
  { name: 'spaces at the ends of lines', options: { text: `a \nb\t\n \n\t\n${' '.repeat(80)}\nlast ` } },
  {
    name: 'a space at the maximum line length',
    options: { text: `${'x'.repeat(74)} \n${'x'.repeat(75)}\t\n${'x'.repeat(76)} ` },
  },
  { name: 'all kinds of line breaks', options: { text: 'a\nb\r\nc\rd\n\ne\r\r\nf\n' } },
  { name: 'dots at the starts of lines', options: { text: '.\n..\n.x\n\n.\r\nQUIT' } },
  { name: 'equals signs and control characters', options: { text: 'a=b=3D\u0000\u0007\u007f\u2028😀' } },
  { name: 'a subject beyond ASCII', options: { headers: { Subject: 'Grüße, 世界 😀 = ? _ end' } } },
  { name: 'a long subject beyond ASCII', options: { headers: { Subject: 'ü'.repeat(60) + ' a b c '.repeat(20) } } },
  { name: 'a long subject of characters of many widths', options: { headers: { Subject: 'aé世😀'.repeat(25) } } },
  { name: 'a long subject of ASCII', options: { headers: { Subject: 'word '.repeat(40) } } },
  {
    name: 'line breaks in a subject',
    ourHeader: 'Subject: one two Bcc: three@example.org',
    options: { headers: { Subject: 'one\ntwo\r\nBcc: three@example.org' } },
  },
  { name: 'a tab and spaces in a subject', options: { headers: { Subject: '\ta  b ' } } },
  {
    name: 'header names in mixed case',
    options: {
      headers: {
        subject: 's',
        'REPLY-TO': 'r@example.org',
        'x-custom': '1',
        'X-ALL-CAPS': '2',
        'x_y.z-q': '3',
        'x--y': '4',
        '1a-2b': '5',
      },
    },
  },
  { name: 'invalid header names', options: { headers: { 'x blank': '1', 'X-ü': '2' } } },
  { name: 'empty header values', options: { headers: { Subject: '', 'X-Empty': '' } } },
  { name: 'configured To and From', options: { headers: { To: 'everybody', from: 'operations' } } },
  { name: 'a configured Message-Id', options: { headers: { 'message-id': '<one@example.org>' } } },
  {
    name: 'display names',
    ourHeader:
      'To: "Doe, Jane" <jane@example.org>, =?utf-8?q?J=C3=B6rg?= <joerg@example.org> , plain@example.org (a (nested) comment)',
    options: {
      from: 'Alert Manager <am@example.org>',
      to: '"Doe, Jane" <jane@example.org>, Jörg <joerg@example.org> , plain@example.org (a (nested) comment)',
    },
  },
  { name: 'a group of addresses', options: { to: 'Friends: a@example.org, B <b@example.org>; , c@example.org' } },
  {
    name: 'an empty group',
    isRefusal: true,
    options: { to: 'undisclosed-recipients:;' },
    script: { replies: { DATA: ['503 no recipients'] } },
    ours: { why: 'nodemailer begins no mail without recipients', lines: ['EHLO localhost', 'QUIT'] },
  },
  { name: 'superfluous commas', options: { to: ', a@example.org,, b@example.org , ,' } },
  {
    name: 'addresses beyond ASCII',
    ourHeader: 'To: jörg@exämple.org',
    options: { to: 'jörg@exämple.org' },
    script: { extensions: ['8BITMIME', 'SMTPUTF8'] },
    ours: {
      why: 'nodemailer has the parameters of MAIL in another order',
      lines: [
        'EHLO localhost',
        'MAIL FROM:<from@example.org> SMTPUTF8 BODY=8BITMIME',
        'RCPT TO:<jörg@exämple.org>',
        'DATA',
        'QUIT',
      ],
    },
  },
  { name: 'a domain literal', options: { to: 'a@[127.0.0.1]' } },
  { name: 'a domain literal with an untagged IPv6 address', options: { to: 'a@[::1]' } },
  { name: 'a domain literal with a tagged IPv6 address', options: { to: 'a@[IPv6:::1]' } },
  {
    name: 'a quoted local part',
    options: { to: '"a b"@example.org' },
    ours: {
      why: 'without its quotes, the address would be a different one or invalid',
      lines: ['EHLO localhost', 'MAIL FROM:<from@example.org>', 'RCPT TO:<"a b"@example.org>', 'DATA', 'QUIT'],
    },
  },
  { name: 'a quoted local part that needs no quotes', options: { to: '"a.b"@example.org' } },
  { name: 'a display name with dots', options: { to: 'J. R. Doe <j@example.org>' } },
  { name: 'an unclosed comment', options: { to: 'a@example.org (never' } },
  { name: 'comments between words', options: { to: 'Jane (the) Doe <j@example.org> (work)' } },
  { name: 'a display name without an address', options: { to: 'Jane Doe' } },
  { name: 'an unclosed angle bracket', options: { to: 'Jane <j@example.org' } },
  { name: 'a space after an opening angle bracket', options: { to: 'Jane < j@example.org>' } },
  { name: 'a space before a closing angle bracket', options: { to: 'Jane <j@example.org >' } },
  { name: 'semicolons between addresses', options: { to: 'a@example.org; b@example.org' } },
  { name: 'a space between addresses', options: { to: 'a@example.org b@example.org' } },
  {
    name: 'a line break between addresses',
    sentLike: 'tabs around addresses',
    options: { to: 'a@example.org,\n b@example.org' },
  },
  { name: 'an encoded display name', options: { to: '=?utf-8?q?J=C3=B6rg?= <j@example.org>' } },
  { name: 'a nested group', options: { to: 'A: B: b@example.org;;' } },
  { name: 'an unclosed group', options: { to: 'A: b@example.org' } },
  { name: 'a dot at the end of a domain', options: { to: 'a@example.org.' } },
  { name: 'two at signs', options: { to: 'a@b@example.org' } },
  { name: 'only spaces', options: { to: '  ' } },
  { name: 'two senders', options: { from: 'a@example.org, b@example.org' } },
  { name: 'an invalid sender', options: { from: 'Alert Manager' } },
  { name: 'an invalid recipient', options: { to: 'a@example.org, b' } },
  { name: 'a recipient with two dots', options: { to: 'a..b@example.org' } },
  { name: 'a recipient with an invalid domain literal', options: { to: 'a@[mail]' } },
  { name: 'daily threading', options: { threading: { enabled: true, thread_by_date: 'daily' } } },
  { name: 'threading without a date', options: { threading: { enabled: true, thread_by_date: 'none' } } },
  { name: 'hello', options: { hello: 'alerts.example.org' } },
  { name: 'a server without EHLO', script: { replies: { EHLO: ['502 what?'] } } },
  {
    name: 'extensions of the server',
    script: { extensions: ['SIZE 1000000', 'PIPELINING', '8BITMIME', 'DSN', 'SMTPUTF8', 'CHUNKING'] },
    ours: {
      why: 'nodemailer asks for SMTPUTF8 only if an address needs it',
      lines: [
        'EHLO localhost',
        'MAIL FROM:<from@example.org> BODY=8BITMIME',
        'RCPT TO:<to@example.org>',
        'DATA',
        'QUIT',
      ],
    },
  },
  { name: 'PLAIN', options: credentials, script: { extensions: ['AUTH PLAIN'] } },
  {
    name: 'PLAIN with an identity',
    options: { ...credentials, auth_identity: 'böss' },
    script: { extensions: ['AUTH PLAIN'] },
  },
  { name: 'PLAIN on localhost', host: 'localhost', options: credentials, script: { extensions: ['AUTH PLAIN'] } },
  {
    name: 'PLAIN without encryption',
    host: '127.0.0.2',
    options: credentials,
    script: { extensions: ['AUTH PLAIN LOGIN'] },
  },
  {
    name: 'LOGIN without encryption',
    host: '127.0.0.2',
    options: credentials,
    script: { extensions: ['AUTH LOGIN PLAIN'] },
  },
  { name: 'LOGIN', options: credentials, script: { extensions: ['AUTH LOGIN'] } },
  {
    name: 'LOGIN with prompts in other case',
    options: credentials,
    script: { extensions: ['AUTH LOGIN'], challenges: ['USERNAME:', 'password:'] },
  },
  {
    name: 'LOGIN with unknown prompts',
    sentLike: 'LOGIN',
    options: credentials,
    script: { extensions: ['AUTH LOGIN'], challenges: ['User Name', 'Password'] },
  },
  {
    name: 'CRAM-MD5',
    options: credentials,
    script: { extensions: ['AUTH CRAM-MD5'], challenges: ['<1.2@example.org>'] },
  },
  {
    name: "the server's order of mechanisms",
    options: credentials,
    script: { extensions: ['AUTH LOGIN CRAM-MD5 PLAIN'] },
  },
  {
    name: 'the first mechanism with a credential',
    options: { auth_username: 'user', auth_password: 'word' },
    script: { extensions: ['AUTH XOAUTH2 GSSAPI CRAM-MD5 PLAIN LOGIN'] },
  },
  {
    name: 'no mechanism with a credential',
    options: { auth_username: 'user', auth_secret: 'word' },
    script: { extensions: ['AUTH PLAIN LOGIN XOAUTH2'] },
  },
  { name: 'no user', options: { auth_password: 'word' }, script: { extensions: ['AUTH PLAIN'] } },
  { name: 'no AUTH', options: credentials },
  {
    name: 'refused authentication',
    options: credentials,
    script: { extensions: ['AUTH PLAIN'], replies: { AUTH: ['535 no'] } },
    ours: {
      why: 'Go sends * although the server has already ended the authentication',
      lines: ['EHLO localhost', `AUTH PLAIN ${Buffer.from('\0us er\0pass wörd').toString('base64')}`, 'QUIT'],
    },
  },
  {
    name: 'a password file',
    files: { auth_password_file: ' pass word\n\n' },
    options: { auth_username: 'user' },
    script: { extensions: ['AUTH PLAIN'] },
  },
  {
    name: 'a password and a password file',
    files: { auth_password_file: 'from file' },
    options: { auth_username: 'user', auth_password: 'inline' },
    script: { extensions: ['AUTH PLAIN'] },
  },
  {
    name: 'a secret file',
    files: { auth_secret_file: ' secret\n' },
    options: { auth_username: 'user' },
    script: { extensions: ['AUTH CRAM-MD5'], challenges: ['<1.2@example.org>'] },
  },
  {
    name: 'a missing password file',
    options: { auth_username: 'user', auth_password_file: '/missing' },
    script: { extensions: ['AUTH PLAIN'] },
  },
  {
    name: 'STARTTLS',
    options: { require_tls: true, ...trusted, ...credentials },
    certificateFor: '127.0.0.1',
    script: tls,
  },
  {
    name: 'required STARTTLS that is not offered',
    options: { require_tls: true, ...credentials },
    script: { extensions: ['AUTH PLAIN'] },
  },
  { name: 'STARTTLS that is not required', options: credentials, certificateFor: '127.0.0.1', script: tls },
  {
    name: 'refused STARTTLS',
    options: { require_tls: true },
    script: { extensions: ['STARTTLS'], replies: { STARTTLS: ['454 not now'] } },
    ours: { why: 'nodemailer closes the connection at once', lines: ['EHLO localhost', 'STARTTLS'] },
  },
  {
    name: 'other mechanisms over TLS',
    options: { require_tls: true, ...trusted, ...credentials },
    certificateFor: '127.0.0.1',
    script: { extensions: ['STARTTLS'], secureExtensions: ['AUTH LOGIN'] },
  },
  {
    name: 'a certificate for another name',
    options: { require_tls: true, ...trusted },
    certificateFor: 'other.example.org',
    script: tls,
  },
  {
    name: 'a certificate for the configured name',
    options: { require_tls: true, tls_config: { ca_file: 'CA', server_name: 'other.example.org' } },
    certificateFor: 'other.example.org',
    script: tls,
  },
  {
    name: 'a certificate of an unknown authority',
    options: { require_tls: true },
    certificateFor: '127.0.0.1',
    script: tls,
  },
  {
    name: 'a certificate that is not verified',
    options: { require_tls: true, tls_config: { insecure_skip_verify: true } },
    certificateFor: 'other.example.org',
    script: tls,
  },
  {
    name: 'a missing CA file',
    options: { require_tls: true, tls_config: { ca_file: '/missing' } },
    certificateFor: '127.0.0.1',
    script: tls,
  },
  {
    name: 'implicit TLS',
    options: { force_implicit_tls: true, ...trusted, ...credentials },
    certificateFor: '127.0.0.1',
    script: { implicit: true, extensions: ['AUTH PLAIN'] },
  },
  {
    name: 'implicit TLS and require_tls',
    options: { force_implicit_tls: true, require_tls: true, ...trusted },
    certificateFor: '127.0.0.1',
    script: { implicit: true },
  },
  { name: 'a refusal as greeting', script: { greeting: '554 go away' } },
  { name: 'a refused sender', script: { replies: { MAIL: ['550 not you'] } } },
  {
    name: 'a refused recipient',
    options: { to: 'a@example.org, b@example.org, c@example.org' },
    script: { replies: { RCPT: ['250 yes', '550 unknown'] } },
    isSentInPart: true,
    ours: {
      why: 'the other recipients get the mail',
      lines: [
        'EHLO localhost',
        'MAIL FROM:<from@example.org>',
        ...['a', 'b', 'c'].map((name) => `RCPT TO:<${name}@example.org>`),
        'DATA',
        'QUIT',
      ],
    },
  },
  { name: 'refused DATA', script: { replies: { DATA: ['451 later'] } } },
  { name: 'a refused mail', isRefusal: true, script: { replies: { '.': ['554 spam'] } } },
  { name: 'a connection closed after the mail', script: { replies: { '.': ['hang up'] } } },
  { name: 'a connection closed before the greeting', script: { greeting: 'hang up' } },
  { name: 'tabs around addresses', options: { to: '\ta@example.org\t,\tb@example.org' } },
  { name: 'only commas', options: { to: ', ,' } },
  { name: 'all punctuation that a local part allows', options: { to: 'a!#$%&*+/=?^_`|~-@example.org' } },
  { name: 'a space before an at sign', options: { to: 'a @example.org' } },
  { name: 'a space after an at sign', options: { to: 'a@ example.org' } },
  { name: 'a dot at the start of a local part', options: { to: '.a@example.org' } },
  { name: 'an empty local part', options: { to: '""@example.org' } },
  { name: 'a partly quoted local part', options: { to: 'a."b"@example.org' } },
  { name: 'a needless backslash in a local part', options: { to: '"a\\b"@example.org' } },
  { name: 'a quoted domain', options: { to: 'a@"example.org"' } },
  { name: 'an unclosed domain literal', options: { to: 'a@[127.0.0.1' } },
  { name: 'angle brackets without a display name', options: { to: '<a@example.org>,<b@example.org>' } },
  { name: 'empty angle brackets', options: { to: 'Ops <>' } },
  { name: 'a word after angle brackets', options: { to: '<a@example.org> Ops' } },
  { name: 'an empty display name', options: { to: '"" <a@example.org>' } },
  { name: 'a partly quoted display name', options: { to: 'Ops"on call"team<a@example.org>' } },
  { name: 'separators in a quoted display name', options: { to: '"a@b, <c>; (d: \\"e\\"" <a@example.org>' } },
  { name: 'an unquoted comma in a display name', options: { to: 'Doe, Jane <j@example.org>' } },
  { name: 'square brackets in a display name', options: { to: 'Ops [prod] <a@example.org>' } },
  { name: 'an address as a display name', options: { to: 'a@example.org <a@example.org>' } },
  { name: 'an unclosed quote', options: { to: '"Ops <a@example.org>' } },
  { name: 'a comment before an address', options: { to: '(Ops) a@example.org' } },
  { name: 'a comment before a display name', options: { to: '(night) Ops <a@example.org>' } },
  { name: 'a comment after a display name', options: { to: 'Ops (night) <a@example.org>' } },
  { name: 'a comment before an at sign', options: { to: 'a(Ops)@example.org' } },
  { name: 'a comment in angle brackets', options: { to: '<a@example.org(Ops)>' } },
  { name: 'a comment between commas', options: { to: 'a@example.org, (nobody), b@example.org' } },
  { name: 'two comments after an address', options: { to: 'a@example.org (Ops)(night), b@example.org' } },
  { name: 'separators in a comment', options: { to: 'a@example.org (b@example.org, "c; \\)), d@example.org' } },
  { name: 'two groups', options: { to: 'Day: a@example.org;, "Night shift": B <b@example.org>;' } },
  { name: 'two groups without a comma', options: { to: 'Day: a@example.org; Night: b@example.org;' } },
  { name: 'an empty group and an address', options: { to: 'Day: ;, a@example.org' } },
  { name: 'comments in and after a group', options: { to: 'Day: a@example.org (first); (end), b@example.org' } },
  { name: 'a group without a name', options: { to: ': a@example.org;' } },
  { name: 'a comma at the end of a group', options: { to: 'Day: a@example.org,;' } },
  { name: 'two commas in a group', options: { to: 'Day: a@example.org,, b@example.org;' } },
  {
    name: 'two encoded words in a display name',
    options: { to: '=?utf-8?b?QsO8cm8=?= =?iso-8859-1?q?S=FCd?= <a@example.org>' },
  },
  { name: 'a malformed encoded word', options: { to: '=?utf-8?x?Ops?= <a@example.org>' } },
  { name: 'an encoded group name', options: { to: '=?utf-8?q?B=C3=BCro?=: a@example.org;' } },
  { name: 'an encoded comment', options: { to: 'a@example.org (=?utf-8?q?B=C3=BCro?=)' } },
  { name: 'an address in an encoded word', options: { to: '=?utf-8?q?a=40example.org?=' } },
]

export interface EmailRecording {
  readonly lines: readonly string[]
  readonly mail?: { readonly headers: readonly string[]; readonly body: string }
  /** Whether another attempt followed. */
  readonly retried: boolean
}

/** Identifies the case in the label of its alert. */
export function emailCaseNumber(one: EmailCase): string {
  return String(emailCases.indexOf(one))
}

/** The entry in the configuration, as YAML in flow style. */
export function emailYaml(
  one: EmailCase,
  target: { readonly port: number; readonly ca: string; readonly file: (key: string) => string },
): string {
  const options: Record<string, unknown> = {
    to: 'to@example.org',
    from: 'from@example.org',
    text: 'Text',
    html: '<p>Html</p>',
    headers: { Subject: 'Subject' },
    require_tls: false,
    ...one.options,
    smarthost: `${one.host ?? '127.0.0.1'}:${target.port}`,
  }
  if ((options.headers as Record<string, string>).Subject === undefined && one.name !== 'header names in mixed case')
    options.headers = { Subject: 'Subject', ...(options.headers as Record<string, string>) }
  for (const key of Object.keys(one.files ?? {})) options[key] = target.file(key)
  const text = JSON.stringify(options).replaceAll('"ca_file":"CA"', `"ca_file":${JSON.stringify(target.ca)}`)
  return text.replace(/[^ -~]/gu, (character) => yamlString(character).slice(1, -1))
}

export function emailScript(one: EmailCase, certificate: (name: string) => KeyAndCertificate): SmtpScript {
  return {
    ...one.script,
    ...(one.certificateFor === undefined ? {} : { certificate: certificate(one.certificateFor) }),
  }
}

/** Normalizes what differs between equal mails: the order of headers, IDs, dates, and the boundary. */
export function emailRecording(session: SmtpRecord, retried: boolean): EmailRecording {
  const [mail] = session.mails
  // The server may finish a TLS handshake before the client rejects the certificate.
  const lines = session.lines.at(-1) === '(TLS)' ? session.lines.slice(0, -1) : session.lines
  if (mail === undefined) return { lines: session.lines, retried }
  const boundary = /boundary=(\S+)/.exec(mail)?.[1] ?? 'none'
  const [headers = '', ...body] = mail.replaceAll(boundary, 'BOUNDARY').split('\r\n\r\n')
  return {
    lines,
    mail: { headers: headers.split('\r\n').map(normalizeHeader).sort(), body: body.join('\r\n\r\n') },
    retried,
  }
}

function normalizeHeader(header: string): string {
  return header
    .replace(/^Date: [A-Z][a-z]{2}, \d{2} [A-Z][a-z]{2} \d{4} \d\d:\d\d:\d\d [+-]\d{4}$/, 'Date: DATE')
    .replace(/^Message-Id: <[^@]+@[^@>]+>$/, (id) => (id.includes('example.org') ? id : 'Message-Id: <ID>'))
    .replace(/(<alert-[0-9a-f]{16}-)\d{4}-\d\d-\d\d@/, '$1DAY@')
    .replace(/; +/, '; ')
}
