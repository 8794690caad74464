// The form pauses live updates, so alerts may have begun to fire that its button does not count.

import { plural } from '@lingui/core/macro'
import { useRef } from 'react'
import type { WireGroups } from '../../../api/tocsin/schema.ts'
import { setAllGroups } from '../../api/queries.ts'
import { useServices } from '../../services.tsx'
import { createPreview, type Preview } from './preview.ts'

/**
 * Returns a function that resolves with a warning if the silence now matches more alerts than the preview has, which is
 * then refreshed. It warns only once, and not if the alerts cannot be read, because neither may keep the user from
 * silencing a storm.
 */
export function useRecount({ sets, matching }: Preview): () => Promise<string | undefined> {
  const services = useServices()
  const hasWarned = useRef(false)
  return async () => {
    if (hasWarned.current) return undefined
    const present = await services.client.request<WireGroups>('api/tocsin/v1/groups').catch(() => undefined)
    if (present === undefined) return undefined
    const chosen = matching.map(({ fingerprint }) => fingerprint)
    const added = createPreview(sets, present.alerts, { chosen }).extra.size
    if (added === 0) return undefined
    hasWarned.current = true
    await setAllGroups(services, present)
    return plural(added, {
      one: 'Not saved yet: # more matching alert has started firing. Check the preview, and submit again.',
      other: 'Not saved yet: # more matching alerts have started firing. Check the preview, and submit again.',
    })
  }
}
