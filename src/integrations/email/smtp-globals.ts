// The SMTP keys in the `global` section, and how emails inherit them. Follows Config.UnmarshalYAML in Alertmanager's
// config/config.go.

import { member, optional } from '../../platform/schema/field.ts'
import { boolean } from '../../platform/schema/fields/number-fields.ts'
import { type Decoded, initialValues } from '../../platform/schema/fields/object.ts'
import { secret, text, workingDirectoryPath } from '../../platform/schema/fields/text-fields.ts'
import { xoauth2 } from '../../platform/schema/http-client/oauth2.ts'
import { workingDirectoryTlsConfig } from '../../platform/schema/http-client/tls.ts'
import { countSet } from '../../platform/schema/only-one.ts'
import type { ReportIssue } from '../contract.ts'
import { inheritSecret } from '../inherit-secret.ts'
import type { EmailConfig } from './schema.ts'
import { smarthost } from './smarthost.ts'

export const smtpGlobals = {
  smtp_from: member(text, 'The sender address.'),
  smtp_hello: member(text, 'The host name that the client sends in its EHLO.', { initial: 'localhost' }),
  smtp_smarthost: member(smarthost, 'The mail server, as host:port.'),
  smtp_auth_username: member(text, 'The username for the mail server.'),
  smtp_auth_password: member(secret, 'The password, for LOGIN and PLAIN.'),
  smtp_auth_password_file: member(
    workingDirectoryPath,
    'A file that contains the password, read for each notification.',
  ),
  smtp_auth_secret: member(secret, 'The secret, for CRAM-MD5.'),
  smtp_auth_secret_file: member(workingDirectoryPath, 'A file that contains the secret, read for each notification.'),
  smtp_auth_identity: member(text, 'The authorization identity, for PLAIN.'),
  smtp_auth_xoauth2: member(optional(xoauth2), 'How to obtain the access token for XOAUTH2.', { isExtension: true }),
  smtp_require_tls: member(boolean, 'Whether to require TLS via STARTTLS.', {
    initial: true,
    always: true,
  }),
  smtp_tls_config: member(optional(workingDirectoryTlsConfig), 'TLS options for the mail server.', {
    initial: initialValues(workingDirectoryTlsConfig.members),
  }),
  smtp_force_implicit_tls: member(
    optional(boolean),
    'Whether to use implicit TLS instead of STARTTLS. Defaults to true for port 465.',
  ),
} as const

export type SmtpGlobals = Decoded<typeof smtpGlobals>

/**
 * Fills in an entry's missing keys from `global`. If the entry has a password or a password file, it inherits neither
 * of these two. The same applies to the secret and its file.
 */
export function inheritSmtp(config: EmailConfig, globals: SmtpGlobals, report: ReportIssue): EmailConfig {
  const [authPassword, authPasswordFile] = inheritSecret(
    [config.authPassword, config.authPasswordFile],
    [globals.smtpAuthPassword, globals.smtpAuthPasswordFile],
  )
  const [authSecret, authSecretFile] = inheritSecret(
    [config.authSecret, config.authSecretFile],
    [globals.smtpAuthSecret, globals.smtpAuthSecretFile],
  )
  const hasOwnSecret =
    countSet(config.authPassword, config.authPasswordFile, config.authSecret, config.authSecretFile) > 0
  const inherited: EmailConfig = {
    ...config,
    from: config.from || globals.smtpFrom,
    hello: config.hello || globals.smtpHello,
    smarthost: config.smarthost ?? globals.smtpSmarthost,
    authUsername: config.authUsername || globals.smtpAuthUsername,
    authPassword,
    authPasswordFile,
    authSecret,
    authSecretFile,
    authIdentity: config.authIdentity || globals.smtpAuthIdentity,
    authXoauth2: config.authXoauth2 ?? (hasOwnSecret ? undefined : globals.smtpAuthXoauth2),
    requireTls: config.requireTls ?? globals.smtpRequireTls,
    tlsConfig: config.tlsConfig ?? globals.smtpTlsConfig,
    forceImplicitTls: config.forceImplicitTls ?? globals.smtpForceImplicitTls,
  }
  if (inherited.smarthost === undefined)
    report('smarthost', 'this email has no mail server', 'Add smarthost here, or smtp_smarthost to global.')
  if (inherited.from === '') report('from', 'this email has no sender', 'Add from here, or smtp_from to global.')
  if (inherited.authXoauth2 !== undefined && inherited.authUsername === '')
    report(
      'auth_xoauth2',
      'XOAUTH2 needs the address of the mailbox',
      'Add auth_username here, or smtp_auth_username to global.',
    )
  return inherited
}
