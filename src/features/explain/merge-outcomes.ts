// Joins what the running server knows about an alert with what the history adds: earlier notifications, and the fate of
// an alert that has left its groups.

import { defined, hasReceived, isSameTarget, type Outcome } from './outcome.ts'
import { asRerouted } from './recorded-outcomes.ts'

/**
 * For an alert that fires. The history adds when integrations were notified, also those to which no route leads any
 * more.
 */
export function mergeFiring(live: readonly Outcome[], recorded: readonly Outcome[]): readonly Outcome[] {
  const others = recorded.filter((row) => hasReceived(row) && !live.some((each) => isSameTarget(each, row)))
  return [
    ...live.map((row) => withRecorded(row, recorded)),
    ...others.map((row) =>
      (row.fallbackFor ?? row.escalatedFrom ?? row.rota) === undefined ? asRerouted(row) : settled(row),
    ),
  ]
}

/**
 * For an alert that has ended.
 * @param live the rows of the groups that still have it
 */
export function mergeEnded(live: readonly Outcome[], recorded: readonly Outcome[]): readonly Outcome[] {
  if (recorded.length === 0) return live
  const recordOf = (row: Outcome): Outcome | undefined => recorded.find((each) => isSameTarget(each, row))
  // Prometheus sends a resolved alert again and again, which brings it back into its groups.
  const active = live.filter(
    (row) =>
      (row.state !== 'nothing new' || row.next !== undefined) &&
      row.state !== 'no integrations' &&
      recordOf(row)?.state !== 'end notified',
  )
  const isReplaced = (row: Outcome): boolean =>
    active.some((each) => isSameTarget(row.integration ? each : withoutIntegration(each), row))
  return [
    ...active.map((row) => withRecorded(row, recorded)),
    ...recorded.filter((row) => !isReplaced(row)).map(settled),
  ]
}

function withoutIntegration({ integration: _, ...row }: Outcome): Outcome {
  return row
}

function withRecorded(row: Outcome, recorded: readonly Outcome[]): Outcome {
  // After a reload, a route may have the id that another one had.
  const same = recorded.filter((each) => isSameTarget(each, row))
  const found =
    same.find(hasReceived) ?? same[0] ?? recorded.find((each) => isSameTarget(each, withoutIntegration(row)))
  if (found === undefined) return row
  if (row.cause === 'left out' && found.notifiedAt !== undefined)
    return { ...found, ...defined({ routeId: row.routeId }) }
  if (row.state === 'nothing new' && found.state !== 'waiting' && found.state !== 'nothing new') {
    const { cause: _, ...rest } = row
    return { ...rest, ...settled(found), ...defined({ next: row.next }) }
  }
  const { notifiedAt, sender } = found
  return row.notifiedAt === undefined ? { ...row, ...defined({ notifiedAt, sender }) } : row
}

/** The server is no longer trying what the history last saw it try. */
function settled(row: Outcome): Outcome {
  if (row.state !== 'failing' && row.state !== 'sending') return row
  const { error, at, ...rest } = row
  if (row.notifiedAt !== undefined) return { ...rest, state: 'notified', at: row.notifiedAt, ...defined({ error }) }
  return row.state === 'failing'
    ? { ...row, state: 'not notified', cause: 'failed' }
    : { ...rest, state: 'unknown', cause: 'records missing' }
}
