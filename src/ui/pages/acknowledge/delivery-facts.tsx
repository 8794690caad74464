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
 * Failures and routes that have yet to notify come from the explanation of the first alert, which is an unanswered one
 * if there is any.
 */
export function DeliveryFacts(group: WireLinkedGroup) {
  const { alerts, notified, notifiedEarlier, next, handover, afterAcknowledgement } = group
  const { data, isPending, error } = useExplanation(alerts[0]?.fingerprint ?? '')
  const { outcomes = [] } = data ?? {}
  const awaited = next?.at === undefined ? earliestNotification(outcomes.filter(isNotNotifying)) : undefined
  const coming = awaited && (!afterAcknowledgement || awaited.at < afterAcknowledgement.at) ? awaited : undefined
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
      {handover && <Handover {...handover} />}
      {(coming ?? afterAcknowledgement) && <dt>{t`Up next`}</dt>}
      {coming && (
        <dd>
          <ReceiverAt {...coming} />
        </dd>
      )}
      {afterAcknowledgement && (
        <dd>
          <Trans>
            <ReceiverAt {...afterAcknowledgement} />, after the acknowledgement ends
          </Trans>
        </dd>
      )}
      {(next?.at !== undefined || !(coming ?? afterAcknowledgement)) && (
        <>
          <dt>{t`Next step`}</dt>
          <dd>
            <NextStep {...group} unknown={isPending ? '…' : error && t`not known`} />
          </dd>
        </>
      )}
    </dl>
  )
}

/** The time is that of the message, which a silence or a mute time may put after the handover. */
function Handover({ receiver, at }: TimedReceiver) {
  return (
    <>
      <dt>{t`Handover`}</dt>
      <dd>
        <Trans>
          {receiver} is notified at <ShortTime at={at} />
        </Trans>
      </dd>
    </>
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

interface NextStepProps extends WireLinkedGroup {
  /** The text for as long as it is not known if another route follows. */
  readonly unknown: string | null
}

function NextStep({ next, offDutyAt, silencedAt, stoppedBy, alerts, unknown }: NextStepProps) {
  if (next?.at !== undefined) return <ReceiverAt receiver={rotaLabel(next.receiver, next.onCall)} at={next.at} />
  if (unknown !== null) return unknown
  const [endsAt] = alerts.flatMap(({ acknowledgedUntil }) => acknowledgedUntil ?? []).sort()
  if (endsAt !== undefined && (silencedAt ?? offDutyAt ?? stoppedBy) === undefined)
    return (
      <Trans>
        none before the acknowledgement ends at <ShortTime at={endsAt} />
      </Trans>
    )
  if (alerts.every(({ acknowledgedBy }) => acknowledgedBy !== undefined))
    return t`none, because the alerts are acknowledged`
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
