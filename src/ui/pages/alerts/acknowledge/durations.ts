// The choices for how long an acknowledgement lasts.

import { t } from '@lingui/core/macro'
import { hour, type Instant, second } from '../../../../model/time/instant.ts'
import { useOperation } from '../../../api/queries.ts'
import type { Choice } from '../../../components/field/choice-group.tsx'
import { formatDuration } from '../../../components/time/format-time.ts'

/** Returns a choice for each number of hours, and one with the value `resolved`, which leaves the end to the server. */
export function useDurationChoices(offered: readonly number[]): readonly Choice<string>[] {
  const seconds = useOperation().data?.acknowledgementSeconds
  const duration = seconds && formatDuration(seconds * second)
  return [
    ...offered
      .filter((hours) => hours * hour !== (seconds ?? 0) * second)
      .map((hours) => ({ value: String(hours), text: t`${hours} h` })),
    { value: 'resolved', text: duration ? t`Default (${duration})` : t`Until resolved` },
  ]
}

/** Returns `endsAt` for the value of such a choice. */
export function endAfter(duration: string, now: Instant): string | undefined {
  return duration === 'resolved' ? undefined : new Date(now + Number(duration) * hour).toISOString()
}
