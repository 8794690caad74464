// Makes the steps of a scenario: what clients and people do, and which faults occur.

import { type Dice, day, hour, minute, type Tempo } from './dice.ts'
import type { SetupGenerator } from './generate-setup.ts'
import { missingHeartbeat, pods, postedAlerts, type Setup, type Step } from './scenario.ts'

interface Circumstances {
  readonly dice: Dice
  readonly tempo: Tempo
  readonly members: number
  readonly setup: Setup
  readonly setups: SetupGenerator
}

export function generateSteps(circumstances: Circumstances): readonly Step[] {
  const { dice, tempo, setup } = circumstances
  const { always, optional } = stepMakers(circumstances)
  const makers = [...always, ...optional.filter(() => dice.oneIn(2)).flat()]
  const steps = setup.escalate && setup.groupBy === 'team' && dice.oneIn(3) ? flapAtStep(circumstances) : []
  let at = (steps.at(-1)?.at ?? 0) + dice.pick(tempo.gap)
  for (let bursts = dice.pick(tempo.bursts); bursts > 0; bursts--) {
    for (let count = 8 + dice.below(12); count > 0; count--) {
      steps.push(...dice.pick(makers)(at))
      const gap = dice.pick(tempo.gap)
      // The fraction keeps it apart from flushes.
      if (dice.oneIn(4))
        steps.push({ at: at + dice.below(gap) + 0.555, do: 'glance', member: dice.below(circumstances.members) })
      at += gap
    }
    at += dice.pick(tempo.pause)
  }
  return inOrder(steps)
}

export function inOrder(steps: readonly Step[]): readonly Step[] {
  return steps.toSorted((one, other) => one.at - other.at)
}

/**
 * Two alerts of a group resolve while their step gives no clear answer. One returns just before the step works again,
 * and ends before it is due there. This comes first in a scenario, because only a new group has known flush times.
 */
function flapAtStep({ dice, setup: { groupWait, groupInterval, escalate = [] } }: Circumstances): Step[] {
  const start = 10
  const firstFlush = start + groupWait
  const endFlush = firstFlush + (Math.floor((escalate[0]?.after ?? 0) / groupInterval) + 1) * groupInterval
  const nextFlush = endFlush + groupInterval
  return [
    ...['HighLatency', 'CertExpiry'].flatMap((alert): Step[] => [
      { at: start, do: 'fire', alert },
      { at: endFlush - 3, do: 'resolve', alert },
    ]),
    { at: endFlush - 2, do: 'answer', receiver: 'second', with: dice.pick(['hang', 504]) },
    { at: nextFlush - 2, do: 'fire', alert: 'CertExpiry' },
    { at: nextFlush - 1, do: 'answer', receiver: 'second', with: 200 },
    { at: nextFlush + dice.pick([3, 20]), do: 'resolve', alert: 'CertExpiry' },
  ]
}

const outageAnswers = [403, 403, 'hang', 504, 429, 429, 503, 503, 503, 504, 'hang', 'hang', 'slow', 'slow'] as const

/** Returns a step, and those that undo it later. */
type StepMaker = (at: number) => readonly Step[]

/** A maker that is listed twice is chosen twice as often. */
function stepMakers({ dice, tempo, members, setup: first, setups }: Circumstances): {
  readonly always: readonly StepMaker[]
  readonly optional: readonly (readonly StepMaker[])[]
} {
  let setup = first
  const posted = () => dice.pick(postedAlerts)
  const who = () => (members === 1 ? {} : { member: dice.below(members) })
  const about = () => ({ ...who(), alert: setup.heartbeat && dice.oneIn(5) ? missingHeartbeat : posted() })
  const later = (at: number) => at + dice.pick(tempo.gap) + dice.pick(tempo.gap) + dice.pick(tempo.gap)
  const times = <T>(count: number, make: (index: number) => T) =>
    Array.from({ length: count }, (_, index) => make(index))

  const fire: StepMaker = (at) => [{ at, do: 'fire', alert: posted() }]
  const resolve: StepMaker = (at) => [{ at, do: 'resolve', alert: posted() }]
  const episodeOf = (alert: string, at: number, end = later(at)): readonly Step[] => [
    { at, do: 'fire', alert },
    { at: end, do: 'resolve', alert },
  ]
  const episode: StepMaker = (at) => episodeOf(posted(), at)
  const flap: StepMaker = (at) => {
    const alert = posted()
    const end = later(at)
    return [...episodeOf(alert, at, end), { at: end + dice.pick(tempo.gap), do: 'fire', alert }]
  }
  const dips: StepMaker = (at) => {
    const alert = posted()
    const every = dice.pick(tempo.gap.slice(-4, -1)) + 8
    const gap = dice.pick([1, 6])
    return times(3 + dice.below(5), (index) => episodeOf(alert, at + index * every, at + (index + 1) * every - gap))
      .flat()
      .slice(0, -1)
  }
  const postAgain: StepMaker = (at) => {
    const alert = posted()
    const every = dice.pick(tempo.groupInterval) - 1
    return times(3, (index) => ({ at: at + index * every, do: 'post again', alert }))
  }
  const storm: StepMaker = (at) => {
    const end = later(later(at))
    return pods.slice(dice.below(pods.length)).flatMap((pod) => episodeOf(pod, at, dice.oneIn(3) ? later(at) : end))
  }
  const churn: StepMaker = (at) => {
    const every = dice.pick(tempo.gap.slice(2, 5))
    const start = (index: number) => at + index * every
    return pods.slice(0, 4 + dice.below(5)).flatMap((pod, index) => episodeOf(pod, start(index), start(index + 2) - 1))
  }
  const beat: StepMaker = (at) => [{ at, do: 'fire', alert: 'Watchdog' }]

  const silence: StepMaker = (at) => [{ at, do: 'silence', ...about(), for: dice.pick(tempo.silence) }]
  const editSilence: StepMaker = (at) => [
    dice.oneIn(2)
      ? expireSilence(at, about())
      : { at, do: 'extend silence', ...about(), for: dice.pick(tempo.silence) },
  ]
  const scheduled = posted()
  const schedule: StepMaker = (at) => [
    { at, do: 'schedule', alert: scheduled },
    expireSilence(later(at), { alert: scheduled }),
    { at: later(at), do: 'edit schedule' },
  ]
  const acknowledgeOf = (alert: string, at: number): readonly Step[] => [
    {
      at,
      do: setup.hasLinks && dice.oneIn(2) ? 'follow link' : 'acknowledge',
      ...who(),
      alert,
      ...(!dice.oneIn(3) && { for: dice.pick([...tempo.silence, day]) }),
    },
    ...(dice.oneIn(4) ? [{ at: later(at), do: 'remove acknowledgement', ...who(), alert } as const] : []),
  ]
  const acknowledge: StepMaker = (at) => acknowledgeOf(about().alert, at)
  const answered: StepMaker = (at) => {
    const alert = posted()
    return [{ at, do: 'fire', alert }, ...acknowledgeOf(alert, later(at) + 1)]
  }
  const passedOn: StepMaker = (at) => {
    const alert = posted()
    return [
      { at, do: 'fire', alert },
      { at: later(at) + 0.25, do: 'escalate now', ...who(), alert },
    ]
  }

  /** An alert is sent before an outage, resolves at its start, and returns after the next flush. */
  const flapDuring = (from: number, to: number): readonly Step[] => {
    const firstAt = from - setup.groupWait - setup.groupInterval - 3
    if (firstAt < 0 || to - from <= setup.groupInterval) return []
    const alert = posted()
    return [...episodeOf(alert, firstAt, from + 1), { at: from + setup.groupInterval + 2, do: 'fire', alert }]
  }
  const outageOf =
    (receivers: readonly string[]): StepMaker =>
    (at) => {
      const kind = dice.oneIn(4) && { kind: 'webhook' as const }
      const where = { receiver: dice.pick(receivers), ...kind, ...(dice.oneIn(2) && who()) }
      const end = dice.oneIn(8) ? at + dice.pick(tempo.pause) : later(later(at))
      const answer = dice.pick(outageAnswers)
      return [
        { at, do: 'answer', ...where, with: answer },
        { at: end, do: 'answer', ...where, with: 200 },
        ...(dice.oneIn(2) ? [{ at: end + 2, do: 'resend', ...who() } as const] : []),
        ...(answer === 'hang' || answer === 504 ? flapDuring(at, end) : []),
      ]
    }
  const outage = outageOf(['chat', 'chat', 'chat', 'pager', 'pager', 'sms', 'notices'])
  const reload: StepMaker = (at) => {
    setup = setups.edit(setup)
    // A rolling reload. The others follow with the next reload, their next start, or at the end.
    return [{ at, do: 'reload', setup, ...(dice.oneIn(3) && who()) }]
  }
  const restart: StepMaker = (at) => {
    const member = who()
    const without = dice.pick([undefined, undefined, 'parts', members > 1 ? 'disk' : undefined] as const)
    // Often just after a first notification.
    const hasAlert = dice.oneIn(3)
    const stopAt = at + (hasAlert ? setup.groupWait + 3 : 0)
    return [
      ...(hasAlert ? fire(at) : []),
      { at: stopAt, do: dice.pick(['stop', 'kill']), ...member },
      { at: stopAt + dice.pick(tempo.downtime), do: 'start', ...member, ...(without && { without }) },
    ]
  }
  const partition: StepMaker = (at) => [
    { at, do: 'isolate', ...who() },
    { at: later(at), do: 'heal' },
  ]
  // A read of the past needs the history, which is slow.
  const offsets = [0, 10 * minute, 2 * day, ...(dice.oneIn(4) ? [-hour, -minute] : [])]
  const read: StepMaker = (at) => [
    { at, do: 'read', ...about(), offset: dice.pick(offsets) },
    { at, do: 'look' },
  ]
  return {
    always: [
      fire,
      fire,
      episode,
      episode,
      resolve,
      ...(setup.heartbeat ? [beat, beat] : []),
      ...(setup.escalate ? [answered, dice.pick([answered, outageOf(['second'])])] : []),
    ],
    optional: [
      [flap],
      setup.escalate ? [dips] : [],
      [postAgain],
      setup.groupBy === 'team' && dice.oneIn(2) ? [dice.pick([storm, churn])] : [],
      [silence, silence, editSilence],
      [acknowledge],
      [outage, outage],
      [reload, reload],
      members > 1 ? [restart, restart] : [restart],
      dice.oneIn(4) ? [read] : [],
      dice.oneIn(2) ? [schedule] : [],
      members > 1 ? [partition] : [],
      setup.escalate ? [passedOn] : [],
    ],
  }
}

/**
 * Never in the second in which a schedule begins: a silence that lasts no time takes effect, but is in no view of the
 * oracle.
 */
function expireSilence(at: number, about: { readonly alert: string }): Step {
  return { at: at % 600 === 0 ? at + 0.5 : at, do: 'expire silence', ...about }
}
