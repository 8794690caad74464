// The alerts of a link to acknowledge. What they share stands once above them.

import { plural, t } from '@lingui/core/macro'
import { Trans } from '@lingui/react/macro'
import type { WireLinkedGroup, WireResolvedAlert } from '../../../features/escalation/schema.ts'
import { textNames } from '../../../model/annotation-names.ts'
import { isMinor } from '../../../model/labels/distinguishing-labels.ts'
import { type AlertComparison, compareAlerts } from '../../alerts/alert-comparison.ts'
import { runbookHref } from '../../alerts/external-links.ts'
import { LineLabels } from '../../alerts/line-labels.tsx'
import { severityOf } from '../../alerts/severity.ts'
import { Button } from '../../components/button/button.tsx'
import { SafeLink, TextWithLinks } from '../../components/text/safe-link.tsx'
import { Age, ShortTime } from '../../components/time/times.tsx'
import { silenceSearch } from '../../filter/alert-links.ts'
import { type Label, labelOf, sortedLabels } from '../../filter/labels.ts'
import { useMaySilence } from '../../identity/use-identity.ts'
import { NewSilenceLink } from '../../silences/new-silence-link.tsx'
import { useAcknowledge } from '../alerts/acknowledge/use-acknowledge.tsx'
import { useAcknowledgementChanges, useAcknowledgements } from '../alerts/acknowledge/use-acknowledgements.ts'
import classes from './acknowledge-page.module.css'

/** Each alert with its description, its runbook and a link that silences it. */
export function FiringAlerts({ alerts, firing, outOfBounds }: WireLinkedGroup) {
  const comparison = compareAlerts(alerts)
  const acknowledge = useAcknowledge()
  const known = useAcknowledgements()
  const { remove } = useAcknowledgementChanges()
  const withinRole = useMaySilence() ? alerts.slice(0, firing - outOfBounds) : []
  const byAcknowledgement = Map.groupBy(withinRole, acknowledgementKey)
  return (
    <>
      <Shared comparison={comparison} />
      {alerts.length > 1 && (
        <NewSilenceLink search={silenceSearch(alerts)}>{t`Silence ${alerts.length}`}</NewSilenceLink>
      )}
      {alerts.map((alert, index) => {
        const { annotations, acknowledgedBy: createdBy, acknowledgedUntil, note } = alert
        const texts = new Set(textNames.map((name) => labelOf(annotations, name))).difference(
          new Set(['', comparison.sharedText]),
        )
        // The dialog begins with the note and the end from this list, which is refreshed apart from the page.
        const isListed = known?.get(alert.fingerprint)?.createdAt === alert.acknowledgedAt
        const alike = byAcknowledgement.get(acknowledgementKey(alert)) ?? []
        const change = (): void =>
          acknowledge(
            alike.map(({ fingerprint }) => fingerprint),
            true,
          )
        // The versions are those on the screen, so the server keeps what a colleague has acknowledged since.
        const removeAlike = (): void =>
          remove(alike.flatMap(({ acknowledgedAt: createdAt, ...each }) => (createdAt ? { ...each, createdAt } : [])))
        return (
          <article key={alert.fingerprint} className={classes.alert} data-severity={severityOf(alert.labels)}>
            <span className={classes.age}>
              {labelOf(alert.labels, 'severity')} <Age at={alert.startsAt} />
            </span>
            <strong>{comparison.nameOf(alert)}</strong> <LineLabels labels={comparison.labelsOf(alert)} />
            {[...texts].map((text) => (
              <p key={text}>
                <TextWithLinks text={text} />
              </p>
            ))}
            {alerts.length === 1 && <p className="quiet">{labelsText(sortedLabels(alert.labels))}</p>}
            <div className={classes.links}>
              <SafeLink href={runbookHref(annotations) ?? ''}>{t`Runbook`}</SafeLink>
              <NewSilenceLink search={silenceSearch([alert])}>{t`Silence`}</NewSilenceLink>
            </div>
            {alert.isSuppressed && <p className={classes.taken}>✓ {t`silenced or inhibited`}</p>}
            {createdBy !== undefined && (
              <p className={classes.taken}>
                ✓{' '}
                {acknowledgedUntil === undefined ? (
                  t`acknowledged by ${createdBy}`
                ) : (
                  <Trans>
                    acknowledged by {createdBy} until <ShortTime at={acknowledgedUntil} />
                  </Trans>
                )}
              </p>
            )}
            {note !== undefined && (
              <p>
                <strong>
                  <TextWithLinks text={note} />
                </strong>
              </p>
            )}
            {createdBy !== undefined && index < withinRole.length && (
              <div className={classes.changes}>
                <Button onClick={change} disabled={!isListed}>{t`Change acknowledgement`}</Button>
                <Button onClick={(event) => event.detail <= 1 && removeAlike()}>
                  {alike.length === 1
                    ? t`Remove acknowledgement`
                    : plural(alike.length, {
                        one: 'Remove acknowledgement of # alert',
                        other: 'Remove acknowledgement of # alerts',
                      })}
                </Button>
              </div>
            )}
          </article>
        )
      })}
    </>
  )
}

/** The buttons of an acknowledgement act on all alerts that show the same one. */
function acknowledgementKey({ acknowledgedBy, acknowledgedUntil, note }: WireLinkedGroup['alerts'][number]): string {
  return JSON.stringify([acknowledgedBy, acknowledgedUntil, note])
}

/** Each alert with the time of its end. */
export function ResolvedAlerts({ alerts }: { readonly alerts: readonly WireResolvedAlert[] }) {
  const comparison = compareAlerts(alerts)
  return (
    <section aria-label={t`Resolved`}>
      <h2>{t`Resolved`}</h2>
      <Shared comparison={comparison} />
      {alerts.map((alert) => (
        <article key={alert.fingerprint} className={classes.alert}>
          <strong>{comparison.nameOf(alert)}</strong> <LineLabels labels={comparison.labelsOf(alert)} />
          <p className={classes.taken}>
            <Trans>
              resolved at <ShortTime at={alert.endsAt} />
            </Trans>
          </p>
        </article>
      ))}
    </section>
  )
}

function Shared({ comparison: { sharedLabels, sharedText } }: { readonly comparison: AlertComparison }) {
  return (
    <div>
      <strong>{new Map(sharedLabels).get('alertname')}</strong> {sharedText}
      <div className="quiet">{labelsText(sharedLabels)}</div>
    </div>
  )
}

function labelsText(labels: readonly Label[]): string {
  return labels
    .filter(([name]) => name !== 'alertname' && !isMinor(name))
    .map(([name, value]) => `${name}=${value}`)
    .join(' ')
}
