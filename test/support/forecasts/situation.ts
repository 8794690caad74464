// A random configuration with a short past, after which Tocsin is asked what it will send. Rotas, steps, planned
// silences and refusals are far more frequent than in real life. The server starts on 5 January 2026, at noon in UTC.

import { LabelSet } from '../../../src/model/labels/label-set.ts'
import { hour, minute, second } from '../../../src/model/time/instant.ts'
import type { Random } from '../random.ts'
import type { withScriptedServices } from '../scripted-services.ts'
import { webhook } from '../timeline/timeline-words.ts'

export type Server = Awaited<ReturnType<typeof withScriptedServices>>

export const noon = Date.UTC(2026, 0, 5, 12)

export const iso = (at: number) => new Date(at).toISOString()

export interface Situation {
  readonly config: { route: object; receivers: object[] }
  readonly alerts: readonly LabelSet[]
  /** The receiver that answers 401, and until when. It never recovers after `now`. */
  readonly refusing: { readonly receiver: string; readonly until: number } | undefined
  /** What is posted, in the order of its times. */
  readonly past: readonly { at: number; path: string; body: object }[]
  readonly now: number
  /** The times about which `explain` is asked. */
  readonly later: readonly number[]
}

export const members = ['a', 'b', 'c']

export function drawSituation(random: Random): Situation {
  const pick = <T>(...items: T[]) => items[random(items.length)] as T
  const sometimes = (percent: number) => random(100) < percent
  const minutes = (from: number, to: number) => (from + random(to - from)) * minute
  // Odd seconds keep the question, and what people do, apart from the flushes.
  const now = noon + pick(minutes(0, 4), minutes(4, 30), minutes(4, 30), minutes(30, 90)) + 17 * second
  const earlier = () => noon + random((now - noon) / minute) * minute + 7 * second
  const soon = () => now - 17 * second + pick(minutes(1, 40), minutes(1, 300))

  const hasRota = sometimes(65)
  const steps = [
    { after: pick('10m', '25m', '45m'), receiver: hasRota ? pick('secondary', 'secondary', 'd') : 'd' },
    { after: pick('1h', '3h'), receiver: 'lead' },
  ].slice(0, pick(0, 0, 1, 2, 2))
  const limited = sometimes(35) ? pick(['a'], members, members, [...members, 'd', 'lead']) : []
  const rate_limit = { notifications: 1, per: pick('30m', '1h', '2h') }
  const mutedFrom = soon()
  const [start_time, end_time] = [mutedFrom, mutedFrom + minutes(2, 180)].map((at) => iso(at).slice(11, 16))
  const rotation = { from: '2026-01-05 12:00', every: pick('1h', '2h', '7h', '7d'), receivers: members }
  const config = {
    route: {
      receiver: hasRota ? 'primary' : 'a',
      routes: [
        {
          group_by: [pick('team', 'alertname')],
          group_wait: pick('0s', '30s', '3m'),
          group_interval: pick('5m', '5m', '12m'),
          repeat_interval: pick('1h', '4h', '4h'),
          ...(steps.length > 0 && { escalate: steps }),
          ...(sometimes(30) && { mute_time_intervals: ['quiet'] }),
        },
      ],
    },
    receivers: [
      { name: 'primary', rota: { rotations: [rotation] } },
      { name: 'secondary', rota: { next_in: 'primary' } },
      ...[...members, 'd', 'lead'].map((name) => ({ ...webhook(name), ...(limited.includes(name) && { rate_limit }) })),
    ],
    time_intervals: [{ name: 'quiet', time_intervals: [{ times: [{ start_time, end_time }] }] }],
    silence_defaults: { renotify: sometimes(15) },
  }

  const past: Situation['past'][number][] = []
  const post = (at: number, path: string, body: object) => past.push({ at, path, body })
  const names = sometimes(limited.length > 0 ? 85 : 45) ? ['AlertA', 'AlertB'] : ['AlertA']
  const alerts = names.map((alertname) => LabelSet.fromRecord({ alertname, team: 'db' }))
  const author = { createdBy: 'ops', comment: 'work' }
  const silence = () => ({
    matchers: [{ name: 'alertname', value: pick(...names, 'Alert.*', 'Other'), isRegex: true }],
    ...author,
    ...(sometimes(30) && { annotations: { tocsin_renotify: 'true' } }),
  })
  const period = (start: number) => ({ startsAt: iso(start), endsAt: iso(start + minutes(2, 150)) })
  for (const [index, labels] of alerts.entries()) {
    const firesAt = index === 0 ? noon : earlier()
    post(firesAt, '/api/v2/alerts', [{ labels: labels.toJSON(), endsAt: iso(noon + 1000 * hour) }])
    const end = sometimes(60) && { endsAt: iso(soon()) }
    const acknowledgement = { fingerprints: [labels.fingerprint], ...author, ...end }
    if (sometimes(18)) post(Math.max(firesAt, earlier()) + second, '/api/tocsin/v1/acknowledgements', acknowledgement)
  }
  const begun = earlier()
  if (sometimes(20)) post(begun, '/api/v2/silences', { ...silence(), ...period(begun) })
  for (let count = pick(0, 0, 1, 1, 2); count > 0; count--)
    post(earlier(), '/api/v2/silences', { ...silence(), ...period(soon()) })
  const daily = new Date(soon())
  const schedule = { cron: `${daily.getUTCMinutes()} ${daily.getUTCHours()} * * *`, duration: pick('20m', '2h') }
  if (sometimes(12)) post(earlier(), '/api/tocsin/v1/schedules', { ...silence(), ...schedule })
  const override = { receiver: pick('a', 'b'), by: 'c', ...period(soon()), ...author }
  if (hasRota && sometimes(30)) post(earlier(), '/api/tocsin/v1/overrides', override)

  const refusal = { receiver: pick('a', 'a', 'b', 'd'), until: sometimes(70) ? Number.POSITIVE_INFINITY : earlier() }
  return {
    config,
    alerts,
    refusing: sometimes(25) ? refusal : undefined,
    past: past.toSorted((one, other) => one.at - other.at),
    now,
    later: [now + minutes(1, 120), now + minutes(120, 900)],
  }
}
