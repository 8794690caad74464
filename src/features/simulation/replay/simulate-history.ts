// Finds out what a configuration would have sent: reads the history, replays its alerts and silences, and compares the
// notifications with those that were sent, or with a replay of the running configuration.

import type { Config } from '../../../alerting/config/config.ts'
import { walkRoutes } from '../../../alerting/routing/route.ts'
import { isoTime } from '../../../api/tocsin/iso-time.ts'
import { type Duration, hour, type Instant } from '../../../model/time/instant.ts'
import type { Clock } from '../../../platform/event-loop/clock.ts'
import {
  caveatNames,
  type WireComposeFailure,
  type WireSimulation,
  type WireSimulationProgress,
  type WireUnrouted,
} from '../schema.ts'
import { UnroutedAlerts } from '../unrouted-alerts.ts'
import { compareWithHistory, tolerance } from './compare-with-history.ts'
import type { HistorySource } from './history-source.ts'
import { inputKinds, type ReplayEntry, readEntries } from './read-entries.ts'
import { type Recording, recordingOf } from './recording.ts'
import { type Replay, replayRecording } from './replay-recording.ts'

/**
 * The replay starts this much earlier than the comparison, so that groups have their timers by then, even if they
 * repeat only daily.
 */
export const warmUp: Duration = 25 * hour

const progressInterval: Duration = 200

export interface SimulateOptions {
  readonly config: Config
  /** If set, a replay of this configuration takes the place of what was sent. */
  readonly running?: Config | undefined
  readonly history: HistorySource
  readonly from: Instant
  readonly to: Instant
  /** The real time. */
  readonly clock: Pick<Clock, 'now'>
  /** After this much real time, a replay ends with what it has found. */
  readonly timeout: Duration
  readonly onProgress: (progress: WireSimulationProgress) => void
}

/** Rejects with an UnusableHistoryError if the history is invalid, or begins after `to`. */
export async function simulateHistory({
  config,
  running,
  history,
  clock,
  timeout,
  onProgress,
  ...range
}: SimulateOptions): Promise<WireSimulation> {
  let deadline = clock.now() + timeout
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
  const recording = recordingOf(entries, { route: (running ?? config).route, until: entries.start + warmUp })
  const { start } = recording
  let replayed = 0
  const replay = async (config: Config): Promise<Replay> => {
    const onStep = (time: Instant): boolean =>
      step('simulating', (replayed + (time - start) / (last - start)) / (running ? 2 : 1))
    const result = await replayRecording(recording, { config, to: last, onStep })
    replayed++
    deadline = clock.now() + timeout
    return result
  }
  const edited = await replay(config)
  const { sent, simulated, failures, stopped, end } = running
    ? againstBaseline(edited, await replay(running))
    : { ...edited, sent: recording.sent }
  const to = Math.min(range.to, end)
  // If the simulation was stopped during the warm-up, that is all there is to show.
  const from = to < range.from ? start : Math.max(range.from, start)
  const isInRange = ({ at }: { readonly at: Instant }): boolean => at >= from && at <= to
  const unrouted = findUnrouted(config, sent.filter(isInRange))
  const compared = entries.entries.filter(isInRange)
  // An override or a request to escalate during the warm-up counts too, because it may lead to a resolution later.
  const causes: Readonly<Record<WireSimulation['caveats'][number], boolean>> = {
    'config changed': hasConfigChanged(entries.entries),
    'receivers failed': compared.some(({ kind }) => kind.endsWith(' failed')),
    cluster: history.isClustered === true,
    'older alerts': recording.hasOlderAlerts,
    overrides: entries.overrides.some(({ startsAt, endsAt }) => Math.max(startsAt, start) < Math.min(endsAt, to)),
    'escalate now': entries.entries.some(({ kind, at }) => kind === 'escalation requested' && at <= to),
  }
  return {
    from: isoTime(from),
    to: isoTime(to),
    ...(stopped && { stopped }),
    events: compared.filter(({ kind }) => inputKinds.includes(kind)).length,
    ...compareWithHistory({ sent, simulated }, { from, to }),
    ...(unrouted.count > 0 && { unrouted }),
    escalations: countEscalations(config, edited.escalations.filter(isInRange)),
    failures,
    caveats: running ? [] : caveatNames.filter((name) => causes[name]),
  }
}

/** Returns what can be compared of two replays: the time before the earlier end, and the failures that are new. */
function againstBaseline(
  edited: Replay,
  running: Replay,
): Omit<Replay, 'escalations' | 'held'> & Pick<Recording, 'sent'> {
  const end = Math.min(edited.end, running.end)
  const beforeEnd = ({ simulated }: Replay): Replay['simulated'] => simulated.filter(({ at }) => at < end)
  const idOf = ({ receiver, integration, error }: WireComposeFailure): string => `${receiver}\n${integration}\n${error}`
  const known = new Set(running.failures.map(idOf))
  const onlyRunningFloods = running.stopped === 'flood' && edited.stopped !== 'flood' && running.end === end
  return {
    sent: beforeEnd(running),
    simulated: beforeEnd(edited),
    failures: edited.failures.filter((failure) => !known.has(idOf(failure))),
    stopped: onlyRunningFloods ? 'running floods' : (edited.stopped ?? running.stopped),
    end,
  }
}

/** Returns the alerts of some notifications that no route of the configuration would take. */
function findUnrouted(config: Config, sent: Recording['sent']): WireUnrouted {
  const unrouted = new UnroutedAlerts(config)
  for (const { labels, at } of new Set(sent.flatMap(({ firing }) => firing)))
    if (unrouted.hasNoRoute(labels)) unrouted.add(labels, at)
  return unrouted.toWire()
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
