// Reads and changes the acknowledgements on the server.

import { plural, t } from '@lingui/core/macro'
import { useQuery } from '@tanstack/react-query'
import type { WireAcknowledgement, WirePostableAcknowledgement } from '../../../../features/acknowledgements/schema.ts'
import { minute } from '../../../../model/time/instant.ts'
import { failureText } from '../../../api/failure-text.ts'
import type { QueryName } from '../../../api/query-names.ts'
import { useServices } from '../../../services.tsx'

const path = 'api/tocsin/v1/acknowledgements'

/** The number of alerts in one request. Proxies limit the length of URLs. */
const batchSize = 200

const byFingerprint = (list: readonly WireAcknowledgement[]) => new Map(list.map((each) => [each.fingerprint, each]))

/** The acknowledgements by the fingerprints of their alerts. Undefined until the server has responded. */
export function useAcknowledgements(): ReadonlyMap<string, WireAcknowledgement> | undefined {
  const { client } = useServices()
  return useQuery({
    queryKey: ['acknowledgements' satisfies QueryName],
    queryFn: ({ signal }) => client.readLive<readonly WireAcknowledgement[]>(path, signal),
    select: byFingerprint,
    // The live stream does not report that an acknowledgement has reached its end.
    refetchInterval: ({ state }) => state.data?.some(({ endsAt }) => endsAt !== undefined) === true && minute / 4,
  }).data
}

/**
 * Returns functions that make a change, and confirm it with a toast. `save` rejects with an ApiError, and `remove`
 * reports its own failure.
 */
export function useAcknowledgementChanges() {
  const { client, queries, toasts } = useServices()
  const inBatches = async (fingerprints: readonly string[], send: (batch: readonly string[]) => Promise<void>) => {
    for (let start = 0; start < fingerprints.length; start += batchSize)
      await send(fingerprints.slice(start, start + batchSize))
    for (const name of ['acknowledgements', 'explanations', 'linked-group'] satisfies QueryName[])
      void queries.invalidateQueries({ queryKey: [name] })
  }
  const remove = (fingerprints: readonly string[]): void => {
    const query = (batch: readonly string[]) => new URLSearchParams(batch.map((each) => ['fingerprint', each]))
    inBatches(fingerprints, (batch) => client.request(`${path}?${query(batch)}`, { method: 'DELETE' })).then(
      () => toasts.done(t`Reminders will resume.`),
      (error) => toasts.failed(failureText(error)),
    )
  }
  const save = async (body: WirePostableAcknowledgement): Promise<void> => {
    const known = byFingerprint(queries.getQueryData(['acknowledgements' satisfies QueryName]) ?? [])
    let count = 0
    await inBatches(body.fingerprints, async (fingerprints) => {
      count += (await client.request<readonly unknown[]>(path, { method: 'POST', body: { ...body, fingerprints } }))
        .length
    })
    const isNew = !body.fingerprints.some((each) => known.has(each))
    const undo = isNew ? { label: t`Undo`, run: () => remove(body.fingerprints) } : undefined
    toasts.done(plural(count, { one: 'Acknowledged # alert.', other: 'Acknowledged # alerts.' }), undo)
  }
  return { save, remove }
}
