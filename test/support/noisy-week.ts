// The alerts of a small team with too many pages, and a player that lets them happen to a whole server in virtual time.

import { mkdir } from 'node:fs/promises'
import type { App } from '../../src/app/create-app.ts'
import { ManualClock } from '../../src/features/simulation/manual-clock.ts'
import { LabelSet } from '../../src/model/labels/label-set.ts'
import { type Duration, day, hour, type Instant, minute } from '../../src/model/time/instant.ts'
import { nextIteration } from '../../src/platform/event-loop/next-iteration.ts'
import { randomNumbers } from './random.ts'
import { loggedHistory } from './storage/history.ts'
import { virtualApp } from './virtual-app.ts'

export const week: Duration = 7 * day

/** A firing, or a silence for these labels. `at` counts from the start of the play. */
export interface Incident {
  readonly labels: Readonly<Record<string, string>>
  readonly at: Duration
  readonly lasts: Duration
  readonly acknowledgedAfter?: Duration
  readonly isSilence?: boolean
}

/** Returns the configuration of the team, whose receivers post to `url`. */
export function teamConfiguration(url: string): string {
  return `route:
  receiver: team-chat
  group_by: [alertname, instance]
  routes:
    - matchers: [team="mainframe"]
      receiver: mainframe
    - matchers: [severity="critical"]
      receiver: on-call
      escalate: [{ after: 30m, receiver: team-lead }]
receivers:
${['team-chat', 'on-call', 'team-lead', 'mainframe'].map((name) => `  - { name: ${name}, webhook_configs: [{ url: '${url}/${name}' }] }`).join('\n')}
`
}

/** Real incidents that have nothing in common, and a maintenance. */
export function calmWeek(): readonly Incident[] {
  const names = ['DiskFull', 'ReplicationLag', 'HighErrorRate', 'QueueStuck', 'BackupFailed', 'HighLatency']
  return [
    ...names.map((alertname, index) => ({
      labels: { alertname, instance: `db-${index + 1}`, severity: 'critical' },
      at: (5 + 27 * index) * hour,
      lasts: (8 + 47 * index) * minute,
      acknowledgedAfter: (3 + 7 * index) * minute,
    })),
    { labels: { alertname: 'NodeReboot' }, at: 2 * day, lasts: 3 * hour, isSilence: true },
    ...times(8, (index) => ({
      labels: warning('NodeReboot', `node-${index}`),
      at: 2 * day + (index + 1) * 15 * minute,
      lasts: 4 * minute,
    })),
  ]
}

/** The calm week, and one alert for each finding of the report. */
export function noisyWeek({ seed = 1, restarts = 60 } = {}): readonly Incident[] {
  const random = randomNumbers(seed)
  /** Returns a time in one of `count` equal parts of the week. */
  const inPart = (index: number, count: number): Duration =>
    Math.round(((index + random(800) / 1000) * week) / count) + 1
  return [
    ...calmWeek(),
    ...times(restarts, (index) => ({
      labels: warning('PodRestart', `checkout-${index % 9}`),
      at: inPart(index, restarts),
      ...(index % 20 === 7
        ? { lasts: 40 * minute, acknowledgedAfter: 9 * minute }
        : { lasts: minute + random(180) * 1000 }),
    })),
    ...times(4, (index) => inPart(index, 4)).flatMap((start) =>
      times(8, (flap) => ({
        labels: warning('LinkDown', 'edge-2'),
        at: start + flap * 24 * minute,
        lasts: (12 + random(5)) * minute,
      })),
    ),
    ...times(3, (index) => inPart(index, 3)).flatMap((start) =>
      times(9, (node) => ({
        labels: warning('TargetDown', `node-${node}`),
        at: start + node * 4000,
        lasts: 22 * minute,
      })),
    ),
    { labels: warning('CertExpiry', 'shop.example.org'), at: hour, lasts: week - 2 * hour },
    ...['SwapInUse', 'LegacyCronLate'].map((alertname) => ({
      labels: { alertname },
      at: 0,
      lasts: (alertname === 'SwapInUse' ? 3 : 1.5) * week,
      isSilence: true,
    })),
    ...times(12, (index) => ({ labels: warning('SwapInUse', 'batch-1'), at: inPart(index, 12), lasts: 2 * hour })),
  ]
}

/** Writes a history into a data directory: a noisy week up to `end`, and a less noisy one before it. */
export async function writeNoisyHistory({
  configFile,
  directory,
  end,
}: {
  readonly configFile: string
  readonly directory: string
  readonly end: Instant
}): Promise<void> {
  await mkdir(directory, { recursive: true })
  const clock = new ManualClock(end - 2 * week, nextIteration)
  const app = await virtualApp([`--config.file=${configFile}`, `--storage.path=${directory}`], {
    clock,
    openHistory: (file) => loggedHistory(file, clock),
  })
  await playWeek(noisyWeek({ seed: 2, restarts: 15 }), { app, clock })
  await playWeek(noisyWeek(), { app, clock })
  await app.close()
}

/** Posts the incidents to a server at their times, and advances its clock by a week. */
export async function playWeek(
  incidents: readonly Incident[],
  { app, clock }: { readonly app: App; readonly clock: ManualClock },
): Promise<void> {
  const start = clock.now()
  const requests = incidents.flatMap((incident) => requestsFor(incident, start)).filter(({ at }) => at < week)
  for (const { at, url, payload } of requests.sort((a, b) => a.at - b.at)) {
    await clock.advanceTo(start + at)
    const { statusCode, body } = await app.server.inject({ method: 'POST', url, payload })
    if (statusCode !== 200) throw new Error(`${url}: ${statusCode} ${body}`)
  }
  await clock.advanceTo(start + week)
}

function requestsFor(
  { labels, at, lasts, acknowledgedAfter, isSilence }: Incident,
  start: Instant,
): readonly { at: Duration; url: string; payload: object }[] {
  const until = (end: Duration) => ({ startsAt: new Date(start + at), endsAt: new Date(start + end) })
  const createdBy = 'on-call'
  if (isSilence) {
    const matchers = Object.entries(labels).map(([name, value]) => ({ name, value, isRegex: false }))
    return [{ at, url: '/api/v2/silences', payload: { matchers, createdBy, comment: 'Known.', ...until(at + lasts) } }]
  }
  const acknowledgement = { createdBy, fingerprints: [LabelSet.fromRecord(labels).fingerprint] }
  return [
    { at, url: '/api/v2/alerts', payload: [{ labels, ...until(at + lasts + hour) }] },
    { at: at + lasts, url: '/api/v2/alerts', payload: [{ labels, ...until(at + lasts) }] },
    ...(acknowledgedAfter === undefined
      ? []
      : [{ at: at + acknowledgedAfter, url: '/api/tocsin/v1/acknowledgements', payload: acknowledgement }]),
  ]
}

function warning(alertname: string, instance: string): Incident['labels'] {
  return { alertname, instance, severity: 'warning' }
}

function times<T>(length: number, make: (index: number) => T): readonly T[] {
  return Array.from({ length }, (_, index) => make(index))
}
