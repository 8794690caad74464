// Turns receivers of a scenario into rotas, and adds overrides and reloads. It has dice of its own, so the rest of the
// scenario stays as it is.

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
    const at = step.at + dice.pick(tempo.gap) + 0.125
    const member = dice.below(scenario.members)
    const removal: Step = { at: at + dice.pick(tempo.gap), member, do: 'remove override' }
    return [
      step,
      { at, member, do: 'override', receiver: dice.pick(names), by: dice.pick(team), for: dice.pick(tempo.silence) },
      ...(dice.oneIn(3) ? [removal] : []),
    ]
  })
  const withPeople = {
    ...scenario,
    sharesAccounts: dice.oneIn(2),
    setup: edit(scenario.setup, team),
    steps: inOrder(steps),
  }
  return dice.oneIn(3) ? withChangedRotas(withPeople, dice, tempo) : withPeople
}

/** Adds reloads that adopt, rename or remove a rota while alerts fire. */
function withChangedRotas(scenario: Scenario, dice: Dice, tempo: Tempo): Scenario {
  const name = dice.pick(scenario.setup.receivers.filter(({ rota }) => rota)).name
  const forms = [undefined, 'renamed', 'removed'] as const
  let form = dice.pick(forms)
  const edit = (setup: Setup): Setup => ({
    ...setup,
    receivers: setup.receivers.map((each) =>
      // As in Alertmanager, a plain receiver that is replaced by another gets nothing more. So it is always `a`.
      each.rota && originalName(each.name) === name
        ? { ...each, rota: { ...each.rota, members: [...new Set(['a', ...each.rota.members])], ...(form && { form }) } }
        : each,
    ),
  })
  const fired = scenario.steps.filter((step) => step.do === 'fire')
  const added = Array.from({ length: fired.length && dice.pick([1, 1, 3]) }, (): Step => {
    return { at: dice.pick(fired).at + dice.pick(tempo.gap) + 0.375, do: 'reload', setup: scenario.setup }
  })
  const first = edit(scenario.setup)
  let { setup } = scenario
  const steps = inOrder([...scenario.steps, ...added]).map((step): Step => {
    if (step.do !== 'reload') return step
    if (added.includes(step)) form = dice.pick(forms.filter((other) => other !== form))
    else setup = step.setup
    return { ...step, setup: edit(setup) }
  })
  return { ...scenario, setup: first, steps }
}
