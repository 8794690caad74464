// Turns receivers of a scenario into rotas, and adds overrides. It has dice of its own, so the rest of the scenario stays as it is.

import { randomNumbers } from '../support/random.ts'
import { Dice, type Tempo } from './dice.ts'
import { inOrder } from './generate-steps.ts'
import { originalName, people, type Scenario, type Setup, type Step } from './scenario.ts'

export function withRotas(scenario: Scenario, seed: number, tempo: Tempo): Scenario {
  const dice = new Dice(randomNumbers(seed + 2_000_000))
  const names = ['chat', ...['pager', 'second', 'sms'].filter(() => dice.oneIn(2))]
  // The odd seconds keep handovers apart from the other times.
  const every = 3 * dice.pick(tempo.gap.slice(-3)) + 17
  const edit = (setup: Setup, members: readonly string[]): Setup => ({
    ...setup,
    receivers: setup.receivers.map((each) =>
      names.includes(originalName(each.name)) ? { ...each, rota: { every, members } } : each,
    ),
  })
  const team = people.slice(0, 3)
  const steps = scenario.steps.flatMap((step): readonly Step[] => {
    if (step.do === 'reload') return [{ ...step, setup: edit(step.setup, dice.pick([team, people, people.slice(1)])) }]
    if (step.do !== 'fire' || !dice.oneIn(6)) return [step]
    const [at, member] = [step.at + dice.pick(tempo.gap) + 0.125, dice.below(scenario.members)]
    const removal: Step = { at: at + dice.pick(tempo.gap), member, do: 'remove override' }
    return [
      step,
      { at, member, do: 'override', receiver: dice.pick(names), by: dice.pick(team), for: dice.pick(tempo.silence) },
      ...(dice.oneIn(3) ? [removal] : []),
    ]
  })
  return { ...scenario, setup: edit(scenario.setup, team), steps: inOrder(steps) }
}
