// Makes a scenario about an incident whose alerts resolve under a silence. The silence may outlast the notification
// log's entry. Faults come at the moments that matter: when that entry expires, while the resolutions wait for the last
// alert, and while they are being sent.

import { type Dice, day, minute, tempos } from './dice.ts'
import { chooseFeatures, withOnly } from './generate-realistic.ts'
import { SetupGenerator } from './generate-setup.ts'
import { inOrder } from './generate-steps.ts'
import { pods, type Scenario, type Setup, type Step } from './scenario.ts'

/** The default of --data.maintenance-interval. */
const maintenanceInterval = 15 * minute

/** Longer than a page waits for a resolution under the same key. */
const slowness = 14

/** The moments of an incident. */
interface Times {
  readonly pagedAt: number
  readonly expiresAt: number
  /** The flush that finds the last alert resolved. A maintenance follows within seconds. */
  readonly closesAt: number
}

export function closingScenario(dice: Dice): Scenario {
  const members = dice.pick([1, 1, 1, 2, 2, 2, 3])
  // A mail server takes five messages at once, so seventeen groups fill its queue.
  const isStorm = members === 1 && dice.oneIn(3)
  const setup = setupOf(dice, isStorm)
  const pagedAt = minute - dice.pick([3, 8, 20])
  const closesAt = pagedAt - minute + maintenanceInterval * dice.pick([1, 3, 3])
  const times = { pagedAt, closesAt, expiresAt: pagedAt + 2 * setup.repeatInterval }
  const alerts = isStorm ? pods : ['DiskFull']
  const last = isStorm || dice.oneIn(2) ? [] : ['DatabaseDown']
  const endsAt = closesAt - dice.pick([10, 40])
  const replacedAt = pagedAt + dice.pick([70, 200])
  // The oracle does not know how long a new page waits in a full queue.
  const faults = faultsOf(dice, { members, setup, times }).slice(0, isStorm ? -1 : undefined)
  const steps: readonly Step[] = [
    ...alerts.map((alert): Step => ({ at: pagedAt - setup.groupWait, do: 'fire', alert })),
    ...[...alerts, ...last].map((alert): Step => ({ at: pagedAt + 30, do: 'silence', alert, for: day })),
    ...alerts.map((alert): Step => ({ at: last.length > 0 ? replacedAt : endsAt, do: 'resolve', alert })),
    ...last.flatMap((alert): Step[] => [
      { at: replacedAt, do: 'fire', alert },
      { at: endsAt, do: 'resolve', alert },
    ]),
    ...(isStorm ? [{ at: endsAt, do: 'answer', receiver: 'chat', with: 'slow' } as const] : []),
    ...new Set(Array.from({ length: isStorm ? dice.below(2) : 1 + dice.below(2) }, () => dice.pick(faults))),
    { at: closesAt + 10 * minute, do: 'look' } as const,
  ].flat()
  const lifetime = 30 * day
  return { members, setup, lifetime, isUntimed: dice.oneIn(2), maintenanceInterval, slowness, steps: inOrder(steps) }
}

function setupOf(dice: Dice, isStorm: boolean): Setup {
  const tempo = { ...tempos.peers, groupWait: [5], repeatInterval: [10 * minute] }
  const chosen = dice.oneIn(3) ? chooseFeatures(dice).slice(0, 1) : []
  const generator = new SetupGenerator(dice, tempo, isStorm || dice.oneIn(5) ? 'alertname' : 'team')
  const { heartbeat, hasLinks, routes, ...setup } = withOnly(chosen, generator.first(chosen.includes('escalation')))
  const mail = { name: 'chat', integrations: [{ kind: 'email', sendResolved: true }] } as const
  return {
    ...setup,
    inhibits: false,
    routes: routes?.length ? routes : [{ team: 'db', receiver: 'pager' }],
    receivers: isStorm ? setup.receivers.with(0, mail) : setup.receivers,
  }
}

/** Returns the steps of each fault that may happen. The last one is a slow resolution that meets a new page. */
function faultsOf(
  dice: Dice,
  { members, setup, times }: Pick<Scenario, 'members' | 'setup'> & { readonly times: Times },
): readonly (readonly Step[])[] {
  const { pagedAt, expiresAt, closesAt } = times
  const answer = (at: number, status: 200 | 403 | 503 | 'slow'): readonly Step[] =>
    ['chat', 'pager'].map((receiver) => ({ at, do: 'answer', receiver, with: status }))
  const restartInTurn = (from: number, without?: 'disk'): readonly Step[] =>
    Array.from({ length: members }, (_, member): Step[] => [
      { at: from + member * 100, do: dice.pick(['stop', 'stop', 'kill']), member },
      { at: from + member * 100 + 20, do: 'start', member, ...(members > 1 && without && { without }) },
    ]).flat()
  const edited = { ...setup, routes: (setup.routes ?? []).map((route) => ({ ...route, spelling: 2 })) }
  const outage = (without?: 'disk'): readonly Step[] => [
    ...answer(closesAt - 30, dice.pick([503, 503, 403])),
    ...restartInTurn(closesAt + 70, without),
    ...answer(closesAt + 6 * minute, 200),
  ]
  const newcomer = dice.pick(['DiskFull', 'DatabaseDown'])
  return [
    restartInTurn(Math.min(expiresAt, closesAt - 6 * minute) + dice.pick([-30, 10, 90])),
    restartInTurn(Math.min(expiresAt + dice.pick([10, 12 * minute]), closesAt - 6 * minute), 'disk'),
    outage('disk'),
    [{ at: pagedAt + 45, do: 'reload', setup: edited }, ...outage()],
    [
      ...answer(closesAt - 5, 'slow'),
      ...answer(closesAt + dice.pick([1, 1, 12]), 200),
      { at: closesAt + 1, do: 'expire silence', alert: newcomer },
      { at: closesAt + dice.pick([2, 7]), do: 'fire', alert: newcomer },
      { at: closesAt + dice.pick([50, 4 * minute]), do: 'resolve', alert: newcomer },
    ],
  ]
}
