// Tells the records whose number grows with the alerts from those that people have entered. The functions are pure.

import type { RecordRow } from '../../platform/records/record-row.ts'

/** The collections that have a record for each alert, group or notification. */
const perAlert =
  /^(?:alert ends|escalations|escalation waits|expired log entries|outbox|passed on|rate-limits|undelivered|withheld alerts)\//

/** The deletions of these are as many as the alerts, whoever has made the records. */
const deletedPerAlert =
  /^(?:acknowledgements|withdrawn acknowledgements|standing acknowledgements|dead letters|delayed alerts|open digests)\//

/** Whether Tocsin has made a row by itself. */
export function isDerived({ key, json }: RecordRow): boolean {
  return perAlert.test(key) || (json === '' && deletedPerAlert.test(key))
}

/** Returns the fingerprint of the alert whose end a row records, if it does. */
export function endedAlertOf({ key }: RecordRow): string | undefined {
  return /^alert ends\/(.*)/.exec(key)?.[1]
}

/**
 * Whether a derived row is of use to a replica that has only some alerts.
 * @param isKnown whether the replica has the alert with a fingerprint, the escalating group with an id, or the group
 * with a key
 */
export function concernsKnown({ key, json }: RecordRow, isKnown: (name: string) => boolean): boolean {
  const [collection = ''] = key.split('/', 1)
  if (json === '') return false
  // Their keys begin with that of their group.
  if (['expired log entries', 'undelivered', 'withheld alerts'].includes(collection))
    return key.matchAll(/\}/g).some(({ index }) => isKnown(key.slice(collection.length + 1, index + 1)))
  // A notice is about no stored alert, and the counts of a rate limit are as few as the limit allows.
  if (collection === 'rate-limits' || (collection === 'outbox' && !json.includes('"origin":'))) return true
  return key.matchAll(/\/([0-9a-f]{16})\b/g).some(([, name = '']) => isKnown(name))
}
