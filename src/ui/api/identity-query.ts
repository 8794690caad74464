// The query for who the user is. The API client needs it too, for the CSRF token of a session.

import type { QueryClient } from '@tanstack/react-query'
import type { WireIdentity } from '../../api/tocsin/schema.ts'
import type { ApiClient } from './client.ts'
import type { QueryName } from './query-names.ts'

/** Returns the options of the query. */
export function identityQuery(client: ApiClient) {
  return {
    queryKey: ['identity' satisfies QueryName],
    queryFn: () => client.readLive<WireIdentity>('api/tocsin/v1/identity'),
  }
}

/**
 * Returns undefined without a session. With one, asks the server again, because the user may have signed in again in
 * another tab.
 */
export async function currentCsrfToken(client: ApiClient, queries: QueryClient): Promise<string | undefined> {
  const query = identityQuery(client)
  const known = queries.getQueryData<WireIdentity>(query.queryKey)
  if (known !== undefined && known.csrfToken === undefined) return undefined
  return (await queries.fetchQuery({ ...query, staleTime: 0 })).csrfToken
}
