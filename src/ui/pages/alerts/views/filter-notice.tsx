// Says above the alerts that the view or the receiver in the URL does not exist. A filter bar marks invalid matchers
// itself.

import banner from '../../../components/frame/banner.module.css'
import type { FilterFaults } from './filter-faults.ts'

/** Renders nothing if both exist. */
export function FilterNotice({ faults: { unknownNames } }: { readonly faults: FilterFaults }) {
  if (unknownNames.length === 0) return null
  return (
    <p role="alert" className={banner.banner}>
      {unknownNames.join(' ')}
    </p>
  )
}
