// A model of how Prometheus turns faults into alerts, after its rules/alerting.go (Eval, sendAlerts) and rules/group.go
// (run, RestoreForState). Each alert has a rule group of its own. All times are in milliseconds.

import type { PrometheusSetup } from './scenario.ts'
import type { Fault } from './trace.ts'

/** The defaults of --rules.alert.resend-delay, for-grace-period and for-outage-tolerance. */
const resendDelay = 60_000
const forGracePeriod = 600_000
const outageTolerance = 3_600_000

/** How long a resolved alert is resent. */
const resolvedRetention = 900_000

export interface Post {
  readonly alert: string
  readonly startsAt: number
  readonly endsAt: number
}

/** An alert is pending until it has `firedAt`. */
interface AlertState {
  activeAt: number
  firedAt?: number
  resolvedAt?: number
  sentAt?: number
}

interface Rule {
  readonly alert: string
  /** The value of `for`. */
  readonly hold: number
  /** When in each interval the rule is evaluated. */
  readonly offset: number
  /** Infinite while Prometheus is down. */
  nextAt: number
  /** The number of evaluations since the start. */
  evaluations: number
  state?: AlertState | undefined
  /** The last sample of ALERTS_FOR_STATE, which outlasts a restart. */
  sample?: { readonly at: number; readonly activeAt: number } | undefined
}

export class Prometheus {
  readonly faults: Fault[] = []
  readonly #interval: number
  readonly #rules: readonly Rule[]

  /** Prometheus has been running for long at `now`. */
  constructor({ interval, holds }: PrometheusSetup, now: number) {
    this.#interval = interval * 1000
    this.#rules = Object.entries(holds).map(([alert, hold], index) => {
      // Any prime spreads the rules over the interval, and keeps them off the whole seconds of the steps.
      const offset = ((index + 1) * 17_389) % this.#interval
      return { alert, hold: hold * 1000, offset, nextAt: this.#slotAfter(now, offset), evaluations: 2 }
    })
  }

  get nextEvaluation(): number {
    return Math.min(...this.#rules.map(({ nextAt }) => nextAt))
  }

  /** @param age for how long the alert has been firing already */
  beginFault(alert: string, now: number, age?: number): void {
    if (this.#faultOf(alert)) return
    this.faults.push({ alert, from: now, to: Number.POSITIVE_INFINITY })
    const rule = this.#rules.find((each) => each.alert === alert)
    if (rule && age) rule.state = { activeAt: now - age - rule.hold, firedAt: now - age }
  }

  endFault(alert: string, now: number): void {
    const fault = this.#faultOf(alert)
    if (fault) fault.to = now
  }

  stop(): void {
    for (const rule of this.#rules) Object.assign(rule, { nextAt: Number.POSITIVE_INFINITY, state: undefined })
  }

  start(now: number): void {
    for (const rule of this.#rules)
      if (rule.nextAt === Number.POSITIVE_INFINITY)
        Object.assign(rule, { nextAt: this.#slotAfter(now, rule.offset), evaluations: 0 })
  }

  /** Evaluates the rule that is due first. Returns its alert if that is to be sent. */
  evaluate(): Post | undefined {
    const at = this.nextEvaluation
    const rule = this.#rules.find(({ nextAt }) => nextAt === at) as Rule
    rule.nextAt += this.#interval
    rule.state = nextState(rule, at, this.#faultOf(rule.alert) !== undefined)
    const { alert, state } = rule
    if (++rule.evaluations === 2) restoreFor(rule, at)
    if (rule.evaluations > 2) rule.sample = state && !state.resolvedAt ? { at, activeAt: state.activeAt } : undefined
    if (state?.firedAt === undefined) return undefined
    const { firedAt, resolvedAt, sentAt = 0 } = state
    if ((resolvedAt ?? 0) <= sentAt && sentAt + resendDelay >= at) return undefined
    state.sentAt = at
    return { alert, startsAt: firedAt, endsAt: resolvedAt ?? at + 4 * Math.max(this.#interval, resendDelay) }
  }

  #faultOf(alert: string): Fault | undefined {
    return this.faults.find((each) => each.alert === alert && each.to === Number.POSITIVE_INFINITY)
  }

  #slotAfter(now: number, offset: number): number {
    return now + this.#interval - ((now - offset) % this.#interval)
  }
}

function nextState({ state, hold }: Rule, at: number, isBroken: boolean): AlertState | undefined {
  if (isBroken) {
    const active = state && !state.resolvedAt ? state : { activeAt: at }
    return at - active.activeAt >= hold ? { firedAt: at, ...active } : active
  }
  if (state?.firedAt === undefined || at - (state.resolvedAt ?? at) > resolvedRetention) return undefined
  return { resolvedAt: at, ...state }
}

/** A short `for` begins anew after a restart. A long one goes on, but leaves at least the grace period. */
function restoreFor({ state, sample, hold }: Rule, at: number): void {
  if (!state || !sample || hold < forGracePeriod || at - sample.at > outageTolerance) return
  const remaining = hold - (sample.at - sample.activeAt)
  state.activeAt = remaining <= 0 ? sample.activeAt : at + Math.max(remaining, forGracePeriod) - hold
}
