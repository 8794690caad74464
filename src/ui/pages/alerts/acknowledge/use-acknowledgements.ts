// Reads and changes the acknowledgements on the server.

import { t } from '@lingui/core/macro'
import { useQuery } from '@tanstack/react-query'
import type { WireAcknowledgement, WirePostableAcknowledgement } from '../../../../features/acknowledgements/schema.ts'
import { minute } from '../../../../model/time/instant.ts'
import { failureText } from '../../../api/failure-text.ts'
import type { QueryName } from '../../../api/query-names.ts'
import { useServices } from '../../../services.tsx'
import { alertsText, keptText } from './acknowledgement-texts.ts'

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

/** The acknowledgements that the chosen alerts had when the user chose them. */
export interface SeenAcknowledgements {
  /** Those that the user means to change. The server keeps any that is newer. */
  readonly replaced?: readonly WireAcknowledgement[]
  /** Those of colleagues, whose alerts the page has left out of the request. */
  readonly skipped?: readonly WireAcknowledgement[]
}

type AcknowledgementVersion = Pick<WireAcknowledgement, 'fingerprint' | 'labels' | 'createdAt'>

interface AcknowledgementChanges {
  /** Rejects with an ApiError. */
  save(change: WirePostableAcknowledgement & SeenAcknowledgements): Promise<void>
  /** Reports its own failure. */
  remove(acknowledgements: readonly AcknowledgementVersion[]): void
}

/** The version of an alert without an acknowledgement. Every acknowledgement is newer. */
const noVersion = '1970-01-01T00:00:00.000Z'

type Send = (batch: readonly string[], basedOn: string) => Promise<readonly WireAcknowledgement[] | undefined>

/** Returns functions that make a change, and confirm it with a toast. */
export function useAcknowledgementChanges(): AcknowledgementChanges {
  const { client, queries, toasts } = useServices()
  const inBatches = async (fingerprints: readonly string[], seen: readonly AcknowledgementVersion[], send: Send) => {
    // The user has seen them all at one moment, so any later change is newer than the newest of them.
    const basedOn =
      seen
        .map(({ createdAt }) => createdAt)
        .sort()
        .at(-1) ?? noVersion
    const results: WireAcknowledgement[] = []
    try {
      for (let start = 0; start < fingerprints.length; start += batchSize)
        results.push(...((await send(fingerprints.slice(start, start + batchSize), basedOn)) ?? []))
    } finally {
      for (const name of ['acknowledgements', 'explanations', 'linked-group'] satisfies QueryName[])
        void queries.invalidateQueries({ queryKey: [name] })
    }
    return results
  }
  const remove: AcknowledgementChanges['remove'] = (seen) => {
    const query = (batch: readonly string[]) => new URLSearchParams(batch.map((each) => ['fingerprint', each]))
    const send: Send = (batch, basedOn) => client.request(`${path}?${query(batch)}`, { method: 'DELETE', basedOn })
    inBatches(
      seen.map(({ fingerprint }) => fingerprint),
      seen,
      send,
    ).then(
      (kept) => {
        const remaining = byFingerprint(kept)
        const removed = seen.filter(({ fingerprint }) => !remaining.has(fingerprint))
        if (removed.length === 0) return toasts.failed(keptText(kept))
        const alerts = alertsText(removed)
        toasts.done(`${t`Reminders will resume for ${alerts}.`} ${keptText(kept)}`.trim())
      },
      (error) => toasts.failed(failureText(error)),
    )
  }
  const save: AcknowledgementChanges['save'] = async ({ replaced = [], skipped = [], ...body }) => {
    const results = await inBatches(body.fingerprints, replaced, (fingerprints, basedOn) =>
      client.request(path, { method: 'POST', body: { ...body, fingerprints }, basedOn }),
    )
    const made = results.filter(({ kept }) => !kept)
    const leftOut = keptText([...results.filter(({ kept }) => kept), ...skipped])
    if (made.length === 0 && leftOut !== '') return toasts.failed(leftOut)
    const undo = replaced.length === 0 ? { label: t`Undo`, run: () => remove(made) } : undefined
    const alerts = alertsText(made)
    toasts.done(`${t`Acknowledged ${alerts}.`} ${leftOut}`.trim(), undo)
  }
  return { save, remove }
}
