// Finds out what a configuration would have sent: reads the history, replays its alerts and silences, and compares the
// notifications.

import type { Config } from '../../../alerting/config/config.ts'
import { walkRoutes } from '../../../alerting/routing/route.ts'
import { isoTime } from '../../../api/tocsin/iso-time.ts'
import { type Duration, hour, type Instant } from '../../../model/time/instant.ts'
import type { Clock } from '../../../platform/event-loop/clock.ts'
import type { WireSimulation, WireSimulationProgress } from '../schema.ts'
import { compareWithHistory, tolerance } from './compare-with-history.ts'
import type { HistorySource } from './history-source.ts'
import { inputKinds, type ReplayEntry, readEntries } from './read-entries.ts'
import { recordingOf } from './recording.ts'
import { type Replay, replayRecording } from './replay-recording.ts'

/**
 * The replay starts this much earlier than the comparison, so that groups have their timers by then, even if they
 * repeat only daily.
 */
export const warmUp: Duration = 25 * hour

const progressInterval: Duration = 200

export interface SimulateOptions {
  readonly config: Config
  readonly history: HistorySource
  readonly from: Instant
  readonly to: Instant
  /** The real time. */
  readonly clock: Pick<Clock, 'now'>
  /** After this much real time, the simulation ends with what it has found. */
  readonly timeout: Duration
  readonly onProgress: (progress: WireSimulationProgress) => void
}

/** Rejects with an UnusableHistoryError if the history is invalid, or begins after `to`. */
export async function simulateHistory({
  config,
  history,
  clock,
  timeout,
  onProgress,
  ...range
}: SimulateOptions): Promise<WireSimulation> {
  const deadline = clock.now() + timeout
  let read = 0
  let reportedAt = 0
  /** Reports the progress now and then. Returns whether the time is up. */
  const step = (phase: WireSimulationProgress['phase'], fraction: number): boolean => {
    const now = clock.now()
    if (now - reportedAt >= progressInterval) {
      reportedAt = now
      onProgress({ phase, entries: read, fraction })
    }
    return now >= deadline
  }
  const onEntry = (): void => {
    read++
    step('reading', 0)
  }
  const last = range.to + tolerance
  const entries = await readEntries(history, { from: range.from - warmUp, to: last, onEntry })
  const recording = recordingOf(entries, { route: config.route, until: entries.start + warmUp })
  const { start, sent } = recording
  const onStep = (time: Instant): boolean => step('simulating', (time - start) / (last - start))
  const { simulated, failures, escalations, stopped, end } = await replayRecording(recording, {
    config,
    to: last,
    onStep,
  })
  const to = Math.min(range.to, end)
  // If the simulation was stopped during the warm-up, that is all there is to show.
  const from = to < range.from ? start : Math.max(range.from, start)
  const compared = entries.entries.filter(({ at }) => at >= from && at <= to)
  // An override during the warm-up counts too, because its member may get a resolution later.
  const hasOverrides = entries.overrides.some(
    ({ startsAt, endsAt }) => Math.max(startsAt, start) < Math.min(endsAt, to),
  )
  return {
    from: isoTime(from),
    to: isoTime(to),
    ...(stopped && { stopped }),
    events: compared.filter(({ kind }) => inputKinds.includes(kind)).length,
    ...compareWithHistory({ sent, simulated }, { from, to }),
    escalations: countEscalations(
      config,
      escalations.filter(({ at }) => at >= from && at <= to),
    ),
    failures,
    caveats: [
      ...(hasConfigChanged(entries.entries) ? (['config changed'] as const) : []),
      ...(compared.some(({ kind }) => kind.endsWith(' failed')) ? (['receivers failed'] as const) : []),
      ...(history.isClustered === true ? (['cluster'] as const) : []),
      ...(recording.hasOlderAlerts ? (['older alerts'] as const) : []),
      ...(hasOverrides ? (['overrides'] as const) : []),
    ],
  }
}

/** A step that would never have been reached is listed too. */
function countEscalations({ route }: Config, escalations: Replay['escalations']): WireSimulation['escalations'] {
  const byReceiver = Map.groupBy(escalations, ({ receiver }) => receiver)
  const receivers = new Set(walkRoutes(route).flatMap(({ escalate }) => escalate.map(({ receiver }) => receiver)))
  return Array.from(receivers, (receiver) => ({ receiver, count: byReceiver.get(receiver)?.length ?? 0 }))
}

/** A load that follows other entries counts as a change, unless the previous configuration is known to be the same. */
function hasConfigChanged(entries: readonly ReplayEntry[]): boolean {
  return entries.some(({ kind, hash }) => kind === 'config loaded' && hash !== entries[0]?.hash)
}
