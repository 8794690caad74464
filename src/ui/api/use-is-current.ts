// Lets a component ask whether its data is current, before it says that there is nothing.

import { useObservable } from '../observable.ts'
import { useServices } from '../services.tsx'
import type { QueryName } from './query-names.ts'

/** Whether the alerts, and the queries with these names, are up to date. A failure of other queries does not count. */
export function useIsCurrent(...names: readonly QueryName[]): boolean {
  const { affected = [] } = useObservable(useServices().connection.state).problem ?? {}
  return affected !== 'all' && !names.some((name) => affected.includes(name))
}
