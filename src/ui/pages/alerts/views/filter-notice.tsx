// Says above the alerts why they may not be those that the user expects: a heartbeat is missing, the view or the
// receiver in the URL does not exist, or the filter does not apply yet. A filter bar marks invalid matchers itself.

import { t } from '@lingui/core/macro'
import { useOperation } from '../../../api/queries.ts'
import banner from '../../../components/frame/banner.module.css'
import { capitalized } from '../../../i18n/formats.ts'
import { missingHeartbeats, missingHeartbeatsText } from '../../status/summarize-problems.ts'
import type { FilterFaults } from './filter-faults.ts'

interface FilterNoticeProps {
  readonly faults: FilterFaults
  /** Whether the alerts on the screen were selected before the last change of the view. */
  readonly isPending?: boolean
}

/** Renders nothing if all is well. */
export function FilterNotice({ faults: { unknownNames }, isPending }: FilterNoticeProps) {
  const heartbeats = missingHeartbeats(useOperation().data ?? {})
  const problem = capitalized(missingHeartbeatsText(heartbeats))
  const texts = [
    ...(heartbeats.length > 0 ? [t`${problem}. Alerts may be firing that are not shown here.`] : []),
    ...unknownNames,
    ...(isPending ? [t`Still loading. The list does not show your last change yet.`] : []),
  ]
  if (texts.length === 0) return null
  return (
    <p role="alert" className={banner.banner}>
      {texts.join(' ')}
    </p>
  )
}
