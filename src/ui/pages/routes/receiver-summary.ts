// What stands beside a receiver on the Routes page. The function is pure.

import { t } from '@lingui/core/macro'
import type { WireReceiverRecord } from '../../../api/tocsin/schema.ts'
import { receiverRows } from '../status/receiver-rows.ts'

export interface ReceiverSummary {
  /** Its integrations, who is on call, or that it notifies no one. */
  readonly text: string
  readonly notifies: boolean
  /** For a rota, that concerns the member who is on call. */
  readonly isFailing: boolean
  readonly onCall: string | undefined
}

/**
 * Returns the summary of each receiver by its name.
 * @param isNow false if the page evaluates another time, for which it does not know who is on call
 */
export function summarizeReceivers(
  records: readonly WireReceiverRecord[],
  isNow: boolean,
): ReadonlyMap<string, ReceiverSummary> {
  const failing = new Set(receiverRows(records).flatMap(({ receiver, state }) => (state === 'failing' ? receiver : [])))
  const summaryOf = ({ name, integrations, onCall: member }: WireReceiverRecord): ReceiverSummary => {
    const onCall = isNow ? member : undefined
    const kinds = [...new Set(integrations.map((each) => each.name))].join(', ')
    // A receiver is often named after its only integration.
    const own = kinds === name ? '' : kinds || t`notifies no one`
    const text = onCall ? t`${onCall} is on call` : member ? t`rota` : own
    return { text, notifies: member !== undefined || kinds !== '', isFailing: failing.has(onCall ?? name), onCall }
  }
  return new Map(records.map((record) => [record.name, summaryOf(record)]))
}
