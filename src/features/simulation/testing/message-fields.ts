// Takes a message apart, so that tests can refer to its texts as its reader sees them, without the encodings of JSON,
// forms and mails.

import type { SimulatedAttempt } from '../simulated-integration.ts'

/** The values in a message by their paths, such as `attachments.0.title`. */
export type MessageFields = ReadonlyMap<string, string>

/** Returns the fields of what an attempt has sent. A mail has its headers in lower case, `text` and `html`. */
export async function messageFields(attempt: SimulatedAttempt): Promise<MessageFields> {
  if (attempt.integration.name === 'email') return mailFields(messageText(attempt))
  return new Map(attempt.bodies.flatMap((body) => [...requestFields(Buffer.from(body).toString())]))
}

/** Returns what an attempt has sent, as it is transferred. */
export function messageText({ bodies }: SimulatedAttempt): string {
  return Buffer.concat(bodies.map((body) => Buffer.from(body))).toString()
}

/** Returns the field at a path. If there is none, returns the fields of all paths that end with it. */
export function fieldsAt(fields: MessageFields, path: string): readonly (readonly [path: string, value: string])[] {
  const exact = fields.get(path)
  if (exact !== undefined) return [[path, exact]]
  return [...fields].filter(([other]) => other.endsWith(`.${path}`))
}

function requestFields(body: string): Iterable<readonly [string, string]> {
  try {
    return flatten(JSON.parse(body), [])
  } catch {
    return /^[\w.%+~*-]+=\S*$/.test(body) ? new URLSearchParams(body) : [['body', body]]
  }
}

function* flatten(value: unknown, path: readonly string[]): Generator<readonly [string, string]> {
  if (typeof value !== 'object' || value === null) yield [path.join('.'), String(value)]
  else for (const [key, inner] of Object.entries(value)) yield* flatten(inner, [...path, key])
}

async function mailFields(data: string): Promise<MessageFields> {
  const { default: PostalMime, decodeWords } = await import('postal-mime')
  // SMTP doubles the dot at the start of a line.
  const { headers, text = '', html = '' } = await PostalMime.parse(data.replaceAll('\r\n..', '\r\n.'))
  return new Map([
    ...headers.map(({ key, value }) => [key, decodeWords(value)] as const),
    ['text', text.trimEnd()],
    ['html', html.trimEnd()],
  ])
}
