// Puts the events of a timeline into lines. Each has its own line, unless the timeline would get too long to read.

import { type Duration, type Instant, minute, second } from '../../../model/time/instant.ts'
import { alertChanges, type TimelineEvent } from './timeline-events.ts'

/** About one screen. */
const wantedLines = 25

/** Similar events that begin within such a time share a line. The shortest that is sufficient applies. */
const windows: readonly Duration[] = [15 * second, minute, 5 * minute]

const automaticKinds: readonly string[] = [...alertChanges, 'notification sent', 'attempt failed']

export type Line = [TimelineEvent, ...TimelineEvent[]]

/** Returns the lines in the order of time. */
export function linesOf(events: readonly TimelineEvent[]): readonly Line[] {
  // An override is recorded just after the shift that it begins.
  const placeOf = ({ at, kind }: TimelineEvent): Instant => (kind.startsWith('override') ? at - 10 : at)
  const sorted = events.toSorted((one, other) => placeOf(one) - placeOf(other))
  let lines = sorted.map((event): Line => [event])
  for (const window of windows) if (lines.length > wantedLines) lines = join(sorted, window, true)
  if (lines.length <= wantedLines) return lines
  const shortest = join(sorted, Math.max(...windows), false)
  return shortest.length <= wantedLines ? shortest : lines
}

/** @param keepsOrder whether no event moves before something that a person has done, or before a handover */
function join(events: readonly TimelineEvent[], window: Duration, keepsOrder: boolean): Line[] {
  const lines: Line[] = []
  const latest = new Map<string, Line>()
  let lastStart: Instant = Number.NEGATIVE_INFINITY
  for (const event of events) {
    // Only what one person does with one note can share a line, so that no note is left out.
    const { kind, details } = event
    const key = JSON.stringify([kind, details.author, details.createdBy, details.comment, details.escalatedFrom])
    const line = latest.get(key)
    // The first alert after a quiet time is often the cause, so it keeps a line of its own.
    const isFirstAlert = kind === 'alert firing' && event.at - lastStart > window
    if (kind === 'alert firing') lastStart = event.at
    if (line !== undefined && event.at - line[0].at <= window) {
      line.push(event)
      continue
    }
    const own: Line = [event]
    lines.push(own)
    if (keepsOrder && !automaticKinds.includes(kind)) latest.clear()
    if (!isFirstAlert) latest.set(key, own)
  }
  return lines
}
