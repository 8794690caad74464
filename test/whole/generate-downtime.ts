// Makes a scenario in which a model of Prometheus posts the alerts, and machines restart while these fire.

import { type Dice, day, minute, tempos } from './dice.ts'
import { chooseFeatures, withOnly } from './generate-realistic.ts'
import { SetupGenerator } from './generate-setup.ts'
import { inOrder } from './generate-steps.ts'
import { postedAlerts, type Scenario, type Step } from './scenario.ts'

export function downtimeScenario(dice: Dice): Scenario {
  const members = dice.pick([1, 1, 1, 2, 2])
  const tempo = {
    ...tempos.peers,
    groupInterval: [minute, 5 * minute],
    escalateAfter: [4 * minute + 3, 15 * minute + 1],
  }
  const features = chooseFeatures(dice)
  const generated = new SetupGenerator(dice, tempo, dice.pick(['alertname', 'team'])).first(
    features.includes('escalation'),
  )
  const { heartbeat: _, ...setup } = withOnly(features, generated)
  const prometheus = {
    interval: dice.pick([15, minute]),
    holds: Object.fromEntries(postedAlerts.map((alert) => [alert, dice.pick([0, 1, 5, 5, 9, 15]) * minute])),
    ...(members > 1 && dice.oneIn(2) && { reaches: dice.below(members) }),
  }
  const downAt = 18 * minute + dice.below(4 * minute)
  const steps = [
    ...postedAlerts.flatMap((alert) => faultsOf(dice, { alert, downAt, members })),
    ...dice.pick(downtimesOf(dice, members))(downAt),
  ]
  const scenario = { members, setup, lifetime: 5 * minute, prometheus, steps: inOrder(steps) }
  if (!dice.oneIn(4)) return scenario
  const holds = { ...prometheus.holds, DiskFull: 0 }
  return { ...scenario, prometheus: { ...prometheus, holds }, steps: inOrder(curedWhileDown(dice, members, downAt)) }
}

/**
 * `DatabaseDown` ends while a machine reboots, or while a replica is away for an hour. Afterwards, `DiskFull` of the
 * same team has two short outages.
 */
function curedWhileDown(dice: Dice, members: number, downAt: number): readonly Step[] {
  const member = dice.below(members)
  const backAt = downAt + (members > 1 ? 70 : dice.pick([2, 6])) * minute
  const firstAt = backAt + minute + dice.below(5 * minute)
  const reboot: readonly Step[] = [
    { at: downAt, do: 'stop prometheus' },
    { at: backAt, do: 'start prometheus' },
  ]
  return [
    { at: 1, do: 'fire', alert: 'DatabaseDown' },
    { at: downAt, do: dice.pick(['stop', 'kill']), member },
    { at: downAt + dice.pick([3, 100]), do: 'resolve', alert: 'DatabaseDown' },
    { at: backAt, do: 'start', member },
    ...(members > 1 ? [] : reboot),
    ...[firstAt, firstAt + 6 * minute].flatMap((at): readonly Step[] => [
      { at, do: 'fire', alert: 'DiskFull' },
      { at: at + dice.pick([90, 3 * minute]), do: 'resolve', alert: 'DiskFull' },
    ]),
  ]
}

/** A fault begins before the downtime or around it, may be answered, and may end and come back. */
function faultsOf(
  dice: Dice,
  { alert, downAt, members }: { readonly alert: string; readonly downAt: number; readonly members: number },
): readonly Step[] {
  const isOld = dice.oneIn(3)
  const at = isOld ? 1 : dice.pick([1 + dice.below(minute), downAt + dice.below(20 * minute) - 6 * minute])
  const end = Math.max(at, downAt) + 1 + dice.below(30 * minute)
  const about = () => ({ alert, member: dice.below(members) })
  const some = (count: number, ...steps: Step[]): readonly Step[] => (dice.oneIn(count) ? steps : [])
  const comesBack = some(3, { at: end + 1 + dice.below(10 * minute), do: 'fire', alert })
  return [
    { at, do: 'fire', alert, ...(isOld && { age: (1 + dice.below(9)) * day }) },
    ...some(3, { at: downAt - 20, do: 'acknowledge', ...about() }),
    ...some(8, { at: downAt - 30, do: 'silence', ...about(), for: dice.pick([5, 20]) * minute }),
    ...some(2, { at: end, do: 'resolve', alert }, ...comesBack),
    { at: downAt + dice.below(30 * minute) + 0.555, do: 'glance', member: dice.below(members) },
  ]
}

function downtimesOf(dice: Dice, members: number): readonly ((at: number) => readonly Step[])[] {
  const all = Array.from({ length: members }, (_, member) => member)
  const length = dice.pick([20, 90, 4 * minute, 10 * minute, 10 * minute, 22 * minute])
  const down = (member: number, at: number, until: number): readonly Step[] => [
    { at, do: dice.pick(['stop', 'kill']), member },
    { at: until, do: 'start', member },
  ]
  const prometheusDown = (at: number): readonly Step[] => [
    { at, do: 'stop prometheus' },
    { at: at + length + dice.pick([2, 40]), do: 'start prometheus' },
  ]
  const oneDown = (at: number) => down(dice.below(members), at, at + length)
  const allDown = (at: number) =>
    all.flatMap((member) =>
      down(member, at + member * dice.pick([2, 70]), at + 75 + length + member * dice.pick([2, 30])),
    )
  const replaced = (at: number) =>
    all.flatMap((member): readonly Step[] => [
      { at: at + member * minute, do: 'stop', member },
      { at: at + member * minute + 10, do: 'start', member, without: 'disk' },
    ])
  const crashLoop = (at: number) => {
    const every = dice.pick([45, 2 * minute])
    const crashes = Array.from({ length: Math.ceil((16 * minute) / every) }, (_, index) => at + index * every)
    return all.flatMap((member) => crashes.flatMap((time) => down(member, time, time + every - 1)))
  }
  const rejections = (at: number) =>
    Array.from({ length: 12 }, (_, index): Step => ({ at: at + index * minute, do: 'be refused', member: members - 1 }))
  return [
    (at) => [...oneDown(at), ...prometheusDown(at)],
    (at) => [...allDown(at), ...prometheusDown(at + 75)],
    (at) => [...prometheusDown(at), ...(dice.oneIn(2) ? rejections(at) : [])],
    oneDown,
    allDown,
    crashLoop,
    ...(members > 1
      ? [(at: number) => [...allDown(at), ...prometheusDown(at + 75), ...replaced(at + length + 3 * minute)]]
      : []),
  ]
}
