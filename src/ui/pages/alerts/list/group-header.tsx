// The header of a group: its name, its alerts by severity, what they share, what needs attention, and the actions.

import { t } from '@lingui/core/macro'
import { memo } from 'react'
import type { WireAcknowledgement } from '../../../../features/acknowledgements/schema.ts'
import { placeNames } from '../../../../model/labels/label-ranks.ts'
import { LabelButtons } from '../../../alerts/label-buttons.tsx'
import type { LabelStyles } from '../../../alerts/label-styles.ts'
import { TextAndTags } from '../../../alerts/line-labels.tsx'
import { severities, severityText } from '../../../alerts/severity.ts'
import { WebhookHint } from '../../../alerts/webhook-hint.tsx'
import card from '../../../components/card/card.module.css'
import { CardLine } from '../../../components/card/card-line.tsx'
import type { PickLabel } from '../../../components/labels/label-button.tsx'
import { silenceSearch } from '../../../filter/alert-links.ts'
import { formatNumber } from '../../../i18n/formats.ts'
import { severityNames } from '../../../i18n/terms.ts'
import { NewSilenceLink } from '../../../silences/new-silence-link.tsx'
import { AcknowledgedBadge } from '../acknowledge/acknowledgement.tsx'
import type { AlertsView } from '../alerts-view.ts'
import { isAnswered } from '../view-model/entries.ts'
import { type DisplayGroup, titleLabels } from '../view-model/grouping.ts'
import { silenceListSearch } from '../view-model/listed-alerts.ts'
import classes from './alert-line.module.css'
import { type AlertLineActions, SilenceLink } from './alert-line.tsx'
import { DeliveryProblems } from './delivery-problems.tsx'
import type { GroupFacts } from './use-group-facts.ts'

export interface GroupActions {
  readonly pickLabel: PickLabel
  readonly acknowledge: (fingerprints: readonly string[], hasDialog?: boolean) => void
  readonly acknowledgeGroup: (group: DisplayGroup) => void
  readonly selectGroup: (group: DisplayGroup, isSelected: boolean) => void
}

interface GroupHeaderProps {
  readonly group: DisplayGroup
  readonly facts: GroupFacts
  readonly view: AlertsView
  readonly styles: LabelStyles
  readonly mayAcknowledge: boolean
  readonly selected: ReadonlySet<string>
  /** That of the group's only alert. */
  readonly acknowledgement: WireAcknowledgement | undefined
  readonly actions: GroupActions & AlertLineActions
}

export const GroupHeader = memo(function GroupHeader(props: GroupHeaderProps) {
  const { group, facts, view, styles, selected, acknowledgement, actions } = props
  const { onlyShown, comparison, texts, unacknowledged } = facts
  const lone = facts.lone?.entry.alert
  const labels = titleLabels(facts.title)
  const alerts = onlyShown ?? (lone ? [lone] : group.entries.map(({ alert }) => alert))
  const count = alerts.length + (onlyShown ? 0 : group.more)
  const isSelected =
    alerts.length > 0 && selected.size >= count && alerts.every(({ fingerprint }) => selected.has(fingerprint))
  const toggle = (isRange: boolean): void => {
    if (count > alerts.length) actions.selectGroup(group, !isSelected)
    else
      for (const { fingerprint } of alerts)
        if (selected.has(fingerprint) === isSelected) actions.toggleSelected(fingerprint, isRange && !!lone)
  }
  const acknowledge = (): void =>
    onlyShown ? actions.acknowledge(onlyShown.map(({ fingerprint }) => fingerprint)) : actions.acknowledgeGroup(group)
  const name = [...labels, ...(lone ? comparison.labelsOf(lone).map(({ name, value }) => [name, value]) : [])]
    .map(([, value]) => value)
    .join(' ')
  const shared = comparison.sharedLabels.map(([name, value]) => ({ name, value, short: value, isNameOptional: false }))
  const hosts = shared.flatMap(({ name }) => (placeNames.includes(name) ? [] : name))
  const search = onlyShown ? silenceSearch(onlyShown) : silenceListSearch(view, group.id)
  return (
    <div
      className={`${card.part} ${card.first}`}
      data-severity={group.worst}
      data-answered={group.entries.every(isAnswered)}
      data-selected={isSelected}
    >
      <CardLine
        selection={{ label: lone ? t`Select ${name}` : t`Select all of ${name}`, isSelected, toggle }}
        text={
          <TextAndTags
            text={texts.header}
            labels={[...shared, ...comparison.sharedOthers]}
            needed={hosts}
            isShared={!lone}
            styles={styles}
          />
        }
        state={
          <>
            <DeliveryProblems {...facts} />
            {acknowledgement && <AcknowledgedBadge {...acknowledgement} />}
            {props.mayAcknowledge && facts.isAwaited && unacknowledged > 0 && !group.entries.every(isAnswered) && (
              <button type="button" onClick={acknowledge}>
                {lone ? t`Acknowledge` : t`Acknowledge ${{ count: unacknowledged }}`}
              </button>
            )}
          </>
        }
        actions={
          lone ? (
            <SilenceLink alert={lone} />
          ) : (
            count > 0 && <NewSilenceLink search={search}>{t`Silence ${count}`}</NewSilenceLink>
          )
        }
        onClick={() => lone && actions.toggleOpen(lone.fingerprint)}
      >
        <div className={card.name}>
          <h2 className={card.title}>
            {labels.length === 0 && <strong>{t`All alerts`}</strong>}
            <LabelButtons labels={labels} styles={styles} onPick={actions.pickLabel} variant="title" />
          </h2>
          {severities.map(
            (severity) =>
              group.counts[severity] > 0 &&
              (!lone || severityText(lone.labels) !== '') && (
                <span key={severity} data-severity={severity} className={card.pill}>
                  {lone
                    ? severityText(lone.labels)
                    : `${formatNumber(group.counts[severity])} ${severityNames[severity]}`}
                </span>
              ),
          )}
        </div>
      </CardLine>
      <div className={classes.hint}>
        <WebhookHint error={facts.failures[0]?.error} />
      </div>
    </div>
  )
})
