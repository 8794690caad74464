// Shows to whom an alert, or a whole group, is escalated next, and when.

import { t } from '@lingui/core/macro'
import { useQuery } from '@tanstack/react-query'
import type { WireEscalation } from '../../../../features/escalation/schema.ts'
import { minute } from '../../../../model/time/instant.ts'
import type { QueryName } from '../../../api/query-names.ts'
import { formatDuration } from '../../../components/time/format-time.ts'
import { useNow } from '../../../components/time/times.tsx'
import { useServices } from '../../../services.tsx'
import classes from './acknowledgement.module.css'

/** Of several routes of an alert, the one with the earliest step wins. Times in ISO format can be compared as texts. */
function byFingerprint(list: readonly WireEscalation[]): ReadonlyMap<string, WireEscalation> {
  const dueAt = ({ next, reached }: WireEscalation): string => next?.at ?? (reached.length > 0 ? 'never' : 'unstarted')
  const shown = list.filter(
    ({ next, reached, onRequest }) => next?.at !== undefined || reached.length + onRequest.length > 0,
  )
  return new Map(shown.sort((a, b) => (dueAt(a) < dueAt(b) ? 1 : -1)).map((each) => [each.fingerprint, each]))
}

/** The escalations by the fingerprints of their alerts. Undefined until the server has responded. */
export function useEscalations(): ReadonlyMap<string, WireEscalation> | undefined {
  const { client } = useServices()
  return useQuery({
    queryKey: ['escalations' satisfies QueryName],
    queryFn: ({ signal }) => client.readLive<readonly WireEscalation[]>('api/tocsin/v1/escalations', signal),
    select: byFingerprint,
  }).data
}

/** Returns one of the escalations if the badges of all would read the same. */
export function sharedEscalation(all: readonly (WireEscalation | undefined)[]): WireEscalation | undefined {
  const stepOf = (each: WireEscalation | undefined) =>
    each?.next?.at === undefined
      ? each?.reached.at(-1)
      : `${each.next.receiver} ${Math.floor(Date.parse(each.next.at) / minute)}`
  return new Set(all.map(stepOf)).size === 1 ? all[0] : undefined
}

export function NextStepBadge({ next, reached }: WireEscalation) {
  const receiver = next?.at === undefined ? (reached.at(-1) ?? '') : next.receiver
  const now = useNow()
  if (receiver === '') return null
  // Whole minutes, so that the list does not change every second.
  const time = next?.at && formatDuration(Math.max(1, Math.ceil((Date.parse(next.at) - now) / minute)) * minute)
  return (
    <span className={classes.step}>{time ? t`escalates in ${time} to ${receiver}` : t`escalated to ${receiver}`}</span>
  )
}
