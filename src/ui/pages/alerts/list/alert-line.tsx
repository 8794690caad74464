// One row in the list of alerts. A click on the row shows the details of the alert below it.

import { t } from '@lingui/core/macro'
import { Trans } from '@lingui/react/macro'
import { memo, Suspense, useEffect, useRef } from 'react'
import type { WireAlert } from '../../../../api/v2/schema.ts'
import type { WireAcknowledgement } from '../../../../features/acknowledgements/schema.ts'
import type { WireEscalation } from '../../../../features/escalation/schema.ts'
import type { Instant } from '../../../../model/time/instant.ts'
import { withoutMiddle } from '../../../alerts/alert-comparison.ts'
import { LineLabels, TextAndTags } from '../../../alerts/line-labels.tsx'
import { severityText } from '../../../alerts/severity.ts'
import { useSilences } from '../../../api/queries.ts'
import card from '../../../components/card/card.module.css'
import { CardLine } from '../../../components/card/card-line.tsx'
import type { PickLabel } from '../../../components/labels/label-button.tsx'
import { withBreaks } from '../../../components/text/with-breaks.tsx'
import { Age, ShortTime, useNow } from '../../../components/time/times.tsx'
import { silenceSearch } from '../../../filter/alert-links.ts'
import { labelOf } from '../../../filter/labels.ts'
import { lazyPart } from '../../../loading/lazy-part.ts'
import { NewSilenceLink } from '../../../silences/new-silence-link.tsx'
import { AcknowledgedBadge } from '../acknowledge/acknowledgement.tsx'
import { NextStepBadge } from '../acknowledge/next-step.tsx'
import type { Acknowledge } from '../acknowledge/use-acknowledge.tsx'
import { StateBadge } from '../state-badge.tsx'
import { isAnswered } from '../view-model/entries.ts'
import type { DisplayGroup } from '../view-model/grouping.ts'
import type { StableEntry } from '../view-model/stable-order.ts'
import { newFor } from '../view-model/use-stable-order.ts'
import classes from './alert-line.module.css'
import columnClasses from './columns.module.css'
import type { LineLayout } from './line-layout.ts'
import type { ColumnFit } from './use-columns.ts'
import type { GroupFacts } from './use-group-facts.ts'

export interface AlertLineActions {
  readonly toggleOpen: (fingerprint: string) => void
  /**
   * @param isRange whether to select all alerts from the last toggled one to this one, because the Shift key is pressed
   */
  readonly toggleSelected: (fingerprint: string, isRange: boolean) => void
  readonly pickLabel: PickLabel
  readonly acknowledge: Acknowledge
}

interface AlertLineProps {
  readonly line: StableEntry
  readonly group: DisplayGroup
  readonly facts: GroupFacts
  readonly isOpen: boolean
  readonly isSelected: boolean
  /** The line takes the focus when this property becomes true. */
  readonly isFocused: boolean
  readonly layout: LineLayout
  /** Undefined without chosen columns. */
  readonly fit: ColumnFit | undefined
  /** Whether the first column has the names of the alerts. */
  readonly hasNameColumn: boolean
  /** When the alert was added to the list. Undefined if it was in the list from the beginning. */
  readonly addedAt: Instant | undefined
  readonly acknowledgement: WireAcknowledgement | undefined
  readonly escalation: WireEscalation | undefined
  /** Whether no further row of its group follows. */
  readonly isLast: boolean
  readonly actions: AlertLineActions
}

const AlertDetails = lazyPart(async () => (await import('./alert-details.tsx')).AlertDetails)

export const AlertLine = memo(function AlertLine(props: AlertLineProps) {
  const { line, group, facts, isOpen, isSelected, isFocused, layout, addedAt, acknowledgement, actions } = props
  const { alert, severity, mutedBy, isRestored, states } = line.entry
  const { fingerprint, labels } = alert
  const opener = useRef<HTMLButtonElement>(null)
  useEffect(() => {
    if (isFocused) opener.current?.focus({ preventScroll: true })
  }, [isFocused])

  const isLone = facts.lone !== undefined
  const { fit, hasNameColumn } = props
  const hasCells = fit === 'wide' || fit === 'tight'
  const { object, tags } = facts.comparison.rowOf(alert)
  // Without headings, each value needs the name of its label.
  const shown =
    fit === 'narrow' ? object.flatMap((each) => (each.value === '' ? [] : { ...each, isNameOptional: false })) : object
  const hasName = hasCells ? hasNameColumn : facts.comparison.nameOf(alert) !== ''
  const name = labelOf(labels, 'alertname')
  const text = facts.texts.textOf(alert)
  const { styles } = layout
  const toggleOpen = (): void => actions.toggleOpen(fingerprint)
  const title = [name, ...object.map(({ value }) => value)].join(' ')
  const toggle = (isRange: boolean): void => actions.toggleSelected(fingerprint, isRange)
  const pill = !isLone && severity !== group.worst && severityText(labels) !== '' && (
    <span className={card.pill} data-severity={severity}>
      {severityText(labels)}
    </span>
  )
  const state = (
    <>
      {addedAt !== undefined && <NewBadge addedAt={addedAt} />}
      {line.isRemoved && <span>{t`removed`}</span>}
      {isRestored && (
        <span title={t`Restored from disk after a restart, and not yet resent by its client`}>{t`not resent`} ·</span>
      )}
      {!isLone && acknowledgement && <AcknowledgedBadge {...acknowledgement} />}
      {!acknowledgement && !line.isRemoved && !facts.escalation && props.escalation && (
        <NextStepBadge {...props.escalation} />
      )}
      {states.map(
        (each) =>
          each !== 'active' && (
            <span key={each}>
              <StateBadge state={each} />
              {each === 'silenced' && <SilencedUntil ids={alert.status.silencedBy} />}
            </span>
          ),
      )}
      <Age at={alert.startsAt} />
    </>
  )
  return (
    <div
      className={`${card.part} ${classes.alert}`}
      data-severity={group.worst}
      data-lone={isLone}
      data-last={props.isLast}
      data-removed={line.isRemoved}
      data-answered={isAnswered(line.entry)}
      data-selected={isSelected}
    >
      <CardLine
        selection={!isLone && { label: t`Select ${title}`, isSelected, toggle }}
        className={fit && columnClasses.line}
        text={
          <>
            {hasCells && pill}
            <TextAndTags text={text} labels={tags} needed={facts.comparison.namingOf(alert)} styles={styles} />
          </>
        }
        state={state}
        actions={!isLone && <SilenceLink alert={alert} />}
        onClick={toggleOpen}
      >
        <button
          ref={opener}
          type="button"
          className={`${fit ? columnClasses.cells : card.name} ${card.opener}`}
          aria-expanded={isOpen}
          onClick={toggleOpen}
        >
          {hasName ? (
            <strong>{withBreaks(fit ? withoutMiddle(name) : name)}</strong>
          ) : (
            <span className="visually-hidden">{name} </span>
          )}
          {!hasName && shown.length === 0 && <span className="quiet">{t`Details`}</span>}
          <LineLabels labels={shown} styles={styles} hasColumns={hasCells} />
          {!hasCells && pill}
        </button>
      </CardLine>
      <Suspense>
        {isOpen && (
          <AlertDetails alert={alert} mutedBy={mutedBy} group={group} styles={styles} onPickLabel={actions.pickLabel} />
        )}
      </Suspense>
    </div>
  )
})

/** Leads to the form for a new silence, or to the silence that the alert has. */
export function SilenceLink({ alert }: { readonly alert: WireAlert }) {
  const [id] = alert.status.silencedBy
  if (id !== undefined) return <a href={`#/silences/${id}`}>{t`View silence`}</a>
  return <NewSilenceLink search={silenceSearch([alert])}>{t`Silence`}</NewSilenceLink>
}

/** Names the creator and the end of the silence that lasts longest. */
function SilencedUntil({ ids }: { readonly ids: readonly string[] }) {
  const { data = [] } = useSilences()
  const [silence] = data
    .filter(({ id }) => ids.includes(id))
    .sort((a, b) => Date.parse(b.endsAt) - Date.parse(a.endsAt))
  if (silence === undefined) return null
  const { createdBy, comment, endsAt } = silence
  return (
    <span className="quiet" title={comment}>
      {createdBy !== '' && ` ${t`by ${createdBy}`}`}{' '}
      <Trans>
        until <ShortTime at={endsAt} />
      </Trans>
    </span>
  )
}

/** Marks an alert for a minute after it was added to the list. The CSS of the line highlights it meanwhile. */
function NewBadge({ addedAt }: { readonly addedAt: Instant }) {
  return useNow() - addedAt < newFor && <strong className={classes.new}>{t`new`}</strong>
}
