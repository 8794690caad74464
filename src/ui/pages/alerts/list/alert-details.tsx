// Everything about one alert: its labels, and beside them its texts, who is notified, and the actions.

import { t } from '@lingui/core/macro'
import { Trans } from '@lingui/react/macro'
import { Link } from '@tanstack/react-router'
import { useState } from 'react'
import type { WireAlert } from '../../../../api/v2/schema.ts'
import { externalLinks, runbookHref } from '../../../alerts/external-links.ts'
import { LabelButtons } from '../../../alerts/label-buttons.tsx'
import { type LabelStyles, labelHref } from '../../../alerts/label-styles.ts'
import classes from '../../../alerts/panel.module.css'
import { useGroups, useSharedViews, useSilences } from '../../../api/queries.ts'
import { Button, buttonClass } from '../../../components/button/button.tsx'
import { useCopy } from '../../../components/button/use-copy.ts'
import { Fact, FactList } from '../../../components/fact-list/fact-list.tsx'
import type { PickLabel } from '../../../components/labels/label-button.tsx'
import { MenuButton, MenuItem } from '../../../components/menu/menu.tsx'
import { safeHref } from '../../../components/text/safe-href.ts'
import { SafeLink } from '../../../components/text/safe-link.tsx'
import { Age, ExactTime } from '../../../components/time/times.tsx'
import { alertSearch, silenceSearch } from '../../../filter/alert-links.ts'
import { labelOf, sortedLabels } from '../../../filter/labels.ts'
import { wireMatcherText } from '../../../silences/wire-silence.ts'
import { formatUrlSearch } from '../../../url-search.ts'
import { AcknowledgementButtons, AcknowledgementNote } from '../acknowledge/acknowledgement.tsx'
import { StateBadge } from '../state-badge.tsx'
import type { DisplayGroup } from '../view-model/grouping.ts'
import { AlertExplanation, AlertTimeline } from './alert-explanation.tsx'
import { AnnotationFacts } from './annotation-facts.tsx'

interface AlertDetailsProps {
  readonly alert: WireAlert
  /** Names of the time intervals that mute the alert's group. */
  readonly mutedBy: readonly string[]
  readonly group: DisplayGroup
  readonly styles: LabelStyles
  readonly onPickLabel: PickLabel
}

export function AlertDetails({ alert, mutedBy, group, styles, onPickLabel }: AlertDetailsProps) {
  const { labels, annotations, fingerprint, status } = alert
  const { data: views } = useSharedViews()
  const [hasTimeline, setTimeline] = useState(false)
  const copy = useCopy()
  return (
    <div className={classes.panel}>
      <div>
        <AnnotationFacts annotations={annotations} />
        <AcknowledgementNote fingerprint={fingerprint} />
        <h3>{t`Notifications`}</h3>
        {status.silencedBy.map((id) => (
          <SilencedBy key={id} id={id} />
        ))}
        {status.inhibitedBy.map((source) => (
          <InhibitedBy key={source} fingerprint={source} />
        ))}
        {mutedBy.map((name) => (
          <p key={name}>
            <Trans>
              <StateBadge state="muted" beginsSentence /> by time interval <Link to="/routes">{name}</Link>
            </Trans>
          </p>
        ))}
        <AlertExplanation fingerprint={fingerprint} />
        <div className={classes.actions} data-toolbar>
          <SafeLink href={runbookHref(annotations)} className={buttonClass()}>{t`Runbook`}</SafeLink>
          {[
            ...externalLinks(alert, views?.grafanaUrl),
            ...Object.entries(labels).map((label) => ({ text: label.join(' '), href: labelHref(styles, ...label) })),
          ].map(({ text, href }) => (
            <SafeLink key={text} href={href}>
              {text}
            </SafeLink>
          ))}
          <Button
            variant="text"
            aria-expanded={hasTimeline}
            onClick={() => setTimeline(!hasTimeline)}
          >{t`Timeline and routes`}</Button>
          <Link to="/silences/new" search={silenceSearch([alert])}>{t`Silence`}</Link>
          <AcknowledgementButtons fingerprint={fingerprint} />
          <MenuButton label={t`Copy`} button={`${t`Copy`} ▾`}>
            <MenuItem onAction={() => copy(permalinkOf(alert))}>{t`Copy link`}</MenuItem>
            <MenuItem onAction={() => copy(JSON.stringify(alert, undefined, 2))}>{t`Copy as JSON`}</MenuItem>
          </MenuButton>
        </div>
        {hasTimeline && <Times alert={alert} group={group} />}
        {hasTimeline && <AlertTimeline fingerprint={fingerprint} />}
      </div>
      <div>
        <h3>{t`Labels`}</h3>
        <div className={classes.labels}>
          <LabelButtons labels={sortedLabels(labels)} styles={styles} onPick={onPickLabel} variant="row" />
        </div>
      </div>
    </div>
  )
}

function Times({ alert, group }: Pick<AlertDetailsProps, 'alert' | 'group'>) {
  const { fingerprint, generatorURL = '' } = alert
  const sources = group.sources.filter(({ entries }) => entries.some((each) => each.alert.fingerprint === fingerprint))
  return (
    <FactList>
      <Fact name={t`Started`}>
        <Trans>
          <ExactTime at={alert.startsAt} /> (<Age at={alert.startsAt} /> ago)
        </Trans>
      </Fact>
      <Fact name={t`Last received`}>
        <ExactTime at={alert.updatedAt} />
      </Fact>
      <Fact name={t`Expires`}>
        <Trans>
          <ExactTime at={alert.endsAt} /> unless resent
        </Trans>
      </Fact>
      <Fact name={t`Receivers`}>{alert.receivers.map(({ name }) => name).join(', ')}</Fact>
      {[...new Set(sources.map(({ group }) => group.groupKey))].map((groupKey) => (
        <Fact key={groupKey} name={t`Group key`}>
          <Link className="mono" to="/history" search={{ group_key: [groupKey] }} title={t`History of this group`}>
            {groupKey}
          </Link>
        </Fact>
      ))}
      {generatorURL !== '' && safeHref(generatorURL) === undefined && <Fact name={t`Source`}>{generatorURL}</Fact>}
    </FactList>
  )
}

function permalinkOf(alert: WireAlert): string {
  return new URL(`#/alerts${formatUrlSearch(alertSearch(alert))}`, location.href).href
}

/** The explanation below has the creator and the end. */
function SilencedBy({ id }: { readonly id: string }) {
  const { data } = useSilences()
  const silence = data?.find((silence) => silence.id === id)
  return (
    <p>
      <Trans>
        <StateBadge state="silenced" beginsSentence />:{' '}
        <Link to="/silences/$silenceId" params={{ silenceId: id }}>
          {silence?.comment.trim() || (silence?.matchers.map(wireMatcherText).join(', ') ?? id)}
        </Link>
      </Trans>
    </p>
  )
}

function InhibitedBy({ fingerprint }: { readonly fingerprint: string }) {
  const { data } = useGroups()
  const source = data?.alerts.find((alert) => alert.fingerprint === fingerprint)
  const cause =
    source === undefined ? (
      <span className="mono">{fingerprint}</span>
    ) : (
      <Link to="/alerts" search={alertSearch(source)}>
        {labelOf(source.labels, 'alertname') || fingerprint}
      </Link>
    )
  return (
    <p>
      <Trans>
        <StateBadge state="inhibited" beginsSentence /> by {cause}
      </Trans>
    </p>
  )
}
