// Everything about one alert: its text, its actions, its labels, and then what suppresses it and who is notified.

import { t } from '@lingui/core/macro'
import { Trans } from '@lingui/react/macro'
import { Link } from '@tanstack/react-router'
import type { WireAlert } from '../../../../api/v2/schema.ts'
import { externalLinks } from '../../../alerts/external-links.ts'
import { LabelButtons } from '../../../alerts/label-buttons.tsx'
import { type LabelStyles, labelHref } from '../../../alerts/label-styles.ts'
import { useGroups, useSharedViews, useSilences } from '../../../api/queries.ts'
import { buttonClass } from '../../../components/button/button.tsx'
import { CopyButton } from '../../../components/button/copy-button.tsx'
import { Fact, FactList } from '../../../components/fact-list/fact-list.tsx'
import type { PickLabel } from '../../../components/labels/label-button.tsx'
import { safeHref } from '../../../components/text/safe-href.ts'
import { SafeLink } from '../../../components/text/safe-link.tsx'
import { Age, ExactTime } from '../../../components/time/times.tsx'
import { alertSearch, silenceSearch } from '../../../filter/alert-links.ts'
import { labelOf } from '../../../filter/labels.ts'
import { wireMatcherText } from '../../../silences/wire-silence.ts'
import { formatUrlSearch } from '../../../url-search.ts'
import { AcknowledgementButtons, AcknowledgementNote } from '../acknowledge/acknowledgement.tsx'
import { StateBadge } from '../state-badge.tsx'
import type { DisplayGroup } from '../view-model/grouping.ts'
import classes from './alert-details.module.css'
import { AlertExplanation } from './alert-explanation.tsx'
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
  const { labels, annotations, generatorURL = '' } = alert
  const { data: views } = useSharedViews()
  return (
    <div className={classes.details}>
      <FactList>
        <AnnotationFacts annotations={annotations} />
      </FactList>
      <AcknowledgementNote fingerprint={alert.fingerprint} />
      <div className={classes.actions}>
        <Link className={buttonClass()} to="/silences/new" search={silenceSearch([alert])}>{t`Silence`}</Link>
        <AcknowledgementButtons fingerprint={alert.fingerprint} />
        <CopyButton text={() => JSON.stringify(alert, undefined, 2)}>{t`Copy as JSON`}</CopyButton>
        <CopyButton text={() => permalinkOf(alert)}>{t`Copy link`}</CopyButton>
        {externalLinks(alert, views?.grafanaUrl).map(({ text, href }) => (
          <SafeLink key={text} href={href}>
            {text}
          </SafeLink>
        ))}
        {Object.entries(labels).map(([name, value]) => (
          <SafeLink key={name} href={labelHref(styles, name, value) ?? ''}>
            {name} {value}
          </SafeLink>
        ))}
      </div>
      <div className={classes.labels}>
        <LabelButtons labels={Object.entries(labels)} styles={styles} onPick={onPickLabel} variant="chip" />
      </div>
      <Suppression alert={alert} mutedBy={mutedBy} />
      <AlertExplanation fingerprint={alert.fingerprint}>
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
          {[
            ...new Set(
              group.sources.flatMap(({ group, entries }) =>
                entries.some((each) => each.alert.fingerprint === alert.fingerprint) ? group.groupKey : [],
              ),
            ),
          ].map((groupKey) => (
            <Fact key={groupKey} name={t`Group key`}>
              <Link className="mono" to="/history" search={{ group_key: [groupKey] }} title={t`History of this group`}>
                {groupKey}
              </Link>
            </Fact>
          ))}
          {generatorURL !== '' && safeHref(generatorURL) === undefined && <Fact name={t`Source`}>{generatorURL}</Fact>}
        </FactList>
      </AlertExplanation>
    </div>
  )
}

function permalinkOf(alert: WireAlert): string {
  return new URL(`#/alerts${formatUrlSearch(alertSearch(alert))}`, location.href).href
}

/** Explains why the alert does not lead to notifications, with links to the causes. */
function Suppression({ alert, mutedBy }: Pick<AlertDetailsProps, 'alert' | 'mutedBy'>) {
  const { silencedBy, inhibitedBy } = alert.status
  if (silencedBy.length + inhibitedBy.length + mutedBy.length === 0) return null
  return (
    <ul className={classes.suppression}>
      {silencedBy.map((id) => (
        <SilencedBy key={id} id={id} />
      ))}
      {inhibitedBy.map((fingerprint) => (
        <InhibitedBy key={fingerprint} fingerprint={fingerprint} />
      ))}
      {mutedBy.map((name) => (
        <li key={name}>
          <Trans>
            <StateBadge state="muted" /> by time interval <Link to="/routes">{name}</Link>
          </Trans>
        </li>
      ))}
    </ul>
  )
}

/** The explanation below has the creator, the comment and the end. */
function SilencedBy({ id }: { readonly id: string }) {
  const { data } = useSilences()
  const silence = data?.find((silence) => silence.id === id)
  return (
    <li>
      <Trans>
        <StateBadge state="silenced" /> by{' '}
        <Link to="/silences/$silenceId" params={{ silenceId: id }}>
          {silence?.matchers.map(wireMatcherText).join(', ') ?? id}
        </Link>
      </Trans>
    </li>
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
    <li>
      <Trans>
        <StateBadge state="inhibited" /> by {cause}
      </Trans>
    </li>
  )
}
