// The output of `silence query` and `silence update`, in the formats of amtool (cli/format).

import type { WireMatcher, WireSilence } from '../../../api/v2/schema.ts'
import { formatMatchers, Matcher } from '../../../model/matchers/matcher.ts'
import { formatTable } from './align-columns.ts'
import { jsonLine, type OutputFlags, timeFormatter } from './output-format.ts'

/** @param flags.quiet print only the ids */
export function formatSilences(
  silences: readonly WireSilence[],
  flags: OutputFlags & { readonly quiet: boolean },
): string {
  if (flags.quiet) return silences.map(({ id }) => `${id}\n`).join('')
  if (flags.output === 'json') return jsonLine(silences)
  const time = timeFormatter(flags)
  const sorted = silences.toSorted((a, b) => Date.parse(a.endsAt) - Date.parse(b.endsAt))
  if (flags.output === 'simple') {
    return formatTable(
      ['ID', 'Matchers', 'Ends At', 'Created By', 'Comment'],
      sorted.map(({ id, matchers, endsAt, createdBy, comment }) => [
        id,
        matchers.map(toMatcher).join(' '),
        time(endsAt),
        createdBy,
        comment,
      ]),
    )
  }
  return formatTable(
    ['ID', 'Matchers', 'Starts At', 'Ends At', 'Updated At', 'Created By', 'Comment'],
    sorted.map(({ id, matchers, startsAt, endsAt, updatedAt, createdBy, comment }) => [
      id,
      formatMatchers(matchers.map(toMatcher)),
      time(startsAt),
      time(endsAt),
      time(updatedAt),
      createdBy,
      comment,
    ]),
  )
}

/** Converts a matcher of the API, without compiling its regular expression. */
export function toMatcher({ name, value, isRegex, isEqual = true }: WireMatcher): Matcher {
  const type = isRegex ? (isEqual ? '=~' : '!~') : isEqual ? '=' : '!='
  return Matcher.lazy(type, name, value)
}
