// The output of `silence query` and `silence update`, in the formats of amtool (cli/format), or for a Screen.

import type { WireMatcher, WireSilence } from '../../../api/v2/schema.ts'
import { formatMatchers, Matcher } from '../../../model/matchers/matcher.ts'
import { creatorText } from '../../../model/silence-names.ts'
import { SystemClock } from '../../../platform/event-loop/clock.ts'
import type { Invocation } from '../command.ts'
import { localTimes, timeFormatter } from './output-format.ts'
import { printList } from './print-list.ts'
import { styled } from './terminal.ts'

type Output = Pick<Invocation, 'io' | 'flags'>

/** Returns the form of the list. With `quiet`, it has only the ids. */
export function printSilences(
  silences: readonly WireSilence[],
  output: Output & { readonly flags: { readonly quiet: boolean } },
): 'ids' | ReturnType<typeof printList> {
  const { flags, io } = output
  const time = silenceTimes(output)
  const order = (a: WireSilence, b: WireSilence): number => Date.parse(a.endsAt) - Date.parse(b.endsAt)
  const isSimple = flags.output === 'simple'
  const header = [
    'ID',
    'Matchers',
    ...(isSimple ? ['Ends At'] : ['Starts At', 'Ends At', 'Updated At']),
    'Created By',
    'Comment',
  ]
  const rowOf = (silence: WireSilence) => {
    const { id, matchers, startsAt, endsAt, updatedAt, comment } = silence
    const createdBy = creatorText(silence)
    return isSimple
      ? [id, matchers.map(toMatcher).join(' '), time(endsAt), createdBy, comment]
      : [id, formatMatchers(matchers.map(toMatcher)), ...[startsAt, endsAt, updatedAt].map(time), createdBy, comment]
  }
  const now = new SystemClock().now()
  const blockOf = ({ id, matchers, startsAt, endsAt, comment, ...names }: WireSilence): readonly string[] => [
    `${styled('bold', id)}  ${Date.parse(startsAt) > now ? `from ${time(startsAt)} ` : ''}until ${time(endsAt)}`,
    `  ${matchers.map(toMatcher).join(' ')}`,
    authorLine(creatorText(names), comment),
  ]
  if (!flags.quiet) return printList(silences, { header, rowOf, order, blockOf }, output)
  io.stdout(silences.map(({ id }) => `${id}\n`).join(''))
  return 'ids'
}

/** A person gets local times, unless they have chosen a format, which may have no zone. */
export function silenceTimes({ flags, io }: Output): (time: string) => string {
  return io.screen?.hasDateFormat === false ? localTimes(flags) : timeFormatter(flags)
}

/** Returns the last line of a block, such as `  on-call-a: Kernel update`. */
export function authorLine(author: string, comment = ''): string {
  return `  ${[author, comment].filter(Boolean).join(': ')}`
}

/** Converts a matcher of the API, without compiling its regular expression. */
export function toMatcher({ name, value, isRegex, isEqual = true }: WireMatcher): Matcher {
  const type = isRegex ? (isEqual ? '=~' : '!~') : isEqual ? '=' : '!='
  return Matcher.lazy(type, name, value)
}
