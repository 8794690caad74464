// What needs attention about the notifications of a group: who is failing, and when it escalates.

import { t } from '@lingui/core/macro'
import { integrationLabel } from '../../../../model/integration-name.ts'
import { NextStepBadge } from '../acknowledge/next-step.tsx'
import classes from './alert-line.module.css'
import type { GroupFacts } from './use-group-facts.ts'

/** The error is in the tooltip, and in each opened alert. */
export function DeliveryProblems({ failures, escalation }: Pick<GroupFacts, 'failures' | 'escalation'>) {
  return (
    <>
      {failures.map(({ receiver: name, integration, error }) => {
        const { fallback } = integration
        return (
          <span key={name} className={classes.failure} title={`${integrationLabel(integration)}: ${error}`}>
            {fallback === undefined ? t`${name} is failing` : t`${name} is failing, and ${fallback} is standing in`}
          </span>
        )
      })}
      {escalation && <NextStepBadge {...escalation} />}
    </>
  )
}
