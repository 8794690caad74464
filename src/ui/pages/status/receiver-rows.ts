// Converts the integrations of all receivers to table rows. Failing integrations come first. The functions are pure.

import type { WireReceiverRecord } from '../../../api/tocsin/schema.ts'

type Integration = WireReceiverRecord['integrations'][number]

/**
 * The states of a row in display order. `failing` means that the last notification failed, `failed here` that another
 * replica has delivered since, `partial` that it lost a recipient or a field, `unused` that there was none yet
 * with its current destination, and `empty` that the receiver has no integrations.
 */
const states = ['failing', 'failed here', 'partial', 'working', 'unused', 'empty'] as const

export interface ReceiverRow {
  readonly receiver: string
  /** Undefined for a receiver without integrations. */
  readonly integration: Integration | undefined
  /** For a rota: the member who is on call. */
  readonly onCall?: string
  readonly state: (typeof states)[number]
}

/** Returns the rows sorted by state. Rows with the same state stay in the order of the configuration. */
export function receiverRows(records: readonly WireReceiverRecord[]): readonly ReceiverRow[] {
  const rows = records.flatMap(({ name: receiver, integrations, onCall }): readonly ReceiverRow[] =>
    integrations.length === 0
      ? [{ receiver, integration: undefined, ...(onCall && { onCall }), state: 'empty' }]
      : integrations.map((integration) => ({ receiver, integration, state: stateOf(integration) })),
  )
  return rows.toSorted((a, b) => states.indexOf(a.state) - states.indexOf(b.state))
}

/** Whether the last attempt of this server has failed, wholly or in part. */
export function hasProblem({ state }: Pick<ReceiverRow, 'state'>): boolean {
  return state === 'failing' || state === 'failed here' || state === 'partial'
}

/** Whether a result exists, and is later than another one, which need not exist. */
export function isLater(one: Integration['lastTested'], other: Integration['lastTested']): boolean {
  return one !== undefined && (other === undefined || Date.parse(one.at) > Date.parse(other.at))
}

function stateOf({
  lastSent,
  lastSentByOther,
  lastTested,
  lastChanged,
  lastFailed,
  isUnused,
}: Integration): ReceiverRow['state'] {
  // No notification can end the failure of a receiver that has lost its last route.
  if (isUnused && lastFailed) return 'unused'
  if (lastFailed?.isPartial && lastFailed.at === lastSent?.at) return 'partial'
  if (isLater(lastFailed, lastSent)) return isLater(lastSentByOther, lastFailed) ? 'failed here' : 'failing'
  return [lastSent, lastSentByOther, lastTested].some((each) => each && !isLater(lastChanged, each))
    ? 'working'
    : 'unused'
}
