// Text responses outside /api/v2. Errors and redirects have the format of Go's net/http.

export interface TextResponse {
  readonly status: number
  readonly headers: Readonly<Record<string, string>>
  readonly body: string
}

export const plainText = 'text/plain; charset=utf-8'

/**
 * Creates an error response like Go's http.Error: plain text with a newline at the end. The `nosniff` header stops
 * browsers from guessing another content type.
 */
export function errorText(status: number, text: string, headers: Readonly<Record<string, string>> = {}): TextResponse {
  return {
    status,
    headers: { ...headers, 'content-type': plainText, 'x-content-type-options': 'nosniff' },
    body: `${text}\n`,
  }
}

/** Escapes a text for the content of an HTML element, or for an attribute in quotes. */
export function escapeHtml(text: string): string {
  return text.replace(/[&<>"']/g, (character) => `&#${character.charCodeAt(0)};`)
}

const redirectNames = { 301: 'Moved Permanently', 302: 'Found', 307: 'Temporary Redirect' } as const

/**
 * Creates a redirect like Go's http.Redirect. Only responses to GET and HEAD have a body, which contains a link. A
 * method that writes gets status 307, because a client turns it into a GET after 301 or 302, and loses its alerts.
 * @param target a path, with or without a query
 */
export function redirect(method: string, status: keyof typeof redirectNames, target: string): TextResponse {
  const [path = ''] = target.split('?', 1)
  // Browsers read a backslash as a slash. A redirect to `/\host` would therefore lead to another host, like one to
  // `//host`.
  const location = path.replaceAll('\\', '%5C') + target.slice(path.length)
  if (method !== 'GET' && method !== 'HEAD')
    return { status: method === 'OPTIONS' ? status : 307, headers: { location }, body: '' }
  return {
    status,
    headers: { location, 'content-type': 'text/html; charset=utf-8' },
    body: `<a href="${escapeHtml(location)}">${redirectNames[status]}</a>.\n\n`,
  }
}
