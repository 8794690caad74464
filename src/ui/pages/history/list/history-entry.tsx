// One entry of the history: when it happened, what happened in one sentence, and to which alerts.

import { plural, t } from '@lingui/core/macro'
import { Trans } from '@lingui/react/macro'
import { Link } from '@tanstack/react-router'
import { memo, useState } from 'react'
import { historyText } from '../../../../features/history/history-text.ts'
import type { WireHistoryEntry } from '../../../../features/history/schema.ts'
import { pathOfKey } from '../../../../model/delivery-path.ts'
import { compareAlerts } from '../../../alerts/alert-comparison.ts'
import { severityOf } from '../../../alerts/severity.ts'
import { useGroups } from '../../../api/queries.ts'
import { LabelButton, type PickLabel } from '../../../components/labels/label-button.tsx'
import { formatExactTime, formatTimeOfDay } from '../../../components/time/format-time.ts'
import { TextWithTimes } from '../../../components/time/text-with-times.tsx'
import { ShortTime } from '../../../components/time/times.tsx'
import { labelOf, sharedLabels, sortedLabels } from '../../../filter/labels.ts'
import { alertCountText, moreText } from '../../../i18n/terms.ts'
import type { TimeZone } from '../../../settings/settings.ts'
import classes from './history-entry.module.css'
import { SentPayload } from './sent-payload.tsx'

interface HistoryEntryProps {
  readonly entry: WireHistoryEntry
  /** See `History.instance`. */
  readonly instance: string | undefined
  /** The earlier failures of the same notification, newest first. */
  readonly earlier: readonly WireHistoryEntry[] | undefined
  readonly zone: TimeZone
  /** Whether all labels of all alerts are shown, and what was sent. */
  readonly isOpen: boolean
  readonly onToggle: (id: number) => void
  readonly onPickLabel: PickLabel
}

export const HistoryEntry = memo(function HistoryEntry(props: HistoryEntryProps) {
  const { entry, zone, isOpen } = props
  const at = Date.parse(entry.at)
  const severity = entry.kind === 'alert firing' ? severityOf(entry.alerts[0]?.labels ?? {}) : undefined
  return (
    <div className={classes.entry} tabIndex={-1} data-kind={entry.kind} data-severity={severity}>
      <time className={classes.time} dateTime={entry.at} title={formatExactTime(at, zone)}>
        {formatTimeOfDay(at, zone)}
      </time>
      <div className={classes.text}>
        <Sentence entry={entry} />
        <Repetitions entry={entry} />
        {props.earlier && <EarlierFailures entries={props.earlier} zone={zone} />}
      </div>
      <div className={classes.subject}>
        <Subject {...props} />
      </div>
      {isOpen && entry.hasPayload && <SentPayload id={entry.id} instance={props.instance} />}
    </div>
  )
})

function EarlierFailures({
  entries,
  zone,
}: {
  readonly entries: readonly WireHistoryEntry[]
  readonly zone: TimeZone
}) {
  const [isOpen, setOpen] = useState(false)
  const since = formatTimeOfDay(Date.parse(entries.at(-1)?.at ?? ''), zone)
  return (
    <details className={classes.earlier} onToggle={(event) => setOpen(event.currentTarget.open)}>
      <summary>
        {plural(entries.length, { one: `# earlier failure at ${since}`, other: `# earlier failures since ${since}` })}
      </summary>
      {isOpen &&
        entries.map((entry) => (
          <p key={entry.id}>
            <time className="figures" dateTime={entry.at}>
              {formatTimeOfDay(Date.parse(entry.at), zone)}
            </time>{' '}
            {historyText(entry)}
            <Repetitions entry={entry} />
          </p>
        ))}
    </details>
  )
}

/** What has happened, in a sentence in which the ids of silences and the fingerprints of alerts are links. */
function Sentence({ entry }: { readonly entry: WireHistoryEntry }) {
  const { by = [], byNames = by, reason } = entry
  const text = historyText(entry)
  const list = byNames.join(', ')
  const start = text.lastIndexOf(list)
  if ((reason !== 'silenced' && reason !== 'inhibited') || list === '' || start < 0)
    return <TextWithTimes text={text} />
  return (
    <>
      {text.slice(0, start)}
      {by.map((id, index) => (
        <span key={id}>
          {index > 0 && ', '}
          {reason === 'silenced' ? (
            <SilenceLink id={id} name={byNames[index] ?? id} />
          ) : (
            <AlertLink fingerprint={id} name={byNames[index] ?? id} />
          )}
        </span>
      ))}
      {text.slice(start + list.length)}
    </>
  )
}

function SilenceLink({ id, name = id }: { readonly id: string; readonly name?: string }) {
  return (
    <Link to="/silences/$silenceId" params={{ silenceId: id }}>
      {name}
    </Link>
  )
}

function AlertLink({ fingerprint, name }: { readonly fingerprint: string; readonly name: string }) {
  const { data } = useGroups()
  const alert = data?.alerts.find((alert) => alert.fingerprint === fingerprint)
  return (
    <Link to="/history" search={{ fingerprint: [fingerprint] }}>
      {labelOf(alert?.labels ?? {}, 'alertname') || name}
    </Link>
  )
}

/**
 * Shows how often the event happened in a row, and until when. The sentence about failed attempts already has the
 * number.
 */
function Repetitions({ entry: { kind, until, times = 1 } }: { readonly entry: WireHistoryEntry }) {
  if (until === undefined) return null
  return (
    <span className="quiet">
      {' '}
      {kind === 'attempt failed' ? (
        <Trans>
          until <ShortTime at={until} />
        </Trans>
      ) : (
        <Trans>
          {times} times until <ShortTime at={until} />
        </Trans>
      )}
    </span>
  )
}

/** What the entry is about: alerts, a group, or a silence. */
function Subject({ entry, isOpen, onToggle, onPickLabel }: HistoryEntryProps) {
  const { id, alerts, alertCount, groupKey, silence, matchers = [], hasPayload = false } = entry
  if (silence !== undefined) {
    return (
      <Link className={classes.link} to="/silences/$silenceId" params={{ silenceId: silence }}>
        {matchers.join(', ')}
      </Link>
    )
  }
  if (entry.schedule !== undefined) {
    return (
      <Link className={classes.link} to="/silences/calendar">
        {matchers.join(', ')}
      </Link>
    )
  }
  if (alerts.length === 0) {
    return groupKey === undefined ? null : (
      <Link className={classes.link} to="/history" search={{ group_key: [groupKey] }}>
        {groupText(groupKey)}
      </Link>
    )
  }
  const shared = sharedLabels(alerts)
  const whole = { labels: Object.fromEntries(shared), annotations: entry.annotations ?? {} }
  const naming = compareAlerts([whole]).labelsOf(whole)
  const important = ['alertname', ...naming.map(({ name }) => name), 'severity'].flatMap((name) =>
    shared.filter(([each]) => each === name),
  )
  const hasMore = alertCount > 1 || shared.length > important.length || hasPayload
  return (
    <>
      {!isOpen && <Labels labels={important} onPickLabel={onPickLabel} />}
      {isOpen &&
        alerts.map(({ fingerprint, labels }) => (
          <div key={fingerprint} className={classes.alert}>
            <Labels labels={sortedLabels(labels)} onPickLabel={onPickLabel} />
          </div>
        ))}
      {isOpen && alertCount > alerts.length && <div className="quiet">{moreText(alertCount - alerts.length)}</div>}
      {hasMore && (
        <button type="button" className={classes.toggle} aria-expanded={isOpen} onClick={() => onToggle(id)}>
          {isOpen
            ? t`show less`
            : alertCount > 1
              ? alertCountText(alertCount)
              : hasPayload
                ? t`details`
                : t`all labels`}
        </button>
      )}
    </>
  )
}

/** Returns the labels of a group, which its key has after the path of its route. */
function groupText(groupKey: string): string {
  const [, labels = ''] = /^.*\}:\{(.*)\}$/s.exec(pathOfKey(groupKey).group) ?? []
  return labels || t`All alerts`
}

interface LabelsProps {
  readonly labels: readonly (readonly [string, string])[]
  readonly onPickLabel: PickLabel
}

function Labels({ labels, onPickLabel }: LabelsProps) {
  return labels.map(([name, value]) => (
    <LabelButton
      key={name}
      name={name}
      value={value}
      onPick={onPickLabel}
      variant={name === 'alertname' ? 'title' : 'text'}
    />
  ))
}
