// The limits of a posted silence or schedule. People use a dozen matchers and annotations at most. A stored silence, or
// one from a peer, may be larger.

import { isJsonObject } from '../../../formats/go/json-object.ts'

/** Each costs time for every alert. */
const maxMatchers = 1000

/** They are in every list of silences, and are copied to every instance. */
const maxAnnotations = 1000
const maxAnnotationLength = 1_000_000

/** Returns the error for the first limit that is exceeded. Fields of a wrong type exceed none. */
export function findExceededLimit(posted: {
  readonly matchers?: unknown
  readonly annotations?: unknown
}): string | undefined {
  const { matchers, annotations } = posted
  if (Array.isArray(matchers) && matchers.length > maxMatchers)
    return `a silence can have at most ${maxMatchers} matchers: list the values of a label in one regular expression`
  if (!isJsonObject(annotations)) return undefined
  const names = Object.keys(annotations)
  const lengthOf = (name: string): number =>
    name.length + (typeof annotations[name] === 'string' ? annotations[name].length : 0)
  if (names.length <= maxAnnotations && names.reduce((sum, name) => sum + lengthOf(name), 0) <= maxAnnotationLength)
    return undefined
  return `a silence can have at most ${maxAnnotations} annotations, with ${maxAnnotationLength} characters in all: link to longer texts`
}
