// The schema of a route's `escalate`.

import type { EscalationStep } from '../../model/escalation.ts'
import { second } from '../../model/time/instant.ts'
import type { DecodeContext } from '../../platform/schema/decode-context.ts'
import { type Field, member, optional } from '../../platform/schema/field.ts'
import { listOrEmpty } from '../../platform/schema/fields/collection-fields.ts'
import { object } from '../../platform/schema/fields/object.ts'
import { duration, text } from '../../platform/schema/fields/text-fields.ts'

const maxSteps = 10

const members = {
  after: member(
    duration,
    "How long to wait for an acknowledgement or a silence, counted from the group's first notification. At least 1s.",
  ),
  receiver: member(text, 'The receiver to notify at this step. It must have an integration.'),
}

const step = object<typeof members, EscalationStep>('an escalation step', members, {
  finish(value, report) {
    if (value.after < second)
      report('after', 'a step needs an `after` of at least 1s', 'Write how long to wait, such as 15m.')
    if (value.receiver === '') report('receiver', 'this step has no receiver', 'Add receiver.')
    return value
  },
})

export const escalationSteps: Field<readonly EscalationStep[] | undefined> = optional(
  listOrEmpty({ ...step, nullProblem: ['this step is empty', 'Write after and receiver, or remove the dash.'] }),
)

/** Reports steps that are out of order, doubled, or too many. */
export function checkSteps(steps: readonly EscalationStep[], context: DecodeContext): void {
  for (const [index, step] of steps.entries()) {
    const earlier = steps.slice(0, Math.min(index, maxSteps))
    if (index === maxSteps)
      context.reportAt(step, undefined, `a route can have at most ${maxSteps} steps`, 'Remove some.')
    if (step.after < second) continue
    if (earlier.some(({ after }) => after > step.after))
      context.reportAt(
        step,
        'after',
        'this step is earlier than one before it',
        'Sort the steps. Each `after` counts from the first notification, not from the step before.',
      )
    else if (earlier.some(({ after, receiver }) => after === step.after && receiver === step.receiver))
      context.reportAt(
        step,
        'after',
        'this step is there twice',
        'Remove it, or give it a later time. Each `after` counts from the first notification.',
      )
  }
}
