// The header of a group. It shows what its alerts share, their number by severity, news of their notifications, and the actions.

import { t } from '@lingui/core/macro'
import { memo } from 'react'
import { LabelButtons } from '../../../alerts/label-buttons.tsx'
import type { LabelStyles } from '../../../alerts/label-styles.ts'
import { severities } from '../../../alerts/severity.ts'
import { Button, buttonClass } from '../../../components/button/button.tsx'
import type { PickLabel } from '../../../components/labels/label-button.tsx'
import { silenceSearch } from '../../../filter/alert-links.ts'
import { formatNumber } from '../../../i18n/formats.ts'
import { severityNames } from '../../../i18n/terms.ts'
import { NewSilenceLink } from '../../../silences/new-silence-link.tsx'
import type { AlertsView } from '../alerts-view.ts'
import { isAnswered } from '../view-model/entries.ts'
import { type DisplayGroup, titleLabels } from '../view-model/grouping.ts'
import { silenceListSearch } from '../view-model/listed-alerts.ts'
import { DeliveryNews } from './delivery-news.tsx'
import classes from './group-header.module.css'
import type { GroupFacts } from './use-group-facts.ts'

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
  const { title, counts, worst } = group
  const { sharedLabels, sharedText } = facts.comparison
  const labels = titleLabels(title)
  const { onlyShown } = facts
  const acknowledge = (): void =>
    onlyShown ? actions.acknowledge(onlyShown.map(({ fingerprint }) => fingerprint)) : actions.acknowledgeGroup(group)
  return (
    <div className={classes.header} data-severity={worst} data-answered={group.entries.every(isAnswered)}>
      <h2 className={classes.title}>
        {labels.length === 0 && <strong>{t`All alerts`}</strong>}
        <LabelButtons labels={labels} styles={styles} onPick={actions.pickLabel} variant="title" />
        <span className={classes.shared}>
          <LabelButtons labels={sharedLabels} styles={styles} onPick={actions.pickLabel} variant="value" />
        </span>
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
      <span className={classes.text}>{sharedText}</span>
      <DeliveryNews facts={facts} />
      <span className={classes.actions}>
        {mayAcknowledge && facts.isUnacknowledged && onlyShown?.length !== 0 && (
          <Button variant="text" onClick={acknowledge}>{t`Acknowledge group`}</Button>
        )}
        <NewSilenceLink
          className={buttonClass('text')}
          search={onlyShown ? silenceSearch(onlyShown) : silenceListSearch(view, group.id)}
        >{t`Silence group`}</NewSilenceLink>
      </span>
    </div>
  )
})
