// Lets the events of a recording happen to a simulated server, and collects what it would have sent.

import type { Config } from '../../../alerting/config/config.ts'
import { isResolvedAt } from '../../../model/alert.ts'
import { integrationName } from '../../../model/integration-name.ts'
import type { Fingerprint } from '../../../model/labels/fingerprint.ts'
import type { LabelSet } from '../../../model/labels/label-set.ts'
import { type Duration, type Instant, second } from '../../../model/time/instant.ts'
import type { WireComposeFailure, WireSimulation } from '../schema.ts'
import type { SimulatedAttempt } from '../simulated-integration.ts'
import { SimulatedServer } from '../simulated-server.ts'
import type { ComparedNotification, Episode, Recording } from './recording.ts'

/**
 * A simulation is a flood if it has this many attempts more than ten for each event and notification of the history.
 */
const spareAttempts = 10_000

/** How many integrations with errors are reported, and how many characters of each error. */
const maxFailures = 100
const maxErrorLength = 1000

/**
 * The alerts of one request are recorded one after the other, up to this far apart, but no group is flushed between
 * them. So timers wait for such events, for a second at most, unless a notification in between shows that they did not.
 */
const maxGapInRequest: Duration = 20

export interface ReplayOptions {
  readonly config: Config
  readonly to: Instant
  /** Called very often, with the simulated time. Returns true if the simulation has taken too long. */
  readonly onStep: (time: Instant) => boolean
}

interface SimulatedNotification extends ComparedNotification {
  readonly groupKey: string
}

export interface Replay {
  readonly simulated: readonly SimulatedNotification[]
  /** The notifications that a rate limit has held for a digest. */
  readonly held: readonly (Pick<SimulatedNotification, 'at' | 'receiver' | 'groupKey'> & {
    readonly alerts: readonly LabelSet[]
  })[]
  readonly failures: readonly WireComposeFailure[]
  /** Each time that alerts of a group have reached a step. */
  readonly escalations: readonly { readonly at: Instant; readonly receiver: string }[]
  readonly stopped: WireSimulation['stopped']
  /** How far the simulation got. */
  readonly end: Instant
}

/** Replays a recording. All simulated services accept their notifications at once. */
export async function replayRecording(
  { start, events, sent }: Recording,
  { config, to, onStep }: ReplayOptions,
): Promise<Replay> {
  const results = new ReplayResults()
  const server = await SimulatedServer.start({ config, start, onAttempt: (attempt) => results.add(attempt) })
  const { clock } = server
  const escalations: Replay['escalations'][number][] = []
  server.bus.on('alerts escalated', ({ receiver }) => escalations.push({ at: clock.now(), receiver }))
  const held: Replay['held'][number][] = []
  server.bus.on('notification held', ({ integration: { receiver }, groupKey, alerts }) =>
    held.push({ at: clock.now(), receiver, groupKey, alerts: alerts.map(({ labels }) => labels) }),
  )
  const maxAttempts = spareAttempts + 10 * (events.length + sent.length)
  let stopped: Replay['stopped']
  const shouldStop = (): boolean => {
    if (results.attempts >= maxAttempts) stopped ??= 'flood'
    if (onStep(clock.now())) stopped ??= 'timeout'
    return stopped !== undefined
  }
  let nextSent = 0
  let timersRanAt = start
  for (const event of events) {
    const sentBefore = nextSent
    while ((sent[nextSent]?.at ?? Number.POSITIVE_INFINITY) < event.at) nextSent++
    const gap = event.at - clock.now()
    if (gap <= maxGapInRequest && nextSent === sentBefore && event.at - timersRanAt < second) {
      clock.suspend(gap)
    } else {
      await clock.advanceTo(event.at, shouldStop)
      timersRanAt = event.at
    }
    if (shouldStop()) break
    if ('silence' in event) {
      await server.setSilence(event.silence)
    } else if ('acknowledged' in event) {
      await server.acknowledge(event.acknowledged, event.endsAt)
    } else if ('noLongerAcknowledged' in event) {
      await server.endAcknowledgement(event.noLongerAcknowledged)
    } else {
      results.episodes.set(event.episode.labels.fingerprint, event.episode)
      await server.postAlert({ ...event.episode, endsAt: event.endsAt })
    }
  }
  await clock.advanceTo(to, shouldStop)
  return {
    simulated: results.simulated,
    held,
    failures: [...results.failures.values()].slice(0, maxFailures),
    escalations,
    stopped,
    end: clock.now(),
  }
}

class ReplayResults {
  /**
   * The latest episode of each alert that the server has received. A digest has copies of the labels, so the keys are
   * fingerprints.
   */
  readonly episodes = new Map<Fingerprint, Episode>()
  readonly simulated: SimulatedNotification[] = []
  readonly failures = new Map<SimulatedAttempt['integration'], WireComposeFailure>()
  attempts = 0

  add({ at, receiver, integration: entry, delivery, error, configError }: SimulatedAttempt): void {
    const integration = integrationName(entry)
    this.attempts++
    if (configError !== undefined) {
      const known = this.failures.get(entry) ?? {
        receiver,
        integration,
        error: configError.slice(0, maxErrorLength),
        count: 0,
      }
      this.failures.set(entry, { ...known, count: known.count + 1 })
    }
    if (error !== undefined) return
    const firing: Episode[] = []
    const resolved: Episode[] = []
    for (const alert of delivery.alerts) {
      const episode = this.episodes.get(alert.labels.fingerprint)
      if (episode === undefined) continue
      // A digest has alerts as they were when they were held, but the history only shows which of them had ended when
      // it was sent.
      const hasEnded = delivery.notification.digestOf ? episode.endedAt < at : isResolvedAt(alert, at)
      if (hasEnded) resolved.push(episode)
      else firing.push(episode)
    }
    this.simulated.push({ at, receiver, integration, groupKey: delivery.notification.groupKey, firing, resolved })
  }
}
