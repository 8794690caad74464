// Makes a scenario from a seed. Every third seed is an ordinary night. Of the others, one in five has a model of
// Prometheus and a downtime, and one in ten disturbs the closing of a silenced incident. Of the rest, an even seed is
// what people really run, and an odd one leaves out only about half of the features and faults, so that the others meet
// often. Some of these have rotas.

import { randomNumbers } from '../support/random.ts'
import { Dice, hour, minute, type Tempo, tempos } from './dice.ts'
import { closingScenario } from './generate-closing.ts'
import { downtimeScenario } from './generate-downtime.ts'
import { ordinaryNight } from './generate-night.ts'
import { chooseFeatures, defaultTimers, withOneFault, withOnly } from './generate-realistic.ts'
import { withRotas } from './generate-rotas.ts'
import { SetupGenerator } from './generate-setup.ts'
import { generateSteps, inOrder } from './generate-steps.ts'
import { postedAlerts, type Scenario, type Step } from './scenario.ts'

/** @param isRealTime whether the scenario is for a cluster in real time, and must be over in minutes */
export function generateScenario(seed: number, isRealTime = false): Scenario {
  const dice = new Dice(randomNumbers(seed))
  const members = isRealTime || seed % 7 === 0 ? dice.pick([2, 2, 2, 3]) : 1
  if (seed % 3 === 0 && !isRealTime) return ordinaryNight(dice, members)
  if ([7, 8].includes(seed % 10) && !isRealTime) return downtimeScenario(dice)
  if ([2, 9].includes(seed % 20) && !isRealTime) return closingScenario(dice)
  const tempo = isRealTime ? tempos.minutes : members > 1 ? tempos.peers : seed % 20 === 5 ? tempos.days : tempos.hours
  const hasRotas = [4, 13, 14].includes(seed % 20) && !isRealTime
  const isRealistic = seed % 2 === 0 && !isRealTime
  const scenario = isRealistic
    ? realisticScenario(dice, members, hasRotas ? 1 : 2)
    : crowdedScenario(dice, members, tempo)
  const refusing = seed % 5 === 1 && !isRealTime ? withRefusals(scenario, seed) : scenario
  return hasRotas ? withRotas(refusing, seed, tempo) : refusing
}

/**
 * Adds a client that is refused once a minute, from shortly before an alert would time out. A cause then meets a new
 * symptom.
 */
function withRefusals(scenario: Scenario, seed: number): Scenario {
  const dice = new Dice(randomNumbers(seed + 3_000_000))
  const { members, steps } = scenario
  const lifetime = Math.min(scenario.lifetime, 20 * minute)
  const at = dice.pick(steps).at + 1
  const refusals = Array.from({ length: dice.pick([3, 10, 25]) }, (_, index): Step => {
    return {
      at: Math.floor(at) + lifetime + (index - 2) * minute + 0.875,
      do: 'be refused',
      member: dice.below(members),
    }
  })
  const alerts: Step[] = [
    { at, do: 'fire', alert: 'DatabaseDown' },
    { at: at + lifetime + dice.pick([-50, 50, 400]), do: 'fire', alert: 'DiskFull' },
  ]
  return { ...scenario, lifetime, steps: inOrder([...steps, ...alerts, ...refusals]) }
}

function crowdedScenario(dice: Dice, members: number, tempo: Tempo): Scenario {
  const setups = new SetupGenerator(dice, tempo, dice.pick(['alertname', 'team']))
  const setup = setups.first(dice.oneIn(members > 1 ? 2 : 3))
  return {
    members,
    setup,
    lifetime: dice.pick(tempo.lifetime),
    isUntimed: dice.oneIn(2),
    ...(dice.oneIn(8) && { startDelay: dice.pick(tempo.fallbackAfter) }),
    steps: generateSteps({ dice, tempo, members, setup, setups }),
  }
}

function realisticScenario(dice: Dice, members: number, features: number): Scenario {
  const tempo = { ...(members > 1 ? tempos.peers : dice.oneIn(4) ? tempos.days : tempos.hours), ...defaultTimers }
  const chosen = chooseFeatures(dice).slice(0, features)
  const setups = new SetupGenerator(dice, tempo, dice.pick(['alertname', 'team']))
  const setup = withOnly(chosen, setups.first(chosen.includes('escalation')))
  const steps = withOneFault(chosen, generateSteps({ dice, tempo, members, setup, setups }), dice)
  return { members, setup, lifetime: dice.pick(tempo.lifetime), isUntimed: dice.oneIn(2), steps }
}

/**
 * Adds questions about random alerts, about the present, the past and the future, and about the last seconds before
 * each kill. Their times have fractions, because the oracle could not say whether a change in the same millisecond came
 * first.
 */
export function withQuestions(scenario: Scenario, seed: number, count: number): Scenario {
  const dice = new Dice(randomNumbers(seed + 1_000_000))
  const { steps, members } = scenario
  const near = (): number => dice.pick(steps).at + dice.below(dice.pick([15, 100, 400, 1500]))
  const fired = steps.flatMap((step) => (step.do === 'fire' && step.alert !== 'Watchdog' ? step.alert : []))
  const ask = (at: number, offset: number, member = dice.below(members)): Step => ({
    at: at + 0.777,
    do: 'explain',
    member,
    offset,
    alert: dice.pick([...fired, ...postedAlerts]),
  })
  const questions = Array.from({ length: count }, (): Step => {
    const one = near()
    const other = near()
    const offset = dice.pick([0, 0, -Math.abs(one - other), -Math.abs(one - other), dice.pick([20, 6 * minute, hour])])
    return ask(offset < 0 ? Math.max(one, other) : one, offset)
  })
  const aboutKills = steps.flatMap(({ at, member = 0, do: what }) => {
    const start = steps.find((step) => step.do === 'start' && step.at >= at && (step.member ?? 0) === member)
    return what === 'kill' && start
      ? [4, 9].map((before) => ask(start.at + 30, at - before - start.at - 30, member))
      : []
  })
  return { ...scenario, steps: inOrder([...steps, ...questions, ...aboutKills]) }
}
