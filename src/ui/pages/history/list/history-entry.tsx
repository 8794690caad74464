// One entry of the history: a line, and if it is opened the whole sentence, the labels, and what was sent.

import { t } from '@lingui/core/macro'
import { Trans } from '@lingui/react/macro'
import { Link } from '@tanstack/react-router'
import { memo, useMemo } from 'react'
import { historyText } from '../../../../features/history/history-text.ts'
import type { WireHistoryEntry } from '../../../../features/history/schema.ts'
import { LabelButtons } from '../../../alerts/label-buttons.tsx'
import panel from '../../../alerts/panel.module.css'
import { severityOf } from '../../../alerts/severity.ts'
import { useGroups } from '../../../api/queries.ts'
import card from '../../../components/card/card.module.css'
import type { PickLabel } from '../../../components/labels/label-button.tsx'
import { formatExactTime, formatTimeOfDay } from '../../../components/time/format-time.ts'
import { TextWithTimes } from '../../../components/time/text-with-times.tsx'
import { ShortTime } from '../../../components/time/times.tsx'
import { labelOf, sortedLabels, summaryOf } from '../../../filter/labels.ts'
import { moreText } from '../../../i18n/terms.ts'
import type { TimeZone } from '../../../settings/settings.ts'
import { eventLine, eventOf } from '../model/event-line.ts'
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
  const { entry, earlier = [], zone, isOpen } = props
  const at = Date.parse(entry.at)
  const { name, object, detail } = useMemo(() => eventLine(entry), [entry])
  const severity = entry.kind === 'alert firing' ? severityOf(entry.alerts[0]?.labels ?? {}) : undefined
  const { word, times } = eventOf([entry, ...earlier])
  return (
    <div className={card.part} data-kind={entry.kind}>
      <button type="button" className={classes.line} aria-expanded={isOpen} onClick={() => props.onToggle(entry.id)}>
        <time className="quiet figures" dateTime={entry.at} title={formatExactTime(at, zone)}>
          {formatTimeOfDay(at, zone)}
        </time>
        <span className={classes.event} data-severity={severity}>
          {word} {times > 1 && `×${times}`}
        </span>
        <strong title={name}>{name}</strong>
        <span title={object}>{object}</span>
        <span className="quiet">
          <TextWithTimes text={detail} />
        </span>
      </button>
      {isOpen && <Details {...props} />}
    </div>
  )
})

function Details({ entry, earlier = [], instance, zone, onPickLabel }: HistoryEntryProps) {
  const { id, alerts, alertCount, groupKey, silence, schedule, matchers = [] } = entry
  const summary = summaryOf(entry.annotations ?? {})
  return (
    <div className={panel.panel}>
      <div>
        {[entry, ...earlier].map((each) => (
          <p key={each.id} className={classes.sentence}>
            {earlier.length > 0 && <span className="quiet figures">{formatTimeOfDay(Date.parse(each.at), zone)} </span>}
            <Sentence entry={each} />
            <Repetitions entry={each} />
          </p>
        ))}
        {summary !== '' && <p className={classes.sentence}>{summary}</p>}
        {groupKey && <Link to="/history" search={{ group_key: [groupKey] }}>{t`History of this group`}</Link>}
        {entry.hasPayload && <SentPayload id={id} instance={instance} />}
      </div>
      <div>
        {silence && <SilenceLink id={silence} name={matchers.join(', ')} />}
        {schedule && !silence && <Link to="/silences/calendar">{matchers.join(', ')}</Link>}
        {alerts.map(({ fingerprint, labels }) => (
          <div key={fingerprint} className={panel.labels}>
            <LabelButtons labels={sortedLabels(labels)} styles={{}} onPick={onPickLabel} variant="row" />
          </div>
        ))}
        {alertCount > alerts.length && <p className="quiet">{moreText(alertCount - alerts.length)}</p>}
      </div>
    </div>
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
      <TextWithTimes text={text.slice(0, start)} />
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
