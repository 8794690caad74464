// Who has got the alerts of a link, who could not be reached, and who comes next.

import { t } from '@lingui/core/macro'
import { Trans } from '@lingui/react/macro'
import type { WireLinkedGroup } from '../../../features/escalation/schema.ts'
import type { WireOutcome } from '../../../features/explain/schema.ts'
import { rotaLabel } from '../../alerts/rota-label.ts'
import { useExplanation } from '../../api/queries.ts'
import { ShortTime } from '../../components/time/times.tsx'
import classes from './acknowledge-page.module.css'

interface TimedReceiver {
  readonly receiver: string
  readonly at: string
}

/**
 * Failures and the next shift come from the explanation of the first alert, which is an unanswered one if there is any.
 */
export function DeliveryFacts(group: WireLinkedGroup) {
  const { alerts, notified, notifiedEarlier, next } = group
  const { data, isPending } = useExplanation(alerts[0]?.fingerprint ?? '')
  const { outcomes = [] } = data ?? {}
  // When an acknowledgement runs out, those who have been notified are paged again.
  const awaited = alerts[0]?.acknowledgedUntil === undefined ? outcomes.filter(isNotNotifying) : outcomes
  const coming = next?.at === undefined ? earliestNotification(awaited) : undefined
  return (
    <dl className={classes.facts}>
      <dt>{t`Notified`}</dt>
      {notified.length + notifiedEarlier.length === 0 && <dd>{t`no one yet`}</dd>}
      {notifiedEarlier.map((receiver) => (
        <dd key={receiver}>{receiver}</dd>
      ))}
      {notified.map((each) => (
        <dd key={each.receiver}>
          <ReceiverAt {...each} />
        </dd>
      ))}
      <Failures outcomes={outcomes} />
      <dt>{coming ? t`Up next` : t`Next step`}</dt>
      <dd>{coming ? <ReceiverAt {...coming} /> : <NextStep {...group} isPending={isPending} />}</dd>
    </dl>
  )
}

function Failures({ outcomes }: { readonly outcomes: readonly WireOutcome[] }) {
  const names = outcomes
    .filter(({ state }) => state === 'failing')
    .map(({ receiver, integration }) => (integration ? `${receiver} (${integration.name})` : receiver))
  if (names.length === 0) return null
  return (
    <>
      <dt>{t`Not reached`}</dt>
      <dd>
        <strong>{[...new Set(names)].join(', ')}</strong>
      </dd>
    </>
  )
}

interface NextStepProps
  extends Pick<WireLinkedGroup, 'next' | 'offDutyAt' | 'silencedAt' | 'stoppedBy' | 'unacknowledged'> {
  /** Whether it is not known yet if another shift follows. */
  readonly isPending: boolean
}

function NextStep({ next, offDutyAt, silencedAt, stoppedBy, unacknowledged, isPending }: NextStepProps) {
  if (next?.at !== undefined) return <ReceiverAt receiver={rotaLabel(next.receiver, next.onCall)} at={next.at} />
  if (isPending) return '…'
  if (unacknowledged.length === 0) return t`none, because the alerts are acknowledged`
  if (silencedAt !== undefined)
    return (
      <Trans>
        none before a planned silence begins at <ShortTime at={silencedAt} />
      </Trans>
    )
  if (offDutyAt !== undefined)
    return (
      <Trans>
        none before this route goes off duty at <ShortTime at={offDutyAt} />
      </Trans>
    )
  if (stoppedBy === 'suppression') return t`none while the alerts are silenced or inhibited`
  return stoppedBy === 'mute time' ? t`none while this route is muted` : t`none`
}

function ReceiverAt({ receiver, at }: TimedReceiver) {
  return (
    <Trans>
      {receiver} at <ShortTime at={at} />
    </Trans>
  )
}

/** Whether a route has yet to notify, as that of the next shift has. */
function isNotNotifying({ state }: WireOutcome): boolean {
  return state === 'suppressed' || state === 'waiting' || state === 'held'
}

function earliestNotification(outcomes: readonly WireOutcome[]): TimedReceiver | undefined {
  return outcomes
    .flatMap(({ receiver, next }) => (next?.at === undefined ? [] : { receiver, at: next.at }))
    .sort((one, other) => Date.parse(one.at) - Date.parse(other.at))[0]
}
