// The link that continues the draft of a silence in the form of a schedule.

import { t } from '@lingui/core/macro'
import { Link } from '@tanstack/react-router'
import { formatDuration } from '../../../../model/time/duration.ts'
import { buttonClass } from '../../../components/button/button.tsx'
import { formatFilters } from '../../../filter/chip.ts'
import { useServices } from '../../../services.tsx'
import { weeklyRuleAt } from '../../../silences/rule-choice.ts'
import type { DraftState } from '../use-draft.ts'

/** A planned silence becomes the first occurrence of a weekly schedule. */
export function RepeatLink({ draftState }: { readonly draftState: DraftState }) {
  const { draft, validated, name, isCreatorTyped } = draftState
  const { settings } = useServices()
  const { start, duration } = draft
  const length = (validated.end ?? validated.start) - validated.start
  // From now until 9:00 is a length that nobody has chosen.
  const hasLength = length > 0 && (start ? true : duration.kind === 'for' || duration.kind === 'typed')
  return (
    <Link
      className={buttonClass('text')}
      to="/silences/schedules/new"
      search={{
        filter: formatFilters(draft.chips),
        comment: [draft.comment],
        createdBy: [draft.creator],
        ...(start && { cron: [weeklyRuleAt(start)], start: start.split('T', 1) }),
        ...(hasLength && { duration: [formatDuration(length)] }),
        annotation: draft.annotations
          .filter(({ name }) => name.trim() !== '')
          .map(({ name, text }) => `${name}=${text}`),
        timeZone: [draft.inputZone],
        draft: [name],
      }}
      // The next form cannot tell that the user has typed this name.
      onClick={() => isCreatorTyped && settings.creator.set(draft.creator.trim())}
    >{t`Repeat…`}</Link>
  )
}
