// The external URL of this server, and the prefix of its endpoints. Follows Alertmanager's app/url.go.

import { formatGoUrl, type GoUrl, parseGoUrl } from '../../formats/go/url.ts'
import { CommandLineError } from '../../platform/command-line/command-line.ts'

export interface ExternalURLInput {
  /** The value of --web.external-url, or '' if the flag is absent. */
  readonly external: string
  /** The port of the first listener, for the default URL. Undefined for a socket whose port is unknown. */
  readonly port: number | undefined
  readonly hostname: () => string
}

/**
 * Returns the external URL, percent-encoded and without a trailing slash. By default, it consists of http://, the host
 * name and the port. Throws a CommandLineError if Alertmanager would reject the URL.
 *
 * Alertmanager accepts `http://:9093`, which an empty variable leaves, and `http://<ip>:9093`. No browser can open
 * these, so their host is replaced, with a warning.
 */
export function resolveExternalURL({ external, port, hostname }: ExternalURLInput): {
  readonly url: string
  readonly warnings: readonly string[]
} {
  const ownPort = `:${port ?? ''}`
  const url = parse(external || `http://${ownPort}`)
  if (url.scheme !== 'http' && url.scheme !== 'https') {
    throw new CommandLineError(`"${external}": invalid "${url.scheme}" scheme, only 'http' and 'https' are supported`)
  }
  const path = url.path.replace(/\/+$/, '')
  const trimmed = path === url.path ? url : { ...url, path, rawPath: '' }
  const withHost = (host: string): string => formatGoUrl({ ...trimmed, host, opaque: '' })
  const isUsable = (host: string): boolean => host !== '' && URL.canParse(withHost(host))
  if (isUsable(url.host)) return { url: withHost(url.host), warnings: [] }

  const writtenPort = /:\d*$/.exec(url.host)?.[0] ?? ''
  const suffix = isUsable(`localhost${writtenPort}`) ? writtenPort : ownPort
  const hasName = isUsable(hostname() + suffix)
  const host = (hasName ? hostname() : 'localhost') + suffix
  const cause =
    external === '' ? `The machine's name "${hostname()}" is no valid host` : '--web.external-url has no valid host'
  const warning = `${cause}, so links lead to ${host}. Set --web.external-url to the address at which people reach Tocsin`
  return { url: withHost(host), warnings: external === '' && hasName ? [] : [warning] }
}

/**
 * Returns the URL at which a browser on this machine finds the web page. `text` is the address of a listener, such as
 * `[::]:9093`.
 */
export function localURL({ text, tls }: { readonly text: string; readonly tls: boolean }, prefix: string): string {
  return `${tls ? 'https' : 'http'}://${text.replace(/^(?:\[::\]|0\.0\.0\.0):/, 'localhost:')}${prefix}`
}

function parse(url: string): GoUrl {
  try {
    return parseGoUrl(url)
  } catch (error) {
    throw new CommandLineError(`"${url}" is not a URL: ${(error as Error).message}`)
  }
}

/**
 * Returns the path with which the paths of all endpoints begin, such as '/alertmanager', or '/' if there is no prefix.
 * @param flag the value of --web.route-prefix, or '' if the flag is absent
 */
export function routePrefix(flag: string, externalURL: string): string {
  const path = flag === '' ? decodePath(new URL(externalURL).pathname) : flag
  return `/${path.replace(/^\/+|\/+$/g, '')}`
}

function decodePath(path: string): string {
  try {
    return decodeURIComponent(path)
  } catch {
    return path
  }
}
