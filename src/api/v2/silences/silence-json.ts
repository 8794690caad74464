// Serializes silences for API v2, with the fields in the same order as in Alertmanager.

import { goJsonLabels, goJsonString } from '../../../formats/go/json.ts'
import type { Matcher } from '../../../model/matchers/matcher.ts'
import type { Silence, SilenceState } from '../../../model/silence.ts'
import type { Timestamp } from '../../../model/time/instant.ts'
import { formatMillis, timestampOf } from '../../../model/time/timestamp.ts'

export function silenceJson(silence: Silence, state: SilenceState): string {
  const annotations = silence.annotations.size === 0 ? '' : `"annotations":${goJsonLabels(silence.annotations)},`
  const matchers = silence.matchers.map(matcherJson).join(',')
  const { alternatives, receivers } = silence.extension ?? {}
  const extension = setsJson('alternativeMatchers', alternatives) + setsJson('receiverMatchers', receivers)
  return `{"id":${goJsonString(silence.id)},"status":{"state":"${state}"},"updatedAt":"${utcMillis(silence.updatedAt)}",${annotations}"comment":${goJsonString(silence.comment)},"createdBy":${goJsonString(silence.createdBy)},"endsAt":"${utcMillis(silence.endsAt)}","matchers":[${matchers}],"startsAt":"${utcMillis(silence.startsAt)}"${extension}}`
}

/** Returns a field that Alertmanager does not have, with its leading comma. Returns '' if there are no sets. */
function setsJson(name: string, sets: readonly (readonly Matcher[])[] = []): string {
  if (sets.length === 0) return ''
  return `,"${name}":[${sets.map((set) => `[${set.map(matcherJson).join(',')}]`).join(',')}]`
}

function matcherJson({ type, name, value }: Matcher): string {
  const isEqual = type === '=' || type === '=~'
  const isRegex = type === '=~' || type === '!~'
  return `{"isEqual":${isEqual},"isRegex":${isRegex},"name":${goJsonString(name)},"value":${goJsonString(value)}}`
}

/** Formats a time in UTC, even if the client used another time zone, as Alertmanager does for silences. */
function utcMillis(timestamp: Timestamp): string {
  return formatMillis(timestamp.text.endsWith('Z') ? timestamp : timestampOf(timestamp.at))
}
