// Applies bounds and the silence policy to schedules, by the same check as for silences: when a schedule is saved, and
// again whenever it creates a silence.

import type { SilenceRefusal } from '../../../alerting/silences/silence-change.ts'
import { findSilenceRights, type SilenceRights } from '../../../api/identity/silences/silence-rights.ts'
import { type AdmissionDeps, admissionFor } from '../../../api/v2/silences/silence-admission.ts'
import type { WebConfigFile } from '../../../api/web/web-config-file.ts'
import type { Attribution } from '../../../model/events/event.ts'
import type { Silence } from '../../../model/silence.ts'
import { formatDuration } from '../../../model/time/duration.ts'
import { day } from '../../../model/time/instant.ts'
import { timestampOf } from '../../../model/time/timestamp.ts'
import { silenceOf } from '../occurrence.ts'
import type { Expansion } from '../recurrence/recurrence.ts'
import { longestSeries, searchedYears } from '../recurrence/recurrence-limits.ts'
import type { Schedule } from '../schedule.ts'

interface AdmissionContext {
  /** Undefined if there are neither roles nor a policy. */
  readonly rights: SilenceRights | undefined
  readonly deps: AdmissionDeps
}

type Decision = Promise<SilenceRefusal | Attribution>

/** Checks whether someone may change or delete an existing schedule, or skip its occurrences. */
export async function admitChange(schedule: Schedule, { rights, deps }: AdmissionContext): Decision {
  if (rights === undefined) return {}
  const previous = silenceOf({ schedule, startsAt: schedule.updatedAt, skip: undefined })
  return admissionFor(rights, deps)({ draft: undefined, previous })
}

/** Whether a silence is within someone's bounds. */
export async function mayChange(previous: Silence, { rights, deps }: AdmissionContext): Promise<boolean> {
  return rights === undefined || !('code' in (await admissionFor(rights, deps)({ draft: undefined, previous })))
}

/**
 * Checks whether someone may create the silences of a schedule. Occurrences that follow each other closely count as one
 * silence. Without an expansion, the check assumes the longest possible series.
 */
export async function admitSchedule(
  schedule: Schedule,
  { expansion, rights, deps }: AdmissionContext & { readonly expansion: Expansion | undefined },
): Decision {
  if (rights === undefined) return {}
  const { duration } = schedule.recurrence
  const series = expansion ? longestSeries(expansion, duration) : searchedYears * 365 * day + 2 * duration
  // The silence has to begin in the future, because the policy counts only the time that is left.
  const startsAt = Math.max(Math.ceil(deps.clock.now()), schedule.updatedAt) + duration
  const draft = { ...silenceOf({ schedule, startsAt, skip: undefined }), endsAt: timestampOf(startsAt + series) }
  const decision = await admissionFor(rights, deps)({ draft, previous: undefined })
  const isSeriesTooLong = rights.silencePolicy.some(({ maxDuration = series }) => series > maxDuration)
  if (!('code' in decision) || decision.code !== 'invalid' || series === duration || !isSeriesTooLong) return decision
  const hint = `; occurrences with less than ${formatDuration(Math.ceil(duration / 2))} between them count as one silence`
  return { ...decision, message: decision.message.replace(/$/m, hint) }
}

/**
 * Returns the check for saved schedules, which goes by the rights that their authors have now.
 * @param file undefined if there is no web configuration
 */
export function savedScheduleAdmission(
  deps: AdmissionDeps,
  file: WebConfigFile | undefined,
): (schedule: Schedule, expansion: Expansion | undefined) => Decision {
  return async (schedule, expansion) => {
    const rights = file && currentRights(schedule, file)
    if (rights !== undefined && 'refused' in rights) return { ok: false, code: 'forbidden', message: rights.refused }
    return admitSchedule(schedule, { expansion, rights, deps })
  }
}

function currentRights({ savedBy }: Schedule, file: WebConfigFile): ReturnType<typeof findSilenceRights> {
  try {
    return findSilenceRights(savedBy, file.load().config)
  } catch {
    return { refused: 'the file of --web.config.file is invalid' }
  }
}
