// Heartbeats: an alert fires while an expected one stays away, and a URL is requested while groups are flushed.

import { isoTime } from '../../api/tocsin/iso-time.ts'
import { type HeartbeatStates, missingHeartbeatName } from '../../model/heartbeat.ts'
import type { LabelSet } from '../../model/labels/label-set.ts'
import { matchAll } from '../../model/matchers/matcher.ts'
import { formatDuration } from '../../model/time/duration.ts'
import { Counter, gauge } from '../../platform/telemetry/instruments.ts'
import type { Contribution, Services } from '../feature.ts'
import { Heartbeats } from './heartbeats.ts'
import { WireHeartbeats } from './schema.ts'

type Needs = Pick<
  Services,
  | 'clock'
  | 'bus'
  | 'logger'
  | 'network'
  | 'externalURL'
  | 'records'
  | 'alerts'
  | 'silences'
  | 'coordinator'
  | 'membership'
>

export function heartbeatsFeature({ logger, silences, coordinator, membership, ...needs }: Needs): Contribution {
  const heartbeats = new Heartbeats({
    ...needs,
    config: () => coordinator.config,
    dispatchProblem: () => coordinator.current.dispatcher.findProblem(),
    isSettling: () => membership.turns.settling() !== undefined,
  })
  const outbound = new Counter({
    name: 'tocsin_outbound_heartbeats_total',
    help: 'The total number of outbound heartbeats that were sent, have failed, or were withheld.',
    labels: ['result'],
  })
  const missing = gauge({
    name: 'tocsin_heartbeat_missing',
    help: 'Whether an expected heartbeat is missing.',
    read: () =>
      heartbeats.states.expected.map(({ name, isMissing }) => ({
        labels: { heartbeat: name },
        value: Number(isMissing),
      })),
  })
  const isSilenced = (labels: LabelSet): boolean => silences.silencedBy(labels, needs.clock.now()).length > 0
  let loggedProblem: string | undefined
  return {
    metrics: [outbound, missing],
    counts: { 'outbound heartbeat attempted': ({ result }) => outbound.add(1, result) },
    logLines: {
      'heartbeat changed': ({ name: heartbeat, isMissing }) => {
        if (isMissing) logger.warn('A heartbeat is missing', { heartbeat })
        else logger.info('A heartbeat is no longer missing', { heartbeat })
      },
      'outbound heartbeat attempted': ({ result, problem }) => {
        if (problem === loggedProblem) return
        loggedProblem = problem
        if (problem === undefined) logger.info('The outbound heartbeat is sent again')
        else logger.warn('The outbound heartbeat was not sent', { result, err: problem })
      },
    },
    operation: { fields: WireHeartbeats.entries, read: () => wireHeartbeats(heartbeats.states, isSilenced) },
    explanation: { explain: (labels) => ({ sentences: heartbeatSummary(labels, heartbeats.states) }) },
    dispose: () => heartbeats[Symbol.dispose](),
  }
}

function wireHeartbeats(
  { expected, outbound }: HeartbeatStates,
  isSilenced: (labels: LabelSet) => boolean,
): WireHeartbeats {
  const heartbeats = expected.map(({ matchers, lastReceived, labels, ...state }) => ({
    ...state,
    ...(state.isMissing && isSilenced(labels) && { isSilenced: true }),
    matchers: matchers.map(String),
    ...(lastReceived !== undefined && { lastReceived: isoTime(lastReceived) }),
  }))
  const outboundHeartbeat = outbound && {
    interval: outbound.interval,
    ...(outbound.lastSent !== undefined && { lastSent: isoTime(outbound.lastSent) }),
    ...(outbound.problem !== undefined && { problem: outbound.problem }),
  }
  return { ...(heartbeats.length > 0 && { heartbeats }), ...(outboundHeartbeat && { outboundHeartbeat }) }
}

/** Says which heartbeats an alert counts as, or which missing heartbeat it reports. */
function heartbeatSummary(labels: LabelSet, { expected }: HeartbeatStates): readonly string[] {
  const isReport = labels.get('alertname') === missingHeartbeatName
  return expected
    .filter(({ name, matchers }) => (isReport ? labels.get('heartbeat') === name : matchAll(matchers, labels)))
    .map(({ name, expectEvery, lastReceived }) => {
      const role = isReport ? 'Tocsin fires this alert in the absence of' : 'This alert counts as'
      const last = lastReceived === undefined ? 'has never arrived' : `last arrived at ${isoTime(lastReceived)}`
      return `${role} the heartbeat ${name}, which is expected every ${formatDuration(expectEvery)} and ${last}.`
    })
}
