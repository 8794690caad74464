// Leads on from a silence that another one continues. Its link may still be in a ticket or a chat.

import { Trans } from '@lingui/react/macro'
import { useQuery } from '@tanstack/react-query'
import { Link, Navigate, useRouter } from '@tanstack/react-router'
import { useEffect, useState } from 'react'
import { fetchLatestSilence } from '../api/queries.ts'
import type { QueryName } from '../api/query-names.ts'
import { useServices } from '../services.tsx'

/**
 * Opens the running silence that continues this one. Whoever has chosen this one in the web UI, such as in the list of
 * expired silences, stays and gets a link.
 */
export function SuccessorLink({ id }: { readonly id: string }) {
  const { client } = useServices()
  const { history } = useRouter()
  const { data } = useQuery({
    queryKey: ['latest-silence' satisfies QueryName, id],
    queryFn: () => fetchLatestSilence(client, id),
    gcTime: 0,
  })
  const [first = data, setFirst] = useState<typeof data>()
  useEffect(() => setFirst(first), [first])
  if (data === undefined || data.id === id) return null
  const to = { to: '/silences/$silenceId', params: { silenceId: data.id } } as const
  if (data.status.state !== 'expired' && (first?.id !== data.id || !history.canGoBack()))
    return <Navigate {...to} replace />
  return (
    <p role="status">
      <strong>
        <Trans>
          Another silence continues this one. <Link {...to}>Open the new silence</Link>
        </Trans>
      </strong>
    </p>
  )
}
