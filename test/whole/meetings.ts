// Counts how often each feature has met each fault, so that a run shows what it has tried.

import type { Trace } from './trace.ts'

/** A feature meets a fault if it acts within this time after the fault. */
const closeness = 15 * 60_000

/** Returns the pairs that have met in a trace, as `digest|kill`. */
export function meetingsIn(trace: Trace): readonly string[] {
  const faults = Object.entries(faultTimes(trace))
  return Object.entries(featureTimes(trace)).flatMap(([feature, acts]) =>
    faults
      .filter(([, times]) => times.some((time) => acts.some((at) => time <= at && at < time + closeness)))
      .map(([fault]) => `${feature}|${fault}`),
  )
}

/** Formats the number of seeds for each pair as a table. */
export function meetingTable(counts: ReadonlyMap<string, number>): string {
  const pairs = [...counts.keys()].map((pair) => pair.split('|'))
  const [features = [], faults = []] = [0, 1].map((side) => [...new Set(pairs.map((pair) => pair[side] ?? ''))].sort())
  const row = (first: string, cells: readonly unknown[]) =>
    first.padEnd(16) + cells.map((cell) => `${cell}`.padStart(11)).join('')
  const rows = features.map((feature) =>
    row(
      feature,
      faults.map((fault) => counts.get(`${feature}|${fault}`) ?? 0),
    ),
  )
  return [row('', faults), ...rows].join('\n')
}

function featureTimes({ messages, events, scenario }: Trace): Record<string, readonly number[]> {
  const sent = (test: (message: Trace['messages'][number]) => unknown) => messages.filter(test).map(({ at }) => at)
  const confirmed = (kind: string) =>
    events.filter((event) => event.type === 'accepted' && event.kind === kind).map(({ at }) => at)
  return {
    digest: sent(({ isDigest }) => isDigest),
    fallback: sent(({ isFallback }) => isFallback),
    escalation: sent(({ escalatedFrom }) => escalatedFrom),
    heartbeat: sent(({ firing }) => firing.includes('TocsinHeartbeatMissing')),
    notice: sent(({ reminder, firing }) => reminder ?? firing.includes('AlertAcknowledged')),
    part: sent(({ endpoint }) => endpoint.startsWith('pager') && scenario.setup.routes?.[0]?.isPart),
    'dead letter': events.filter(({ type }) => type === 'resent').map(({ at }) => at),
    acknowledgement: confirmed('acknowledgement'),
    silence: confirmed('silence'),
    schedule: confirmed('schedule'),
    rota: sent(({ person }) => person),
    override: confirmed('override'),
  }
}

function faultTimes({ messages, events }: Trace): Record<string, readonly number[]> {
  const answered = (answer: unknown) => messages.filter((message) => message.answer === answer).map(({ at }) => at)
  const happened = (test: (event: Trace['events'][number]) => boolean) => events.filter(test).map(({ at }) => at)
  return {
    refusal: answered(403),
    outage: answered(503),
    throttling: answered(429),
    hang: answered('hang'),
    'status 504': answered(504),
    reload: happened(({ type }) => type === 'reloaded'),
    stop: happened((event) => event.type === 'stopped' && !event.isKilled),
    kill: happened((event) => event.type === 'stopped' && event.isKilled),
    partition: happened(({ type }) => type === 'isolated'),
    'empty disk': happened((event) => event.type === 'started' && event.hasEmptyDisk),
    'no parts': happened((event) => event.type === 'started' && event.lacksParts),
  }
}
