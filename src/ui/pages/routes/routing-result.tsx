// Shows whom an alert with the entered labels notifies, now or at a later time, and why others are not notified.

import { t } from '@lingui/core/macro'
import { Trans } from '@lingui/react/macro'
import { Link } from '@tanstack/react-router'
import type { WireRoute } from '../../../api/tocsin/schema.ts'
import { outcomeCells } from '../../../features/explain/outcome-text.ts'
import type { WireExplainedGroup, WireExplanation, WireSuppression } from '../../../features/explain/schema.ts'
import { Matcher } from '../../../model/matchers/matcher.ts'
import { Button } from '../../components/button/button.tsx'
import { cardBody, cardRow, TitledCard } from '../../components/card/titled-card.tsx'
import { Fact, FactList } from '../../components/fact-list/fact-list.tsx'
import { MatcherTag } from '../../components/labels/matcher-tag.tsx'
import { formatDuration } from '../../components/time/format-time.ts'
import { TextWithTimes } from '../../components/time/text-with-times.tsx'
import { ShortTime } from '../../components/time/times.tsx'
import type { ReceiverSummary } from './receiver-summary.ts'
import type { RouteAnswer } from './route-answers.ts'
import { stepsText } from './route-text.ts'
import { Failing, rowId } from './route-tree.tsx'

interface RoutingResultProps {
  readonly explanation: WireExplanation
  readonly answers: readonly RouteAnswer[]
  /** By id. Right after a reload, it may lack a route of the explanation. */
  readonly routes: ReadonlyMap<string, WireRoute>
  readonly receivers: ReadonlyMap<string, ReceiverSummary>
  readonly isNow: boolean
}

/** A card for each answer. */
export function RoutingResult({ answers, ...props }: RoutingResultProps) {
  const reached = new Set(
    answers.flatMap(({ result, receiver }) => (result === 'notified' || result === 'held' ? receiver : [])),
  )
  // A step may reach anyone, as the member of a rota or as a fallback.
  const escalating = answers.filter((each) => isSent(each) && props.routes.get(each.group.routeId)?.escalate.length)
  const mayBeReached = ({ receiver, group }: RouteAnswer): boolean =>
    reached.has(receiver) || escalating.some((each) => each.group !== group)
  return answers.map((answer) => (
    <AnswerCard
      key={`${answer.group.routeId} ${answer.receiver}`}
      answer={answer}
      title={titleOf(answer, answer.result !== 'no integrations' && mayBeReached(answer))}
      {...props}
    />
  ))
}

function isSent({ result }: RouteAnswer): boolean {
  return result !== 'suppressed' && result !== 'no integrations'
}

function titleOf({ result, receiver }: RouteAnswer, mayBeReached: boolean): string {
  if (result === 'notified') return t`Notifies ${receiver}`
  if (result === 'held') return t`Holds the alert for a digest to ${receiver}`
  if (result === 'tried') return t`Tries to notify ${receiver}`
  return mayBeReached ? t`Does not notify ${receiver} through this route` : t`Does not notify ${receiver}`
}

interface AnswerCardProps extends Omit<RoutingResultProps, 'answers'> {
  readonly answer: RouteAnswer
  readonly title: string
}

function AnswerCard({ answer, title, explanation, routes, receivers, isNow }: AnswerCardProps) {
  const { group, delivery, receiver, fallbackFor, result } = answer
  const route = routes.get(group.routeId)
  const summary = receivers.get(receiver)
  const isFailing = isSent(answer) && summary !== undefined && summary.health !== 'working'
  // Of a fallback that is a rota, the explanation has the member who is on call now.
  const ownFallback = isNow ? group.fallbacks?.[0]?.receiver : summary?.fallback
  const fallback = fallbackFor === undefined ? ownFallback : undefined
  // The focus scrolls to the row, and lets the keyboard go on from there.
  const show = (): void => route && document.getElementById(rowId(route))?.querySelector('a')?.focus()
  return (
    <TitledCard
      title={<span>{title}</span>}
      note={
        <>
          {noteOf(answer, summary)}
          {isFailing && <Failing isOtherTime={!isNow} />}
        </>
      }
      actions={<Button variant="text" onClick={show}>{t`Show the route`}</Button>}
    >
      <div className={cardBody}>
        {result === 'suppressed' &&
          delivery.suppressions.map((suppression) => (
            <Suppression key={suppression.reason} suppression={suppression} explanation={explanation} isNow={isNow} />
          ))}
        {result === 'no integrations' && <p>{t`It has no integrations.`}</p>}
        {result === 'held' && delivery.heldUntil !== undefined && (
          <p className="warning-text">
            <Trans>
              Its rate limit is reached. The digest is due at <ShortTime at={delivery.heldUntil} />.
            </Trans>
          </p>
        )}
        {result === 'replaced' && <p>{t`All attempts fail. It takes over again as soon as one succeeds.`}</p>}
        {isFailing && fallback !== undefined && !(isNow && delivery.standIns.length > 0) && (
          <p>{t`If it keeps failing, ${fallback} stands in.`}</p>
        )}
        {delivery.decidedAt !== undefined && result !== 'no integrations' && (
          <p>
            <Trans>
              This is the result at <ShortTime at={delivery.decidedAt} />, when the alert's first notification is due.
            </Trans>
          </p>
        )}
      </div>
      {route !== undefined && isSent(answer) && result !== 'replaced' && <RouteFacts route={route} group={group} />}
    </TitledCard>
  )
}

function noteOf({ group, receiver, fallbackFor, result }: RouteAnswer, summary: ReceiverSummary | undefined): string {
  const name = group.receiver
  if (fallbackFor !== undefined) return t`who stands in for ${fallbackFor}`
  if (receiver !== name) return t`who is on call in ${name}`
  return result === 'no integrations' ? '' : (summary?.text ?? '')
}

function RouteFacts({ route, group }: { readonly route: WireRoute; readonly group: WireExplainedGroup }) {
  return (
    <div className={cardRow}>
      <FactList isRow>
        <Fact name={t`Group wait`}>{formatDuration(route.groupWait)}</Fact>
        <Fact name={t`Group interval`}>{formatDuration(route.groupInterval)}</Fact>
        <Fact name={t`Repeat interval`}>{formatDuration(route.repeatInterval)}</Fact>
        {route.escalate.length > 0 && (
          <Fact name={t`Escalation, unless acknowledged`}>{stepsText(route, group.delivery?.stepReceivers)}</Fact>
        )}
        <Fact name={t`Grouped by`}>
          <Grouping route={route} group={group} />
        </Fact>
      </FactList>
    </div>
  )
}

function Grouping({ route: { groupByAll, groupBy }, group }: Parameters<typeof RouteFacts>[0]) {
  if (groupByAll) return t`Each alert in its own group.`
  if (groupBy.length === 0) return t`All of the route's alerts form one group.`
  const values = new Map(Object.entries(group.labels))
  return groupBy.map((name) =>
    values.has(name) ? (
      <MatcherTag key={name} matcher={new Matcher('=', name, values.get(name) ?? '')} />
    ) : (
      <span key={name} className="quiet">{`${name} (${t`absent`}) `}</span>
    ),
  )
}

interface SuppressionProps extends Pick<RoutingResultProps, 'explanation' | 'isNow'> {
  readonly suppression: WireSuppression
}

function Suppression({ suppression, explanation, isNow }: SuppressionProps) {
  const { reason, by, silences = [] } = suppression
  // A link takes the place of a schedule's id.
  const shown = { ...suppression, silences: silences.map(({ schedule: _, ...silence }) => silence) }
  const { state, details } = outcomeCells(
    { receiver: '', state: 'suppressed', suppression: shown },
    explanation.config?.file,
  )
  return (
    <p className="warning-text">
      <TextWithTimes text={`${state.charAt(0).toUpperCase()}${state.slice(1)} ${details.join('; ')}`} />
      {reason === 'inhibited' && !isNow && ` (${t`if that alert still fires then`})`}
      {silences.length === by.length &&
        silences.map(({ schedule }, index) => (
          <span key={by[index]}>
            {' · '}
            {schedule === undefined ? (
              <Link to="/silences/$silenceId" params={{ silenceId: by[index] ?? '' }}>{t`Show the silence`}</Link>
            ) : (
              <Link to="/silences/schedules/$scheduleId" params={{ scheduleId: schedule }}>{t`Show the schedule`}</Link>
            )}
          </span>
        ))}
    </p>
  )
}
