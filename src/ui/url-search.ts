// Parses and formats the search parameters in the page's URLs. People read these URLs and paste them into chats, so the
// formatter escapes as few characters as possible. The parser also accepts URLs from Alertmanager's templates.

/** The search parameters by name. A parameter can have several values, which are in the order of the URL. */
export type SearchParams = Readonly<Record<string, readonly string[]>>

/** @param text the search part of a URL, with or without the leading `?` */
export function parseUrlSearch(text: string): SearchParams {
  const params: Record<string, string[]> = Object.create(null)
  for (const part of text.replace(/^\?/, '').split('&')) {
    if (part === '') continue
    const equals = part.indexOf('=')
    const name = decode(equals < 0 ? part : part.slice(0, equals))
    const value = equals < 0 ? '' : decode(part.slice(equals + 1))
    const known = params[name]
    if (known === undefined) params[name] = [value]
    else known.push(value)
  }
  return params
}

/** Returns the search part of a URL, which starts with `?`. Returns '' when there are no parameters. */
export function formatUrlSearch(params: Readonly<Record<string, unknown>>): string {
  const parts: string[] = []
  for (const [name, values] of Object.entries(params)) {
    if (!Array.isArray(values)) continue
    for (const value of values) parts.push(`${encode(name)}=${encode(String(value))}`)
  }
  return parts.length === 0 ? '' : `?${parts.join('&')}`
}

/**
 * Programs, such as the urlquery function of Go's templates, escape all signs of a matcher except `~`, and write a
 * space as `+`. A text with such a sign unescaped was at least partly written by a person. There, `+` is a plus sign,
 * for example of a regular expression, unless it stands between two matchers.
 */
function decode(text: string): string {
  const isHandwritten = /[{}=!]|~.*[\]\\]/.test(text)
  const spaced = isHandwritten
    ? text.replace(/(?<=[{,]|%2C)\+(?=\w+(?:[=!]|%3D|%21))/gi, ' ')
    : // People who escape a link by hand leave the plus of `web.+` alone.
      text.replace(/~(?:%22|").*?(?:%22|")/g, (pattern) => pattern.replace(patternPlus, '%2B')).replaceAll('+', ' ')
  try {
    return decodeURIComponent(spaced)
  } catch {
    // The text contains a `%` that does not start a valid escape sequence.
    return spaced
  }
}

/** A plus after an unescaped dot, or at the end of a pattern, where no one means a space. */
const patternPlus = /(?<=(?<!%5C)\.)\+|\+(?=%22|")/gi

function encode(text: string): string {
  return encodeURIComponent(text.toWellFormed())
    .replaceAll('%7B', '{')
    .replaceAll('%7D', '}')
    .replaceAll('%3D', '=')
    .replaceAll('%2C', ',')
    .replaceAll('%3A', ':')
    .replaceAll('%2F', '/')
}
