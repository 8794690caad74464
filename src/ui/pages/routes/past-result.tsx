// Shows who had been notified of an alert at a past time. If the history does not know, shows which routes match.

import { t } from '@lingui/core/macro'
import { briefGapSentence } from '../../../features/explain/outcome-text.ts'
import type { WireExplanation, WireRouteTrace } from '../../../features/explain/schema.ts'
import { cardBody, TitledCard } from '../../components/card/titled-card.tsx'
import { TextWithTimes } from '../../components/time/text-with-times.tsx'
import { formatList } from '../../i18n/formats.ts'
import { OutcomeTable } from '../alerts/list/alert-explanation.tsx'
import { matchingRoutes, type PastAnswer, pastAnswers } from './route-answers.ts'

interface PastResultProps {
  /** Undefined if the history could not be read, or is off. */
  readonly past: WireExplanation | undefined
  readonly error: Error | null
  /** How the present configuration routes the alert. */
  readonly present: WireRouteTrace | undefined
}

export function PastResult({ past, error, present }: PastResultProps) {
  const answers = past === undefined ? [] : pastAnswers(past)
  const receiversOf = (trace: WireRouteTrace | undefined): string =>
    formatList(matchingRoutes(trace).flatMap(({ result, receiver }) => (result === 'assigned' ? receiver : [])))
  const then = receiversOf(past?.routes)
  const now = receiversOf(present)
  const sentences = [
    ...(past === undefined
      ? [t`The history has no answer for that time: ${error?.message ?? ''}`]
      : stateSentences(past)),
    ...(then !== '' && then !== now
      ? [t`The configuration has changed since. The tree shows the routes of today.`]
      : []),
  ]
  const lines = sentences.map((text) => (
    <p key={text}>
      <TextWithTimes text={text} />
    </p>
  ))
  if (past === undefined || answers.length === 0)
    return (
      <TitledCard title={<span>{then ? t`Was routed to ${then}` : t`Is routed to ${now} today`}</span>}>
        <div className={cardBody}>{lines}</div>
      </TitledCard>
    )
  return (
    <>
      {lines}
      {answers.map((answer) => (
        <TitledCard key={answer.result} title={<span>{titleOf(answer)}</span>}>
          <div className={cardBody}>
            <div>
              <OutcomeTable explanation={{ ...past, outcomes: answer.outcomes }} />
            </div>
          </div>
        </TitledCard>
      ))}
    </>
  )
}

function titleOf({ result, outcomes }: PastAnswer): string {
  const receiver = formatList([...new Set(outcomes.map((each) => each.receiver))])
  if (result === 'not known') return t`May have notified ${receiver}`
  return result === 'notified' ? t`Had notified ${receiver}` : t`Had not notified ${receiver}`
}

function stateSentences({ state, endedAt, gaps = [] }: WireExplanation): readonly string[] {
  const states = {
    firing: [],
    ended: [endedAt === undefined ? t`The alert had resolved by then.` : t`The alert had resolved at ${endedAt}.`],
    absent: [
      t`The history has no alert with exactly these labels at that time, so it does not say who would have been notified.`,
    ],
    'not running': [],
    unknown: [t`The history is incomplete, so it does not say whether the alert was firing.`],
  }
  return [...states[state], ...gaps.map(briefGapSentence)]
}
