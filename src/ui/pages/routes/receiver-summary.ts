// What stands beside a receiver on the Routes page. The function is pure.

import { t } from '@lingui/core/macro'
import type { WireReceiverRecord } from '../../../api/tocsin/schema.ts'
import { receiverRows } from '../status/receiver-rows.ts'
import type { Health } from './route-answers.ts'

export interface ReceiverSummary {
  /** Its integrations, who is on call, or that it notifies no one. */
  readonly text: string
  readonly notifies: boolean
  /** For a rota, that concerns the member who is on call. */
  readonly health: Health
  /** As in the configuration, so it may be a rota. */
  readonly fallback: string | undefined
}

/**
 * Returns the summary of each receiver by its name.
 * @param isNow false if the page evaluates another time, for which the records do not say who is on call
 */
export function summarizeReceivers(
  records: readonly WireReceiverRecord[],
  isNow: boolean,
): ReadonlyMap<string, ReceiverSummary> {
  const rows = Map.groupBy(receiverRows(records), ({ receiver }) => receiver)
  const healthOf = (receiver: string): Health => {
    const failing = rows.get(receiver)?.map(({ state }) => state === 'failing') ?? []
    return failing.includes(true) ? (failing.includes(false) ? 'partly failing' : 'failing') : 'working'
  }
  const summaryOf = ({ name, integrations, onCall: member, fallback }: WireReceiverRecord): ReceiverSummary => {
    const onCall = isNow ? member : undefined
    const kinds = [...new Set(integrations.map((each) => each.name))].join(', ')
    // A receiver is often named after its only integration.
    const own = kinds === name ? '' : kinds || t`notifies no one`
    const text = onCall ? t`${onCall} is on call` : member ? t`rota` : own
    const notifies = member !== undefined || kinds !== ''
    return { text, notifies, health: healthOf(onCall ?? name), fallback: fallback?.receiver }
  }
  return new Map(records.map((record) => [record.name, summaryOf(record)]))
}
