// Shows which receivers an alert with the entered labels would notify, when, and what would suppress it now.

import { t } from '@lingui/core/macro'
import { Trans } from '@lingui/react/macro'
import { useMemo } from 'react'
import type { Route } from '../../../alerting/routing/route.ts'
import { outcomeCells } from '../../../features/explain/outcome-text.ts'
import type { LabelSet } from '../../../model/labels/label-set.ts'
import { Matcher } from '../../../model/matchers/matcher.ts'
import type { Instant } from '../../../model/time/instant.ts'
import { useHypotheticalExplanation } from '../../api/queries.ts'
import { Button } from '../../components/button/button.tsx'
import { cardBody, cardRow, TitledCard } from '../../components/card/titled-card.tsx'
import { Fact, FactList } from '../../components/fact-list/fact-list.tsx'
import { MatcherTag } from '../../components/labels/matcher-tag.tsx'
import { formatDuration, formatShortTime } from '../../components/time/format-time.ts'
import { TextWithTimes } from '../../components/time/text-with-times.tsx'
import { useObservable } from '../../observable.ts'
import { useServices } from '../../services.tsx'
import type { ReceiverSummary } from './receiver-summary.ts'
import type { Timing } from './route-activity.tsx'
import { mutingText, stepsText } from './route-text.ts'
import { Failing, rowId } from './route-tree.tsx'

interface RoutingResultProps {
  readonly timing: Timing
  readonly route: Route
  /** Undefined if the receivers could not be loaded. */
  readonly receiver: ReceiverSummary | undefined
  readonly labels: LabelSet
  readonly isNow: boolean
}

/** The card of one route that matches the labels. */
export function RoutingResult({ route, receiver, labels, timing, isNow }: RoutingResultProps) {
  const { intervals, at } = timing
  const zone = useObservable(useServices().settings.timeZone)
  const { text, notifies = true, isFailing, onCall } = receiver ?? {}
  const muting = useMemo(
    () => mutingText(route, { intervals, at, formatTime: (time: Instant) => formatShortTime(time, at, zone) }),
    [route, intervals, at, zone],
  )
  const name = route.receiver
  // The focus scrolls to the row, and lets the keyboard go on from there.
  const show = (): void => document.getElementById(rowId(route))?.querySelector('a')?.focus()
  return (
    <TitledCard
      title={<span>{notifies ? t`Notifies ${onCall ?? name}` : t`Notifies no one`}</span>}
      note={
        <>
          {onCall ? t`who is on call in ${name}` : notifies ? text : t`${name} has no integrations`}
          {isFailing && <Failing />}
        </>
      }
      actions={<Button variant="text" onClick={show}>{t`Show the route`}</Button>}
    >
      {notifies && muting !== undefined && <div className={`${cardBody} warning-text`}>{muting}</div>}
      {muting === undefined && isNow && <Suppression labels={labels} routeId={route.id} />}
      <div className={cardRow}>
        <FactList isRow>
          <Fact name={t`Group wait`}>{formatDuration(route.groupWait)}</Fact>
          <Fact name={t`Group interval`}>{formatDuration(route.groupInterval)}</Fact>
          <Fact name={t`Repeat interval`}>{formatDuration(route.repeatInterval)}</Fact>
          {notifies && route.escalate.length > 0 && (
            <Fact name={t`Escalation, unless acknowledged`}>{stepsText(route)}</Fact>
          )}
          <Fact name={t`Grouped by`}>
            <Grouping route={route} labels={labels} />
          </Fact>
        </FactList>
      </div>
    </TitledCard>
  )
}

function Grouping({ route: { groupByAll, groupBy }, labels }: Pick<RoutingResultProps, 'route' | 'labels'>) {
  if (groupByAll) return t`Each alert in its own group.`
  if (groupBy.length === 0) return t`All of the route's alerts form one group.`
  return groupBy.map((name) =>
    labels.has(name) ? (
      <MatcherTag key={name} matcher={new Matcher('=', name, labels.get(name))} />
    ) : (
      <span key={name} className="quiet">{`${name} (${t`absent`}) `}</span>
    ),
  )
}

/** Says which silence or which other alert would suppress the alert. The server knows both. */
function Suppression({ labels, routeId }: { readonly labels: LabelSet; readonly routeId: string }) {
  const { data } = useHypotheticalExplanation(labels)
  const group = data?.groups.find((group) => group.routeId === routeId)
  const [suppression] = group?.suppressions ?? []
  if (group === undefined || suppression === undefined) return null
  const { receiver } = group
  const { state, details } = outcomeCells({ receiver, state: 'suppressed', suppression }, data?.config?.file)
  return (
    <div className={`${cardBody} warning-text`}>
      <p>
        <Trans>
          At the moment, {receiver} is not notified: <TextWithTimes text={`${state} ${details.join('; ')}`} />
        </Trans>
      </p>
    </div>
  )
}
