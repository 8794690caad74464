// Makes the configuration of a scenario, and the edits of its reloads. generated-keys.test.ts compares them with the
// schema.

import { type Dice, minute, type Tempo } from './dice.ts'
import {
  type EscalationStep,
  type Integration,
  originalName,
  type Receiver,
  type Route,
  type Setup,
  stepReceivers,
} from './scenario.ts'

export class SetupGenerator {
  readonly #dice: Dice
  readonly #tempo: Tempo
  /** Slack's default message names an alert only if the group is named after it. */
  readonly #hasSlack: boolean
  readonly #groupBy: Setup['groupBy']

  constructor(dice: Dice, tempo: Tempo, groupBy: Setup['groupBy']) {
    this.#dice = dice
    this.#tempo = tempo
    this.#groupBy = groupBy
    this.#hasSlack = groupBy === 'alertname'
  }

  first(escalates: boolean): Setup {
    const dice = this.#dice
    const tempo = this.#tempo
    const lines = [this.#receiver('chat', 'sms'), this.#receiver('pager', 'sms'), this.#receiver('sms', 'phone')]
    const steps = stepReceivers.map((name) => this.#receiver(name, name === 'second' ? 'deputy' : undefined))
    return {
      groupBy: this.#groupBy,
      groupWait: dice.pick(tempo.groupWait),
      groupInterval: dice.pick(tempo.groupInterval),
      repeatInterval: dice.pick(tempo.repeatInterval),
      receivers: [...lines, this.#receiver('phone'), ...(escalates ? steps : [])],
      routes: this.#routes(escalates),
      inhibits: dice.oneIn(3),
      ...(escalates && { escalate: this.#steps() }),
      ...(dice.oneIn(5) && { notifyResolvedWhenMuted: true }),
      ...(dice.oneIn(6) && { hasRota: true }),
      ...(dice.oneIn(8) && { renotifies: true }),
      ...(dice.oneIn(escalates ? 2 : 4) && { hasLinks: true }),
      ...(dice.oneIn(4) && { heartbeat: dice.pick(tempo.heartbeat) }),
      ...(dice.oneIn(6) && { remindBefore: dice.pick([20, 2 * minute]) }),
    }
  }

  /** Returns the configuration after an edit. */
  edit(setup: Setup): Setup {
    const dice = this.#dice
    const tempo = this.#tempo
    const { receivers, routes = [] } = setup
    const chosen = dice.pick([...receivers.slice(0, 2), dice.pick(receivers)])
    const { limit, fallback, ...plain } = chosen
    const replace = (receiver: Receiver): Setup => ({
      ...setup,
      receivers: receivers.map((each) => (each === chosen ? receiver : each)),
    })
    const isStep = stepReceivers.includes(chosen.name)
    const renamed = isStep ? chosen.name : `${originalName(chosen.name)}${1 + dice.below(3)}`
    const phone = receivers[3]?.name ?? ''
    const withOtherFallback = () =>
      replace({ ...chosen, ...(fallback && !isStep && { fallback: { ...fallback, receiver: phone } }) })
    const withOtherSteps = () => ({ ...setup, escalate: this.#steps().slice(dice.below(3)) })
    return dice.pick<() => Setup>([
      () => setup,
      () => JSON.parse(JSON.stringify(setup).replaceAll(`"${chosen.name}"`, `"${renamed}"`)),
      () => replace({ ...plain, ...(fallback && { fallback }) }),
      () => replace({ ...plain, ...(limit && { limit }) }),
      withOtherFallback,
      withOtherFallback,
      () => replace({ ...chosen, limit: this.#limit() }),
      () => replace({ ...chosen, integrations: this.#integrations() }),
      () => ({ ...setup, routes: routes.slice(1) }),
      () => ({ ...setup, routes: routes.map((route) => ({ ...route, isMuted: !route.isMuted && !route.isNight })) }),
      () => ({ ...setup, routes: routes.map((route) => ({ ...route, spelling: ((route.spelling ?? 0) + 1) % 3 })) }),
      () => ({ ...setup, inhibits: !setup.inhibits }),
      () => ({ ...setup, groupInterval: dice.pick(tempo.groupInterval), groupWait: dice.pick(tempo.groupWait) }),
      () => ({ ...setup, groupBy: 'alertname' }),
      ...(setup.escalate ? [withOtherSteps, withOtherSteps, withOtherSteps] : []),
    ])()
  }

  #routes(escalates: boolean): readonly Route[] {
    const dice = this.#dice
    const steps = () => escalates && dice.oneIn(3) && { escalate: this.#steps().slice(dice.below(3)) }
    const route = (receiver: string, more: Partial<Route> = {}): Route => ({
      team: 'db',
      receiver,
      isMuted: !more.isNight && dice.oneIn(5),
      ...steps(),
      ...more,
    })
    const routes = dice.pick<() => readonly Route[]>([
      () => [],
      () => [],
      () => [route('pager', { isPart: dice.oneIn(4) })],
      () => [route('pager', { isPart: dice.oneIn(4) })],
      () => [route('pager', { isPart: dice.oneIn(4) }), route('chat')],
      () => [route('pager'), route('chat')],
      // Shifts of two receivers, and of one.
      () => [route('pager', { isNight: true }), route('chat', { isMuted: true })],
      () => [route('pager', { isNight: true }), route('pager', { isMuted: true, spelling: dice.below(2) })],
      () => [route('pager'), route('pager', { spelling: 1 })],
    ])()
    if (!escalates || !dice.oneIn(3)) return routes
    // The receiver of a step has a route of its own, beside another route that escalates to it.
    const beside = routes.length === 0 ? [route('chat')] : routes
    return [...beside, route('second', { escalate: this.#steps().slice(1 + dice.below(2)) })]
  }

  #steps(): readonly EscalationStep[] {
    const after = this.#dice.pick(this.#tempo.escalateAfter)
    return [
      { after, receiver: 'second' },
      { after: after + this.#dice.pick(this.#tempo.escalateAfter), receiver: 'lead' },
    ]
  }

  #receiver(name: string, fallback?: string): Receiver {
    const dice = this.#dice
    const isRouteReceiver = fallback === 'sms'
    return {
      name,
      integrations: this.#integrations(),
      ...(fallback &&
        dice.oneIn(2) && { fallback: { receiver: fallback, after: dice.pick(this.#tempo.fallbackAfter) } }),
      ...(dice.oneIn(isRouteReceiver ? 2 : name === 'second' ? 3 : 6) && { limit: this.#limit() }),
      ...(dice.oneIn(name === 'second' ? 2 : 4) && { sendAcknowledged: true }),
    }
  }

  #integrations(): readonly Integration[] {
    const dice = this.#dice
    const other = dice.pick<Integration['kind']>([
      this.#hasSlack ? 'slack' : 'pagerduty',
      'pagerduty',
      this.#hasSlack ? 'slack' : 'email',
      'email',
    ])
    const kinds = dice.pick<readonly Integration['kind'][]>([
      ...([['webhook'], ['webhook'], ['webhook'], ['webhook', 'webhook2']] as const),
      ...([[other], ['webhook', other]] as const),
    ])
    return kinds.map((kind) => ({
      kind,
      sendResolved: !dice.oneIn(4),
      ...(kind === 'webhook' && !this.#hasSlack && dice.oneIn(6) && { maxAlerts: dice.pick([1, 3]) }),
    }))
  }

  #limit(): NonNullable<Receiver['limit']> {
    return { notifications: this.#dice.pick([1, 1, 2]), per: this.#dice.pick(this.#tempo.per) }
  }
}
