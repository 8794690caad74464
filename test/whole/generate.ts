// Makes a scenario from a seed. Each seed leaves out about half of the features and faults, so that the others meet more often.

import { type Random, randomNumbers } from '../support/random.ts'
import {
  type Integration,
  missingHeartbeat,
  originalName,
  postedAlerts,
  type Receiver,
  type Route,
  type Scenario,
  type Setup,
  type Step,
  stepReceivers,
} from './scenario.ts'

const minute = 60
const hour = 3600
const day = 86_400

/** The times from which a scenario chooses. Peers exchange messages even when nothing happens, so their scenarios are denser and shorter. */
const hours = {
  groupWait: [5, 30],
  groupInterval: [minute, 5 * minute, 5 * minute],
  repeatInterval: [hour, 4 * hour],
  fallbackAfter: [2 * minute, 10 * minute],
  escalateAfter: [47, 4 * minute + 3, 15 * minute + 1],
  per: [10 * minute, hour],
  heartbeat: [30 * minute, 2 * hour],
  lifetime: [20 * minute, 3 * hour, 30 * day],
  silence: [3 * minute, 20 * minute, 2 * hour],
  gap: [2, 7, 32, 45, 90, 200, 400, 1300],
  pause: [20 * minute, hour],
  downtime: [0, 0, 20, 10 * minute, 5.5 * hour],
  bursts: [1, 1, 2],
}

const tempos = {
  hours,
  days: {
    ...hours,
    groupInterval: [5 * minute],
    pause: [3 * hour, 10 * hour, day],
    downtime: [0, 5.5 * hour, 2 * day],
    bursts: [2, 3],
  },
  peers: {
    groupWait: [5, 30],
    groupInterval: [minute],
    repeatInterval: [10 * minute, 4 * hour],
    fallbackAfter: [minute, 3 * minute],
    escalateAfter: [47, 2 * minute + 3],
    per: [3 * minute, 5 * minute],
    heartbeat: [4 * minute],
    lifetime: [4 * minute, 30 * day, 30 * day],
    silence: [3 * minute, 20 * minute],
    gap: [2, 7, 32, 45, 70, 130],
    pause: [minute],
    downtime: [0, 20, 3 * minute, 22 * minute],
    bursts: [1],
  },
  minutes: {
    groupWait: [1, 2],
    groupInterval: [4],
    repeatInterval: [40, hour],
    fallbackAfter: [15],
    escalateAfter: [6, 11],
    per: [15],
    heartbeat: [20],
    lifetime: [30, 30 * day],
    silence: [10, minute],
    gap: [2, 3, 5],
    pause: [2],
    downtime: [0, 5, 15],
    bursts: [1],
  },
}

type Tempo = typeof hours

/** @param isRealTime whether the scenario is for a cluster in real time, and must be over in minutes */
export function generateScenario(seed: number, isRealTime = false): Scenario {
  const dice = new Dice(randomNumbers(seed))
  const members = isRealTime || seed % 10 === 0 ? dice.pick([2, 2, 3]) : 1
  const tempo = isRealTime ? tempos.minutes : members > 1 ? tempos.peers : seed % 10 === 5 ? tempos.days : tempos.hours
  const setup = generateSetup(dice, tempo)
  const steps = generateSteps({ dice, tempo, members, setup })
  const scenario = { members, setup, lifetime: dice.pick(tempo.lifetime), isUntimed: dice.oneIn(2), steps }
  return dice.oneIn(3) ? withEscalation(scenario, dice, tempo) : scenario
}

/** Adds escalation steps, which some reloads change, outages of their receivers, and acknowledgements. */
function withEscalation(scenario: Scenario, dice: Dice, tempo: Tempo): Scenario {
  const receivers = stepReceivers.map(
    (name): Receiver => ({
      name,
      integrations: generateIntegrations(dice, scenario.setup.groupBy),
      ...(name === 'second' &&
        dice.oneIn(3) && { fallback: { receiver: 'deputy', after: dice.pick(tempo.fallbackAfter) } }),
      ...(dice.oneIn(5) && { limit: generateLimit(dice, tempo) }),
      ...(dice.oneIn(4) && { sendAcknowledged: true }),
    }),
  )
  const generate = () => {
    const after = dice.pick(tempo.escalateAfter)
    return [
      { after, receiver: 'second' },
      { after: after + dice.pick(tempo.escalateAfter), receiver: 'lead' },
    ]
  }
  let escalate = generate()
  const extended = (setup: Setup): Setup => ({ ...setup, escalate, receivers: [...setup.receivers, ...receivers] })
  const setup = extended(scenario.setup)
  const steps = scenario.steps.flatMap((step): readonly Step[] => {
    const soon = step.at + dice.pick(tempo.gap) + dice.pick(tempo.gap) + 1
    if (step.do === 'reload') {
      if (dice.oneIn(3)) escalate = generate().slice(dice.below(3))
      return [{ ...step, setup: extended(step.setup) }]
    }
    if (step.do !== 'fire' || step.alert === 'Watchdog') return [step]
    const member = scenario.members === 1 ? {} : { member: dice.below(scenario.members) }
    if (dice.oneIn(4))
      return [step, { at: soon, do: 'acknowledge', ...member, alert: step.alert, for: dice.pick(tempo.silence) }]
    if (!dice.oneIn(5)) return [step]
    return [
      step,
      { at: step.at, do: 'answer', receiver: 'second', with: dice.pick([403, 503, 'hang', 'slow']) },
      { at: soon + dice.pick(tempo.escalateAfter), do: 'answer', receiver: 'second', with: 200 },
    ]
  })
  return { ...scenario, setup, steps: steps.sort((one, other) => one.at - other.at) }
}

/**
 * Adds 100 questions about random alerts, about the present, the past and the future. Their times have fractions, because the oracle could not
 * say whether a change in the same millisecond came first.
 */
export function withQuestions(scenario: Scenario, seed: number): Scenario {
  const dice = new Dice(randomNumbers(seed + 1_000_000))
  const { steps, members } = scenario
  const near = (): number => dice.pick(steps).at + dice.below(dice.pick([15, 100, 400, 1500]))
  const fired = steps.flatMap((step) => (step.do === 'fire' && step.alert !== 'Watchdog' ? step.alert : []))
  const questions = Array.from({ length: 100 }, (): Step => {
    const [one, other] = [near(), near()]
    const offset = dice.pick([0, 0, -Math.abs(one - other), -Math.abs(one - other), dice.pick([20, 6 * minute, hour])])
    const at = (offset < 0 ? Math.max(one, other) : one) + 0.777
    return { at, do: 'explain', member: dice.below(members), alert: dice.pick([...fired, ...postedAlerts]), offset }
  })
  return { ...scenario, steps: [...steps, ...questions].sort((one, other) => one.at - other.at) }
}

class Dice {
  readonly below: Random

  constructor(random: Random) {
    this.below = random
  }

  pick<const T>(items: readonly T[]): T {
    return items[this.below(items.length)] as T
  }

  oneIn(count: number): boolean {
    return this.below(count) === 0
  }
}

function generateSetup(dice: Dice, tempo: Tempo): Setup {
  const groupBy = dice.pick(['alertname', 'alertname', 'team'])
  const receiver = (name: string, fallback?: string): Receiver => ({
    name,
    integrations: generateIntegrations(dice, groupBy),
    ...(fallback && dice.oneIn(2) && { fallback: { receiver: fallback, after: dice.pick(tempo.fallbackAfter) } }),
    ...(dice.oneIn(fallback === 'sms' ? 2 : 6) && { limit: generateLimit(dice, tempo) }),
    ...(dice.oneIn(4) && { sendAcknowledged: true }),
  })
  const routes: Route[] = [
    { team: 'db', receiver: 'pager', isMuted: dice.oneIn(5), isPart: dice.oneIn(4) },
    { team: 'db', receiver: 'chat', isMuted: dice.oneIn(5) },
  ]
  return {
    groupBy,
    groupWait: dice.pick(tempo.groupWait),
    groupInterval: dice.pick(tempo.groupInterval),
    repeatInterval: dice.pick(tempo.repeatInterval),
    receivers: [receiver('chat', 'sms'), receiver('pager', 'sms'), receiver('sms', 'phone'), receiver('phone')],
    routes: routes.slice(0, dice.below(3)),
    inhibits: dice.oneIn(3),
    ...(dice.oneIn(4) && { heartbeat: dice.pick(tempo.heartbeat) }),
    ...(dice.oneIn(6) && { remindBefore: dice.pick([20, 2 * minute]) }),
  }
}

/** Slack's default message names an alert only if the group is named after it. */
function generateIntegrations(dice: Dice, groupBy: Setup['groupBy']): readonly Integration[] {
  const other = groupBy === 'alertname' ? dice.pick(['slack', 'pagerduty']) : 'pagerduty'
  const kinds = dice.pick<readonly Integration['kind'][]>([['webhook'], ['webhook'], [other], ['webhook', other]])
  return kinds.map((kind) => ({ kind, sendResolved: !dice.oneIn(4) }))
}

function generateLimit(dice: Dice, tempo: Tempo): NonNullable<Receiver['limit']> {
  return { notifications: dice.pick([1, 1, 2]), per: dice.pick(tempo.per) }
}

/** Returns the configuration after an edit. */
function change(setup: Setup, dice: Dice, tempo: Tempo): Setup {
  const { receivers, routes = [] } = setup
  const chosen = dice.pick([...receivers.slice(0, 2), dice.pick(receivers)])
  const { limit, fallback, ...plain } = chosen
  const replace = (receiver: Receiver): Setup => ({
    ...setup,
    receivers: receivers.map((each) => (each === chosen ? receiver : each)),
  })
  const renamed = `${originalName(chosen.name)}${1 + dice.below(3)}`
  return dice.pick<() => Setup>([
    () => setup,
    () => JSON.parse(JSON.stringify(setup).replaceAll(`"${chosen.name}"`, `"${renamed}"`)),
    () => replace({ ...plain, ...(fallback && { fallback }) }),
    () => replace({ ...plain, ...(limit && { limit }) }),
    () => replace({ ...chosen, limit: generateLimit(dice, tempo) }),
    () => replace({ ...chosen, integrations: generateIntegrations(dice, setup.groupBy) }),
    () => ({ ...setup, routes: routes.slice(1) }),
    () => ({ ...setup, routes: routes.map((route) => ({ ...route, isMuted: !route.isMuted })) }),
    () => ({ ...setup, inhibits: !setup.inhibits }),
    () => ({ ...setup, groupInterval: dice.pick(tempo.groupInterval), groupWait: dice.pick(tempo.groupWait) }),
    () => ({ ...setup, groupBy: 'alertname' }),
  ])()
}

interface Circumstances {
  readonly dice: Dice
  readonly tempo: Tempo
  readonly members: number
  readonly setup: Setup
}

function generateSteps(circumstances: Circumstances): readonly Step[] {
  const { dice, tempo } = circumstances
  const { always, optional } = stepMakers(circumstances)
  const makers = [...always, ...optional.filter(() => dice.oneIn(2)).flat()]
  const steps: Step[] = []
  let at = dice.pick(tempo.gap)
  for (let bursts = dice.pick(tempo.bursts); bursts > 0; bursts--) {
    for (let count = 8 + dice.below(12); count > 0; count--) {
      steps.push(...dice.pick(makers)(at))
      at += dice.pick(tempo.gap)
    }
    at += dice.pick(tempo.pause)
  }
  return steps.sort((one, other) => one.at - other.at)
}

/** Returns a step, and those that undo it later. */
type StepMaker = (at: number) => readonly Step[]

/** A maker that is listed twice is chosen twice as often. */
function stepMakers({ dice, tempo, members, setup: first }: Circumstances): {
  readonly always: readonly StepMaker[]
  readonly optional: readonly (readonly StepMaker[])[]
} {
  let setup = first
  const posted = () => dice.pick(postedAlerts)
  const who = () => (members === 1 ? {} : { member: dice.below(members) })
  const about = () => ({ ...who(), alert: setup.heartbeat && dice.oneIn(5) ? missingHeartbeat : posted() })
  const later = (at: number) => at + dice.pick(tempo.gap) + dice.pick(tempo.gap) + dice.pick(tempo.gap)
  const fire: StepMaker = (at) => [{ at, do: 'fire', alert: posted() }]
  const resolve: StepMaker = (at) => [{ at, do: 'resolve', alert: posted() }]
  const episode: StepMaker = (at) => {
    const alert = posted()
    return [
      { at, do: 'fire', alert },
      { at: later(at), do: 'resolve', alert },
    ]
  }
  const beat: StepMaker = (at) => [{ at, do: 'fire', alert: 'Watchdog' }]
  const silence: StepMaker = (at) => [{ at, do: 'silence', ...about(), for: dice.pick(tempo.silence) }]
  const editSilence: StepMaker = (at) => [
    dice.oneIn(2)
      ? { at, do: 'expire silence', ...about() }
      : { at, do: 'extend silence', ...about(), for: dice.pick(tempo.silence) },
  ]
  const scheduled = posted()
  const schedule: StepMaker = (at) => [
    { at, do: 'schedule', alert: scheduled },
    { at: later(at), do: 'expire silence', alert: scheduled },
    { at: later(at), do: 'edit schedule' },
  ]
  const outage: StepMaker = (at) => {
    const receiver = dice.pick(['chat', 'chat', 'chat', 'pager', 'pager', 'sms', 'notices'])
    const where = { receiver, ...(dice.oneIn(4) && { kind: 'webhook' as const }), ...(dice.oneIn(2) && who()) }
    const end = dice.oneIn(8) ? at + dice.pick(tempo.pause) : later(later(at))
    return [
      { at, do: 'answer', ...where, with: dice.pick([403, 403, 503, 503, 'hang', 'slow']) },
      { at: end, do: 'answer', ...where, with: 200 },
      ...(dice.oneIn(2) ? [{ at: end + 2, do: 'resend', ...who() } as const] : []),
    ]
  }
  const reload: StepMaker = (at) => {
    setup = change(setup, dice, tempo)
    return [{ at, do: 'reload', setup }]
  }
  const restart: StepMaker = (at) => {
    const member = who()
    const without = dice.pick([undefined, undefined, 'parts', members > 1 ? 'disk' : undefined] as const)
    return [
      { at, do: dice.pick(['stop', 'kill']), ...member },
      { at: at + dice.pick(tempo.downtime), do: 'start', ...member, ...(without && { without }) },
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
    always: [fire, fire, episode, episode, resolve, ...(setup.heartbeat ? [beat, beat] : [])],
    optional: [
      [silence, silence, editSilence],
      [(at) => [{ at, do: 'acknowledge', ...about(), for: dice.pick([...tempo.silence, day]) }]],
      [outage, outage],
      [reload, reload],
      members > 1 ? [restart, restart] : [restart],
      dice.oneIn(3) ? [read] : [],
      dice.oneIn(2) ? [schedule] : [],
      members > 1 ? [partition] : [],
    ],
  }
}
