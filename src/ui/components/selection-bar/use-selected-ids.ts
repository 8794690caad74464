// The selected lines of a list. They are selected again when the user comes back from another page, such as a form,
// without having changed anything there.

import { useRouter } from '@tanstack/react-router'
import { type Dispatch, type SetStateAction, useEffect, useState } from 'react'
import { useServices } from '../../services.tsx'

type Ids = ReadonlySet<string>

interface LeftSelection {
  readonly ids: Ids
  /** `Toasts.changeCount` when the user left the list. */
  readonly changeCount: number
  /** The position of the list in the browser's history. A link to the list leads to another one. */
  readonly position: number
}

/**
 * Like `useState`.
 * @param path that of the list's page
 */
export function useSelectedIds(path: '/alerts' | '/silences'): readonly [Ids, Dispatch<SetStateAction<Ids>>] {
  const { queries, toasts } = useServices()
  const router = useRouter()
  const [ids, setIds] = useState<Ids>(() => {
    const left = queries.getQueryData<LeftSelection>(['selection', path])
    const isBack = left?.position === router.history.location.state.__TSR_index
    return isBack && left.changeCount === toasts.changeCount ? left.ids : new Set()
  })
  useEffect(
    () =>
      router.subscribe('onBeforeNavigate', ({ fromLocation }) => {
        if (fromLocation?.pathname !== path) return
        const left = { ids, changeCount: toasts.changeCount, position: fromLocation.state.__TSR_index }
        queries.setQueryData<LeftSelection>(['selection', path], left)
      }),
    [router, queries, toasts, path, ids],
  )
  return [ids, setIds]
}
