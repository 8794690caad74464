// Explains why a connection has failed: the cause in plain words, what the system or the other side has reported, and
// the setting to change. The clients of HTTP and SMTP, and those of other protocols, pass the errors of Node.js,
// OpenSSL and undici through this file.

import { reportIfBug } from '../bug-reports.ts'

/** The settings that decide about a connection, named as their user knows them. */
export interface ConnectionSettings {
  /** What contains the host and the port, such as `smarthost` or `the URL`. */
  readonly address: string
  /** Returns the full name of a key of tls_config, such as `ca_file`. */
  readonly tlsKey: (key: string) => string
  /** What to do if the port does not speak TLS. */
  readonly turnTlsOff: string
  /** What to do if the port expects TLS. Undefined if the connection already begins with TLS. */
  readonly turnTlsOn?: string | undefined
}

/** The members of errors from Node.js and nodemailer that identify a failure. */
interface NetworkError extends Error {
  readonly code?: unknown
  /** nodemailer moves `code` here. */
  readonly originalCode?: unknown
  /** The certificate that is for another name. */
  readonly cert?: { readonly subjectaltname?: string; readonly subject?: { readonly CN?: string } }
}

interface Explanation {
  /** Matches the code of the error, followed by its message. Some libraries pass on only the message. */
  readonly pattern: RegExp
  readonly cause: string
  readonly mend: (settings: ConnectionSettings) => string
  /** True if the original text would only mislead. */
  readonly hidesOriginal?: true
}

/**
 * The first match counts. The codes are those of https://nodejs.org/api/errors.html and
 * https://nodejs.org/api/tls.html.
 */
const explanations: readonly Explanation[] = [
  {
    pattern: /ENOTFOUND|EAI_NONAME|EAI_NODATA/,
    cause: 'the host name is unknown',
    mend: ({ address }) => `check its spelling in ${address}`,
  },
  {
    pattern: /EAI_AGAIN|EAI_FAIL|^ETIMEDOUT lookup /,
    cause: 'the host name cannot be resolved',
    mend: ({ address }) => `check the host in ${address}, and the name servers in /etc/resolv.conf`,
  },
  {
    pattern: /ECONNREFUSED/,
    cause: 'nothing listens on the port',
    mend: ({ address }) => `check the host and the port in ${address}, and that the server runs`,
  },
  {
    pattern: /EHOSTUNREACH|ENETUNREACH|EHOSTDOWN|EADDRNOTAVAIL|connect (?:ETIMEDOUT|EACCES|EPERM|EINVAL)/,
    cause: 'the host cannot be reached',
    mend: checkRoute,
  },
  {
    pattern: /\bE[MN]FILE (?:connect|getaddrinfo)/,
    cause: 'the process may open no further connections',
    mend: () => 'raise its limit of open files (ulimit -n, or LimitNOFILE of systemd)',
  },
  {
    pattern: /wrong version number|packet length too long|unknown protocol|record layer failure/,
    cause: 'the port does not speak TLS',
    mend: ({ turnTlsOff, address }) => `${turnTlsOff}, or change the port in ${address}`,
    hidesOriginal: true,
  },
  {
    pattern: /ERR_TLS_CERT_ALTNAME|does not match certificate's altnames/,
    cause: "the server's certificate is for another name",
    mend: ({ address, tlsKey }) => `use a name of the certificate in ${address}, or set ${tlsKey('server_name')} to it`,
  },
  {
    pattern: /CERT_HAS_EXPIRED|certificate has expired/,
    cause: "the server's certificate, or that of its authority, has expired",
    mend: ({ tlsKey }) => `renew it on the server or in ${tlsKey('ca_file')}, or correct the clock of this machine`,
    hidesOriginal: true,
  },
  {
    pattern: /CERT_NOT_YET_VALID|certificate is not yet valid/,
    cause: "the server's certificate is not valid yet",
    mend: () => 'correct the clock of this machine, or the certificate',
    hidesOriginal: true,
  },
  {
    pattern: /DEPTH_ZERO_SELF_SIGNED_CERT|self.signed certificate(?! in)/,
    cause: 'the server has a self-signed certificate',
    mend: ({ tlsKey }) => `to trust it, save it in a file, and set ${tlsKey('ca_file')} to that file`,
    hidesOriginal: true,
  },
  {
    pattern: /self.signed certificate in|unable to (?:verify the first|get (?:local )?issuer)|CERT_SIGNATURE_FAILURE/,
    cause: "the server's certificate is from an unknown authority",
    mend: ({ tlsKey }) =>
      `set ${tlsKey('ca_file')} to a file with the certificate of that authority, and any intermediate one that the server omits`,
  },
  {
    pattern: /INVALID_PURPOSE|INVALID_CA|PATH_LENGTH_EXCEEDED|^CERT_|key too (?:weak|small)|algorithm too weak/,
    cause: "the server's certificate or key is not acceptable",
    mend: () => 'replace it on the server',
  },
  {
    pattern: /alert certificate required/,
    cause: 'the server demands a client certificate',
    mend: ({ tlsKey }) => `set ${tlsKey('cert_file')} and key_file`,
  },
  {
    pattern: /alert (?:unknown ca|(?:bad|unsupported) certificate|certificate \w+|access denied|decrypt error)/,
    cause: 'the server demands a client certificate that it trusts',
    mend: ({ tlsKey }) => `set ${tlsKey('cert_file')} and key_file to a valid one from its authority`,
  },
  {
    pattern: /alert protocol version|unsupported protocol(?! scheme)|no protocols available/,
    cause: 'the server supports none of the allowed TLS versions',
    mend: ({ tlsKey }) => `update the server, or change ${tlsKey('min_version')} (TLS12 by default) or max_version`,
  },
  {
    pattern: /unrecognized name/,
    cause: 'the server has no certificate for this name',
    mend: ({ address, tlsKey }) => `check the host in ${address}, or set ${tlsKey('server_name')}`,
  },
  {
    pattern: /^ERR_(?:SSL|OSSL)_|SSL routines/,
    cause: 'TLS has failed',
    mend: ({ tlsKey }) =>
      `the server may demand a client certificate (${tlsKey('cert_file')} and key_file), another name (server_name) or an older version (min_version)`,
  },
  {
    pattern: /before secure TLS connection was established/,
    cause: 'the server closed the connection during the TLS handshake',
    mend: (settings) =>
      `${shortenHandshake(settings)}; if the port does not speak TLS, ${settings.turnTlsOff}; if the server demands a client certificate, set ${settings.tlsKey('cert_file')} and key_file`,
    hidesOriginal: true,
  },
  {
    pattern: /ECONNRESET|EPIPE|other side closed|socket hang up|Connection closed unexpectedly/,
    cause: 'the server closed the connection without an answer',
    mend: (settings) =>
      settings.turnTlsOn === undefined
        ? `${shortenHandshake(settings)}; if the server demands a client certificate, set ${settings.tlsKey('cert_file')} and key_file; otherwise see its log`
        : `if the port expects TLS, ${settings.turnTlsOn}; otherwise see the server's log`,
  },
  {
    pattern: /(?:read|write) ETIMEDOUT/,
    cause: 'the connection was lost',
    mend: checkRoute,
  },
]

/**
 * Returns the explanation of an error, as `cause (original text); what to do`. Returns the message of any other error
 * than that of a connection, such as one that is already explained.
 */
export function explainConnectionFailure(error: unknown, settings: ConnectionSettings): string {
  const message = reportIfBug(error, 'connection')
  if (error instanceof ExplainedError) return message
  const { code, originalCode = code, cert } = (error ?? {}) as NetworkError
  const explanation = explanations.find(({ pattern }) => pattern.test(`${originalCode} ${message}`))
  if (explanation === undefined) return message
  // If the host is an IP address, the message lists only the addresses of the certificate.
  const names = cert?.subjectaltname ?? cert?.subject?.CN
  const original = explanation.hidesOriginal ? '' : ` (${names ? `it is for ${names}` : withoutInternals(message)})`
  return `${explanation.cause}${original}; ${explanation.mend(settings)}`
}

/** Returns the settings of a client whose `tls_config` stands beside the key with its address. */
export function settingsWith(address: string, turnTlsOff: string): ConnectionSettings {
  return { address, tlsKey: (key) => `tls_config.${key}`, turnTlsOff }
}

/** An error whose message needs no further explanation, even if it quotes another error. */
export class ExplainedError extends Error {}

/** With post-quantum keys, the first message of TLS 1.3 needs two packets, and some firewalls reset the connection. */
export function shortenHandshake({ tlsKey }: ConnectionSettings): string {
  return `if a firewall cuts off TLS 1.3, set ${tlsKey('max_version')}: TLS12`
}

/** What to do about a host that does not answer. */
export function checkRoute({ address }: ConnectionSettings): string {
  return `check the host and the port in ${address}, and the firewalls on the way`
}

/**
 * Keeps only the reason from a line of OpenSSL's error queue, and removes the advice of Node.js, whose flags Tocsin
 * does not have.
 */
function withoutInternals(message: string): string {
  const reason = /:SSL routines:[^:]*:([^:]+)/.exec(message)?.[1]
  if (reason !== undefined) return reason.replace(/^\S+ alert /, 'its alert: ')
  return message
    .replace(/; if the root CA is installed.*|^Hostname\/IP does not match certificate's altnames: /s, '')
    .trim()
}
