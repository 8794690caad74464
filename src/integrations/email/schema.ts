// The schema of an entry in email_configs, like EmailConfig in Alertmanager's config/notifiers.go.

import { type Field, type Infer, member, optional } from '../../platform/schema/field.ts'
import { mapOf } from '../../platform/schema/fields/collection-fields.ts'
import { boolean } from '../../platform/schema/fields/number-fields.ts'
import { type Decoded, object, type ReportIssueIn } from '../../platform/schema/fields/object.ts'
import { templateText } from '../../platform/schema/fields/template-fields.ts'
import { masked, secret, text, workingDirectoryPath } from '../../platform/schema/fields/text-fields.ts'
import { xoauth2 } from '../../platform/schema/http-client/oauth2.ts'
import { workingDirectoryTlsConfig } from '../../platform/schema/http-client/tls.ts'
import type { YamlNode } from '../../platform/schema/yaml/yaml-node.ts'
import { sendResolvedMember } from '../entry-members.ts'
import { canonicalHeaderName } from './header-name.ts'
import { smarthost } from './smarthost.ts'

const threading = object('threading', {
  enabled: member(boolean, 'Whether to group an alert group’s emails into one conversation.'),
  thread_by_date: member(
    text,
    '`daily` for one conversation per day, or `none` for a single one. Required when threading is enabled.',
  ),
})

export const defaultHtml = '{{ template "email.default.html" . }}'

/** As in Alertmanager, the addresses are one text. People write them as a list, or repeat the key. */
const recipients: Field<string> = {
  ...templateText,
  adviceForSeveral: withCommas,
  decode(node, context) {
    const advice = node.kind === 'sequence' ? withCommas(node.items) : undefined
    if (advice === undefined) return templateText.decode(node, context)
    context.diagnostics.report(node, 'expected one text, found a list', advice)
    return ''
  },
}

function withCommas(nodes: readonly YamlNode[]): string | undefined {
  const addresses = nodes.flatMap((node) => (node.kind === 'scalar' && node.text.includes('@') ? node.text : []))
  if (addresses.length === 0 || addresses.length < nodes.length) return undefined
  return `Separate the addresses with commas: \`to: '${addresses.join(', ').replaceAll("'", "''")}'\`.`
}

const members = {
  send_resolved: sendResolvedMember(false),
  to: member(recipients, 'The recipients, separated by commas.'),
  from: member(templateText, 'The sender address. Defaults to `global.smtp_from`.'),
  hello: member(text, 'The host name that the client sends in its EHLO. Defaults to `global.smtp_hello`.'),
  smarthost: member(smarthost, 'The mail server, as host:port. Defaults to `global.smtp_smarthost`.'),
  auth_username: member(text, 'The username for the mail server. Defaults to `global.smtp_auth_username`.'),
  auth_password: member(secret, 'The password, for LOGIN and PLAIN. Defaults to `global.smtp_auth_password`.'),
  auth_password_file: member(
    workingDirectoryPath,
    'A file that contains the password, read for each notification. Takes precedence over `auth_password`. Relative paths start at the working directory.',
  ),
  auth_secret: member(secret, 'The secret, for CRAM-MD5. Defaults to `global.smtp_auth_secret`.'),
  auth_secret_file: member(
    workingDirectoryPath,
    'A file that contains the secret, read for each notification. Whitespace is not trimmed. Takes precedence over `auth_secret`.',
  ),
  auth_identity: member(text, 'The authorization identity, for PLAIN. Defaults to `global.smtp_auth_identity`.'),
  auth_xoauth2: member(
    optional(xoauth2),
    'How to obtain the XOAUTH2 access token for `auth_username`. Defaults to `global.smtp_auth_xoauth2`, unless the email has its own password or secret.',
    { isExtension: true },
  ),
  headers: member(
    masked(mapOf(templateText)),
    'Email headers. Values are templates. `Subject`, `To` and `From` have defaults.',
  ),
  html: member(templateText, 'The HTML body. Empty for none.', {
    initial: defaultHtml,
  }),
  text: member(templateText, 'The plain text body. By default, only emails in the readable style have one.'),
  require_tls: member(optional(boolean), 'Whether to require TLS via STARTTLS. Defaults to `global.smtp_require_tls`.'),
  tls_config: member(
    optional(workingDirectoryTlsConfig),
    'TLS options for the mail server. Defaults to `global.smtp_tls_config`.',
  ),
  force_implicit_tls: member(
    optional(boolean),
    'Whether to use implicit TLS instead of STARTTLS. Defaults to `global.smtp_force_implicit_tls`, or otherwise to true for port 465.',
  ),
  threading: member(threading, 'How to group emails into conversations.'),
} as const

/**
 * The schema of one email. It converts header names to their canonical form. Keys that inheritSmtp can fill in from
 * `global` are '' or undefined if the entry does not contain them.
 */
export const emailConfig = object('an email', members, { finish })

export type EmailConfig = Infer<typeof emailConfig>

function finish(value: Decoded<typeof members>, report: ReportIssueIn<typeof members>): Decoded<typeof members> {
  if (value.to === '') report('to', 'this email has no recipient', 'Add to.')
  const headers = new Map<string, string>()
  for (const [name, template] of value.headers) {
    const canonical = canonicalHeaderName(name)
    if (headers.has(canonical)) {
      report('headers', `the header ${canonical} is set twice: names are case-insensitive`, 'Keep one of the two.')
    }
    headers.set(canonical, template)
  }
  if (value.threading.enabled) checkThreading(value.threading.threadByDate, headers, report)
  return { ...value, headers }
}

function checkThreading(by: string, headers: ReadonlyMap<string, string>, report: ReportIssueIn<typeof members>): void {
  for (const name of ['References', 'In-Reply-To']) {
    if (!headers.has(name)) continue
    report('headers', `threading sets the header ${name} itself`, `Remove ${name}, or turn threading off.`)
  }
  if (by !== 'none' && by !== 'daily')
    report('threading', 'thread_by_date must be none or daily when threading is enabled', 'Add thread_by_date.')
}
