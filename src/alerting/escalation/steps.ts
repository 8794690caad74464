// The steps of a route. A step's id is made from its receiver, so it stays the same when a reload adds, removes or
// delays steps with other receivers.

import { isSameStep } from '../../model/delivery-path.ts'
import type { EscalationStep } from '../../model/escalation.ts'
import type { Fingerprint } from '../../model/labels/fingerprint.ts'
import type { Generation } from '../generation/generation.ts'
import type { Route } from '../routing/route.ts'

export interface Step extends EscalationStep {
  /**
   * The name of the step's receiver, with a number if an earlier step has the same receiver. For example: `boss`, then
   * `boss#2`.
   */
  readonly id: string
  /** The receiver of the route. */
  readonly from: string
}

/** What "Escalate now" pages for some alerts of a group. */
export interface StepRequest {
  /** The step to page: normally the first step that the alerts have not reached. */
  readonly step: Step
  /**
   * `step`, and the other steps that the alerts reach with it: earlier steps, and steps for which the group has already
   * waited long enough.
   */
  readonly due: readonly Step[]
  readonly fingerprints: Fingerprint[]
}

/**
 * Returns the steps of a route. A route whose receiver has no integrations is meant to discard alerts, so it has no
 * steps, even if it inherits some.
 */
export function stepsOf(
  { escalate, receiver: from }: Route,
  { receivers, config }: Pick<Generation, 'receivers'> & { readonly config: Pick<Generation['config'], 'rotas'> },
): readonly Step[] {
  if (escalate.length === 0 || !(receivers.get(from)?.length || config.rotas.has(from))) return []
  return withIds(escalate).map((step) => ({ ...step, from }))
}

/** Gives the entries of a route's `escalate` their ids. */
export function withIds(escalate: readonly EscalationStep[]): readonly Omit<Step, 'from'>[] {
  return escalate.map(({ after, receiver }, index) => {
    const earlier = escalate.slice(0, index).filter((step) => step.receiver === receiver).length
    return { after, receiver, id: earlier === 0 ? receiver : `${receiver}#${earlier + 1}` }
  })
}

/** Returns `steps`, followed by each step of `others` that is not in `steps`. */
export function unionOfSteps(steps: readonly Step[], others: readonly Step[]): readonly Step[] {
  return [...steps, ...others.filter((other) => !steps.some((step) => isSameStep(step, other)))]
}
