// The header of a group. It shows what its alerts share, their number by severity, the receivers with their notifications, and the actions.

import { t } from '@lingui/core/macro'
import { Trans } from '@lingui/react/macro'
import { memo, type ReactNode } from 'react'
import type { WireGroup, WireIntegrationResult } from '../../../../api/tocsin/schema.ts'
import { integrationLabel } from '../../../../model/integration-name.ts'
import { LabelButtons } from '../../../alerts/label-buttons.tsx'
import type { LabelStyles } from '../../../alerts/label-styles.ts'
import { rotaLabel } from '../../../alerts/rota-label.ts'
import { severities } from '../../../alerts/severity.ts'
import { WebhookHint } from '../../../alerts/webhook-hint.tsx'
import { Button, buttonClass } from '../../../components/button/button.tsx'
import type { PickLabel } from '../../../components/labels/label-button.tsx'
import { Age, Countdown, ShortTime } from '../../../components/time/times.tsx'
import { silenceSearch } from '../../../filter/alert-links.ts'
import { formatNumber } from '../../../i18n/formats.ts'
import { severityNames } from '../../../i18n/terms.ts'
import { NewSilenceLink } from '../../../silences/new-silence-link.tsx'
import { formatUrlSearch } from '../../../url-search.ts'
import { NextStepBadge } from '../acknowledge/next-step.tsx'
import type { AlertsView } from '../alerts-view.ts'
import { StateBadge } from '../state-badge.tsx'
import { type DisplayGroup, titleLabels } from '../view-model/grouping.ts'
import { silenceListSearch } from '../view-model/listed-alerts.ts'
import classes from './group-header.module.css'
import type { GroupFacts } from './use-group-facts.ts'

/** The details of an alert show all labels. */
const maxSharedLabels = 6

export interface GroupActions {
  readonly pickLabel: PickLabel
  readonly acknowledge: (fingerprints: readonly string[], hasDialog?: boolean) => void
  readonly acknowledgeGroup: (group: DisplayGroup) => void
}

interface GroupHeaderProps {
  readonly group: DisplayGroup
  readonly facts: GroupFacts
  readonly view: AlertsView
  readonly styles: LabelStyles
  readonly mayAcknowledge: boolean
  readonly actions: GroupActions
}

export const GroupHeader = memo(function GroupHeader({
  group,
  facts,
  view,
  styles,
  mayAcknowledge,
  actions,
}: GroupHeaderProps) {
  const { title, counts, routed, receivers, worst } = group
  const { sharedLabels, sharedText } = facts.comparison
  const labels = titleLabels(title)
  const { onlyShown } = facts
  const acknowledge = (): void =>
    onlyShown ? actions.acknowledge(onlyShown.map(({ fingerprint }) => fingerprint)) : actions.acknowledgeGroup(group)
  return (
    <div className={classes.header} data-severity={worst} data-lone={group.entries.length + group.more === 1}>
      <h2 className={classes.title}>
        {labels.length === 0 && <strong>{t`All alerts`}</strong>}
        <LabelButtons labels={labels} styles={styles} onPick={actions.pickLabel} variant="title" />
      </h2>
      <span className={classes.severities}>
        {severities.map(
          (severity) =>
            counts[severity] > 0 && (
              <span key={severity} data-severity={severity} className={classes.severity}>
                <span className="figures">{formatNumber(counts[severity])}</span> {severityNames[severity]}
              </span>
            ),
        )}
      </span>
      <span className={classes.actions}>
        {mayAcknowledge && facts.isUnacknowledged && onlyShown?.length !== 0 && (
          <Button variant="text" onClick={acknowledge}>{t`Acknowledge group`}</Button>
        )}
        <NewSilenceLink
          className={buttonClass('text')}
          search={onlyShown ? silenceSearch(onlyShown) : silenceListSearch(view, group.id)}
        >{t`Silence group`}</NewSilenceLink>
      </span>
      <div className={classes.shared}>
        {sharedText !== '' && <span className={classes.text}>{sharedText}</span>}
        <LabelButtons
          labels={sharedLabels.slice(0, maxSharedLabels)}
          styles={styles}
          onPick={actions.pickLabel}
          variant="text"
        />
      </div>
      <div className={classes.deliveries}>
        {routed.length === 0 && <Receivers names={receivers} />}
        {routed.map((each) => (
          <Delivery key={each.id} group={each} isOnly={routed.length === 1} facts={facts} />
        ))}
        {facts.escalation && <NextStepBadge {...facts.escalation} />}
      </div>
    </div>
  )
})

/** The receiver of one group of the server, with the results of its notifications. */
function Delivery({
  group,
  isOnly,
  facts,
}: {
  readonly group: WireGroup
  readonly isOnly: boolean
  readonly facts: GroupFacts
}) {
  return (
    <div className={classes.delivery}>
      <Receivers names={[rotaLabel(group.receiver, group.onCall)]}>
        <span className={`quiet ${classes.detail}`}>
          {` (${integrationsText(group.integrations)}) · `}
          {/* A plain link renders faster than the router's, which matters while the list scrolls. */}
          <a
            className="quiet"
            href={`#/history${formatUrlSearch({ group_key: [group.groupKey] })}`}
            title={t`History of this group`}
          >{t`history`}</a>
        </span>
      </Receivers>
      <NotificationStatus group={group} />
      {group.integrations.map((integration) => (
        <Failure
          key={integrationLabel(integration)}
          integration={integration}
          isFirst={facts.firstFailures.has(integration)}
          receiver={isOnly ? undefined : group.receiver}
        />
      ))}
    </div>
  )
}

function Receivers({ names, children }: { readonly names: readonly string[]; readonly children?: ReactNode }) {
  return (
    <span>
      <span aria-hidden="true">→ </span>
      <span className="visually-hidden">{t`Receivers:`} </span>
      {names.join(', ')}
      {children}
    </span>
  )
}

function integrationsText(integrations: readonly WireIntegrationResult[]): string {
  return integrations.length === 0 ? t`no integrations` : [...new Set(integrations.map(({ name }) => name))].join(', ')
}

function NotificationStatus({ group }: { readonly group: WireGroup }) {
  const { integrations, mutedBy, nextNotification } = group
  const lastSent = integrations
    .flatMap(({ last }) => (last?.result === 'sent' ? [last] : []))
    .sort((a, b) => Date.parse(a.at) - Date.parse(b.at))
    .at(-1)
  const fallback = integrations.find((integration) => integration.fallback !== undefined)?.fallback
  const awaited = integrations.find(({ awaits }) => awaits !== undefined)?.awaits
  return (
    <span className={classes.status}>
      {mutedBy.length > 0 && (
        <span title={t`By time interval ${mutedBy.join(', ')}`}>
          <StateBadge state="muted" />
        </span>
      )}
      {lastSent !== undefined && (
        <span title={lastSent.isByOther ? senderText(lastSent.sender) : undefined}>
          {lastSent.digestAt === undefined ? (
            <Trans>
              notified <Age at={lastSent.at} /> ago
            </Trans>
          ) : (
            <Trans>
              in the digest of <ShortTime at={lastSent.digestAt} />
            </Trans>
          )}
        </span>
      )}
      {fallback !== undefined && <strong>{t`${fallback} stands in`}</strong>}
      {awaited !== undefined && (
        <span
          className="quiet"
          title={t`This server notifies if the other instance of the cluster does not`}
        >{t`${awaited} notifies first`}</span>
      )}
      {nextNotification !== undefined && (
        <span className={`quiet ${classes.detail}`} title={t`The next notification, if no alert of this group changes`}>
          <Trans>
            next in <Countdown at={nextNotification} />
          </Trans>
        </span>
      )}
    </span>
  )
}

/** @param name undefined if it is not known */
function senderText(name: string | undefined): string {
  return name === undefined ? t`By another instance of the cluster` : t`By the instance ${name} of the cluster`
}

interface FailureProps {
  readonly integration: WireIntegrationResult
  /** Whether to spell out the error. Otherwise a group above has it. */
  readonly isFirst: boolean
  /** Undefined if the header has only one. */
  readonly receiver: string | undefined
}

/** The error of an integration whose last notification was not delivered. */
function Failure({ integration, isFirst, receiver }: FailureProps) {
  const { last } = integration
  if (last === undefined || last.result === 'sent') return null
  const name = integrationLabel(integration)
  const { at, error } = last
  if (!isFirst) return <span className={classes.failed} title={error}>{t`${name} is failing`}</span>
  return (
    <span className={classes.failure}>
      {receiver !== undefined && `${receiver}: `}
      {last.result === 'retrying' ? (
        <Trans>
          {name} is failing and being retried, last attempt <Age at={at} /> ago: {error}
        </Trans>
      ) : (
        <Trans>
          {name} failed <Age at={at} /> ago: {error}
        </Trans>
      )}
      <WebhookHint error={error} />
    </span>
  )
}
