// Tells a refusal that is the server's answer to a query from one that leaves the screen with old or missing data.

import type { Query, QueryClient } from '@tanstack/react-query'
import { ApiError } from './client.ts'
import type { QueryName } from './query-names.ts'

/** Every server has these, and a screen without them looks empty. */
const essential: readonly unknown[] = ['groups', 'silences', 'schedules', 'rotas'] satisfies QueryName[]

/** These are about an alert, a group or a silence, which may have gone since the last read. */
const transient: readonly unknown[] = ['explanations', 'linked-group', 'latest-silence'] satisfies QueryName[]

/**
 * Whether an error says that the filter is invalid, that the object does not exist, or that the server lacks a feature.
 * The same status is a failure if the query has succeeded before, because its old data stays on the screen. So is any
 * 403, because every role may read all that the page keeps up to date.
 */
export function isExpectedRefusal(error: unknown, query: Query, queries: QueryClient): boolean {
  if (!(error instanceof ApiError) || ![400, 404, 422].includes(error.status)) return false
  const [name, ...parameters] = query.queryKey
  if (error.status === 404 && transient.includes(name)) return true
  // The newest entries are added to the pages of the history, and have no data of their own.
  const data = name === 'latest-history' ? queries.getQueryData(['history', ...parameters]) : query.state.data
  if (data !== undefined) return false
  return !essential.includes(name) || (parameters.length > 0 && [400, 422].includes(error.status))
}
