// What needs attention about the notifications of a group: who is failing, and when it escalates.

import { t } from '@lingui/core/macro'
import { integrationLabel } from '../../../../model/integration-name.ts'
import { useReceiverRecords } from '../../../api/queries.ts'
import { NextStepBadge } from '../acknowledge/next-step.tsx'
import classes from './alert-line.module.css'
import type { GroupFacts } from './use-group-facts.ts'

/** The error is in the tooltip, and in each opened alert. */
export function DeliveryProblems({ failures, escalation }: Pick<GroupFacts, 'failures' | 'escalation'>) {
  return (
    <>
      {failures.map((failure) => (
        <Failure key={failure.receiver} {...failure} />
      ))}
      {escalation && <NextStepBadge {...escalation} />}
    </>
  )
}

function Failure({ receiver: name, integration, error }: GroupFacts['failures'][number]) {
  const { fallback } = integration
  const record = useReceiverRecords()
    .data?.find((each) => each.name === name)
    ?.integrations.find((each) => each.name === integration.name && each.index === integration.index)
  // The group keeps its failure until its next flush, even if a test or another group has got through since.
  const isRepaired = record && (record.lastFailed?.at ?? '') <= (record.lastSent?.at ?? '')
  const text = isRepaired ? t`not delivered to ${name}` : t`${name} is failing`
  return (
    <span className={classes.failure} title={`${integrationLabel(integration)}: ${error}`}>
      {fallback === undefined ? text : t`${name} is failing, and ${fallback} is standing in`}
    </span>
  )
}
