// Finds texts of `expect_none` that match no message only because of how they are written.

import { nearestName } from '../../../model/nearest-name.ts'
import { fieldsAt } from './message-fields.ts'
import type { Expectation } from './test-file-schema.ts'
import { isAddressed, type TestNotification } from './test-notification.ts'

/** Returns a message for each such text of an item. */
export async function findNearMisses(
  excluded: Expectation,
  sent: readonly TestNotification[],
): Promise<readonly string[]> {
  const misspelled = await findMisspelledFields(excluded, sent)
  if (misspelled.length > 0 || excluded.text.size + excluded.contains.length === 0) return misspelled
  const found = new Set<string>()
  for (const notification of sent.filter((each) => each.fits(excluded, 'any'))) {
    // The comparison reports a notification that matches.
    if ((await notification.textDifferences(excluded)).length === 0) return []
    for await (const message of nearMissesIn(notification, excluded)) found.add(message)
  }
  return [...found]
}

async function* nearMissesIn(notification: TestNotification, excluded: Expectation): AsyncGenerator<string> {
  const fields = await notification.fields()
  const labels = notification.attempt.delivery.alerts.flatMap((alert) => [...alert.labels])
  for (const [path, { source, matches }] of excluded.text) {
    const values = fieldsAt(fields, path).map(([, value]) => value)
    // A pattern that matches any text says that the field is absent.
    if (values.length === 0 && !matches('0') && notification.names.some(matches))
      yield `expect_none names the field ${JSON.stringify(path)}, which is missing from a message sent via ${notification.attempt.integration.name}. Use \`contains\` to search all fields.`
    if (!/^\/.*\/$/s.test(source) && !values.some(matches) && values.some((value) => hasWords(value, source)))
      yield `expect_none compares the whole of ${path} with ${JSON.stringify(source)}, which is only part of it, or is written differently. Use /…/ to match part of it, or /^…$/ to match all of it.`
  }
  for (const part of excluded.contains) {
    const quoted = JSON.stringify(part)
    if ((await notification.textDifferences({ ...excluded, text: new Map(), contains: [part] })).length === 0) {
      if (excluded.contains.length > 1)
        yield `a message contains ${quoted}, but this item only excludes messages that contain all of its strings. Give each string its own item.`
    } else if (labels.some(([name, value]) => asWords(`${name} ${value}`) === asWords(part)))
      yield `${quoted} is a label on an alert that is sent, but the message formats it differently. Use \`text\`, or \`alerts\`.`
    else if ([...fields].some(([path, value]) => asWords(`${namesIn(path).at(-1)} ${value}`) === asWords(part)))
      yield `${quoted} combines the name and value of a message field, so \`contains\` cannot find it. Use \`text\`.`
    else if (isLoosely(part) && fields.values().some((value) => hasWords(value, part)))
      yield `a message has the words of ${quoted}, but \`contains\` searches for the exact text, including case and punctuation. Write it exactly as sent, or use a /regular expression/ in \`text\`.`
  }
}

/** A text in capitals, a path or markup such as `<no value>` is meant literally. */
function isLoosely(part: string): boolean {
  return part !== part.toUpperCase() && /^[\p{L}\p{N}\s*?.]+$/u.test(part)
}

/**
 * A test may expect that a field is absent, so a name counts as misspelled only if no message has it, and one has a
 * similar name.
 */
async function findMisspelledFields(
  excluded: Expectation,
  sent: readonly TestNotification[],
): Promise<readonly string[]> {
  if (excluded.text.size === 0) return []
  const known = new Set<string>()
  for (const notification of sent.filter(({ attempt }) => isAddressed(excluded, attempt))) {
    for (const path of (await notification.fields()).keys()) for (const name of namesIn(path)) known.add(name)
  }
  const byLowerCase = new Map([...known].map((name) => [name.toLowerCase(), name]))
  return [...excluded.text.keys()].flatMap(namesIn).flatMap((name) => {
    const nearest = known.has(name) ? undefined : nearestName(name, [...byLowerCase.keys()])
    if (nearest === undefined) return []
    const [unknown, similar] = [name, byLowerCase.get(nearest)].map((each) => JSON.stringify(each))
    return [`expect_none names the field ${unknown}, which no message has. Did you mean ${similar}?`]
  })
}

/** The parts of a path that are no indexes of lists. */
function namesIn(path: string): readonly string[] {
  return path.split('.').filter((part) => !/^\d+$/.test(part))
}

/**
 * Whether a value has the words of a text in a row, whatever their case and the signs between them. A final `*` is read
 * as its writer has meant it.
 */
function hasWords(value: string, text: string): boolean {
  const words = text.endsWith('*') ? asWords(text).trimEnd() : asWords(text)
  return words.trim() !== '' && asWords(value).includes(words)
}

function asWords(text: string): string {
  return ` ${text
    .toLowerCase()
    .replaceAll(/[^\p{L}\p{N}]+/gu, ' ')
    .trim()} `
}
