// How many of Tocsin's own features and how many faults a scenario has. A duplicate that needs many of them is not
// worth a branch in the source.

import { hasRotas, type Scenario, type Step, setupsIn } from './scenario.ts'

export const features = ['escalation', 'rota', 'rate limit', 'fallback', 'resend', 'notice'] as const
export type Feature = (typeof features)[number]

/** What people really run, and where Tocsin promises no duplicate: two of its own features at most, and one fault. */
export function isRealistic(scenario: Scenario): boolean {
  const hasRefusals = scenario.steps.some((step) => step.do === 'be refused')
  return scenario.steps.filter(isFault).length + Number(hasRefusals) <= 1 && featuresOf(scenario).length <= 2
}

/** A night that Alertmanager could have had: nothing fails, and none of Tocsin's own features is on. */
export function isOrdinaryNight(scenario: Scenario): boolean {
  const { setup, steps } = scenario
  const isCut = setup.receivers.some(({ integrations }) => integrations.some(({ maxAlerts }) => maxAlerts))
  const { heartbeat, hasLinks, renotifies, notifyResolvedWhenMuted } = setup
  return (
    featuresOf(scenario).length === 0 &&
    scenario.prometheus === undefined &&
    ![isCut, heartbeat, hasLinks, renotifies, notifyResolvedWhenMuted, scenario.startDelay].some(Boolean) &&
    steps.every((step) => nightlySteps.includes(step.do))
  )
}

const nightlySteps: readonly Step['do'][] = [
  ...(['fire', 'resolve', 'post again', 'silence', 'extend silence', 'expire silence'] as const),
  ...(['read', 'explain', 'look', 'glance'] as const),
]

export function isFault(step: Step): boolean {
  return step.do === 'answer' ? step.with !== 200 : ['stop', 'kill', 'reload', 'isolate'].includes(step.do)
}

function featuresOf(scenario: Scenario): readonly Feature[] {
  const setups = setupsIn(scenario)
  const receivers = setups.flatMap((setup) => setup.receivers)
  const isUsed: Record<Feature, boolean> = {
    escalation: setups.some((setup) => [setup, ...(setup.routes ?? [])].some(({ escalate }) => escalate?.length)),
    rota: setups.some(({ hasRota }) => hasRota) || hasRotas(scenario),
    'rate limit': receivers.some(({ limit }) => limit),
    fallback: receivers.some(({ fallback }) => fallback),
    resend: scenario.steps.some((step) => step.do === 'resend'),
    notice:
      setups.some(({ remindBefore }) => remindBefore) || receivers.some(({ sendAcknowledged }) => sendAcknowledged),
  }
  return features.filter((feature) => isUsed[feature])
}
