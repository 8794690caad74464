// Makes an ordinary night: nothing fails, and none of Tocsin's own features is on. People silence what was just
// notified, causes come and go, mute times begin, and alerts come back.

import { type Dice, day, hour, minute, tempos } from './dice.ts'
import { defaultTimers } from './generate-realistic.ts'
import { SetupGenerator } from './generate-setup.ts'
import { inOrder } from './generate-steps.ts'
import { postedAlerts, quietTimes, type Scenario, type Setup, type Step } from './scenario.ts'

/** The keys of a configuration that only Tocsin knows, or that cut a message. */
const ownKeys = [
  'hasRota',
  'limit',
  'fallback',
  'remindBefore',
  'sendAcknowledged',
  'notifyResolvedWhenMuted',
  'renotifies',
  'hasLinks',
  'heartbeat',
  'isPart',
  'maxAlerts',
]

export function ordinaryNight(dice: Dice, members: number): Scenario {
  const tempo = members > 1 ? tempos.peers : { ...tempos.hours, ...(!dice.oneIn(3) && defaultTimers) }
  const full = new SetupGenerator(dice, tempo, dice.pick(['alertname', 'team'])).first(false)
  const plain: Setup = JSON.parse(JSON.stringify(full, (key, value) => (ownKeys.includes(key) ? undefined : value)))
  const setup = { ...plain, inhibits: dice.oneIn(2) }
  const stories = storiesOf(dice, setup, members)
  const span = members > 1 ? 10 * minute : 3 * hour
  const steps = Array.from({ length: members > 1 ? 3 : 3 + dice.below(5) }, () => dice.pick(stories)(dice.below(span)))
  const lifetime = dice.pick([30 * day, 30 * day, ...tempo.lifetime])
  return { members, setup, lifetime, isUntimed: dice.oneIn(2), steps: inOrder(steps.flat()) }
}

/** Returns what happens from a time on. */
type Story = (at: number) => readonly Step[]

function storiesOf(dice: Dice, { groupWait, groupInterval }: Setup, members: number): readonly Story[] {
  const pause = () =>
    Math.ceil(groupInterval * dice.pick(members > 1 ? [0.3, 2.3, 3.1] : [0.1, 0.6, 1.3, 2.1, 5.7, 12]))
  const notified = (at: number) => at + groupWait + dice.pick([3, 40, groupInterval + 7])
  const outage = (alert: string, from: number, to: number): readonly Step[] => [
    { at: from, do: 'fire', alert },
    { at: to, do: 'resolve', alert },
    // Prometheus goes on sending a resolved alert.
    ...(dice.oneIn(4) ? [{ at: to + minute, do: 'post again', alert } as const] : []),
  ]
  const comesBack = (alert: string, after: number): readonly Step[] => {
    const at = after + dice.pick([-1, 1, 1, 1]) * Math.min(pause(), after)
    return [...outage(alert, at, at + pause() + pause()), { at: at + pause() + 0.555, do: 'glance' }]
  }
  const silence = (alert: string, at: number, end: number): readonly Step[] => {
    const step = { at, do: 'silence', alert, member: dice.below(members) } as const
    return dice.oneIn(2)
      ? [{ ...step, for: end - at }]
      : [
          { ...step, for: day },
          { at: end, do: 'expire silence', alert },
        ]
  }

  const repaired: Story = (at) => {
    const alert = dice.pick(postedAlerts)
    const silencedAt = notified(at)
    const repairedAt = silencedAt + pause()
    const end = repairedAt + pause()
    return [...outage(alert, at, repairedAt), ...silence(alert, silencedAt, end), ...comesBack(alert, end)]
  }
  const outlasts: Story = (at) => {
    const alert = dice.pick(postedAlerts)
    const silencedAt = notified(at)
    const end = silencedAt + pause()
    return [...outage(alert, at, end + pause()), ...silence(alert, silencedAt, end)]
  }
  const caused: Story = (at) => {
    const causeAt = notified(at)
    const symptomEnd = causeAt + pause()
    const end = Math.max(causeAt + 1, symptomEnd + dice.pick([-1, 1, 1]) * pause())
    return [
      ...outage('DiskFull', at, symptomEnd),
      ...outage('DatabaseDown', causeAt, end),
      ...comesBack('DiskFull', end),
    ]
  }
  const muted: Story = () => {
    // Scenarios begin at noon. Only the routes of the team `db` have time intervals.
    const [from = 0, to = 0] = quietTimes[members > 1 ? 1 : dice.pick([1, 2])].map((time) => time * minute - 12 * hour)
    const alert = dice.pick(['DiskFull', 'DatabaseDown'])
    return [...outage(alert, Math.max(1, from - pause()), from + dice.below(to - from)), ...comesBack(alert, to)]
  }
  const flaps: Story = (at) => {
    const alert = dice.pick(postedAlerts)
    const end = at + pause()
    return [...outage(alert, at, end), ...comesBack(alert, end)]
  }
  return [repaired, repaired, repaired, outlasts, caused, caused, muted, flaps, flaps]
}
