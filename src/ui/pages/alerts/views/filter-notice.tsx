// Says above the alerts that the view or the receiver in the URL does not exist, or that the filter does not apply
// yet. A filter bar marks invalid matchers itself.

import { t } from '@lingui/core/macro'
import banner from '../../../components/frame/banner.module.css'
import type { FilterFaults } from './filter-faults.ts'

interface FilterNoticeProps {
  readonly faults: FilterFaults
  /** Whether the alerts on the screen were selected before the last change of the view. */
  readonly isPending?: boolean
}

/** Renders nothing if all is well. */
export function FilterNotice({ faults: { unknownNames }, isPending }: FilterNoticeProps) {
  const texts = isPending
    ? [...unknownNames, t`Still loading. The list does not show your last change yet.`]
    : unknownNames
  if (texts.length === 0) return null
  return (
    <p role="alert" className={banner.banner}>
      {texts.join(' ')}
    </p>
  )
}
