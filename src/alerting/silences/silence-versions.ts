// Compares a stored silence with the version that a client has seen, and with what the client posts. The functions are
// pure.

import type { Silence } from '../../model/silence.ts'
import { withScheduleOf } from '../../model/silence-annotations.ts'
import type { Instant } from '../../model/time/instant.ts'
import { hasMatchersOf, type SilenceDraft } from './silence-rules.ts'

/**
 * Whether a silence was updated after the version that a client names. The API shows whole milliseconds, so the further
 * digits of a silence from an Alertmanager do not count.
 */
export function isNewerThan({ updatedAt }: Silence, basedOn: Instant | undefined): boolean {
  return basedOn !== undefined && Date.parse(updatedAt.text) > basedOn
}

/** Whether a silence already is what saving the draft would make of it. The server moves a past start. */
export function hasContentOf(silence: Silence, draft: SilenceDraft, now: Instant): boolean {
  return (
    silence.endsAt.at === draft.endsAt.at &&
    Math.max(silence.startsAt.at, now) === Math.max(draft.startsAt.at, now) &&
    silence.comment === draft.comment &&
    silence.createdBy === draft.createdBy &&
    hasMatchersOf(silence, draft) &&
    silence.annotations.equals(withScheduleOf(silence, draft.annotations))
  )
}
