// One silence in the list, drawn like a single alert. A click shows its alerts and its details below.

import { t } from '@lingui/core/macro'
import { memo, useMemo } from 'react'
import type { WireAlert } from '../../../../api/v2/schema.ts'
import { creatorText } from '../../../../model/silence-names.ts'
import type { LineLabel } from '../../../alerts/alert-comparison.ts'
import { LabelTags, LineLabels } from '../../../alerts/line-labels.tsx'
import { AlertSummaryList } from '../../../components/alert-summary-list/alert-summary-list.tsx'
import card from '../../../components/card/card.module.css'
import { CardLine } from '../../../components/card/card-line.tsx'
import { withBreaks } from '../../../components/text/with-breaks.tsx'
import { alertCountText } from '../../../i18n/terms.ts'
import { suggestedHosts } from '../../../silences/host-words.ts'
import { coverageText, lineMatchers } from '../../../silences/line-matchers.ts'
import { Repetition } from '../../../silences/schedule-link.tsx'
import { SilenceComment } from '../../../silences/silence-comment.tsx'
import { scheduleIdOf } from '../../../silences/wire-silence.ts'
import type { SilenceItem } from '../model/silence-item.ts'
import { alertsOf } from '../model/silence-item.ts'
import type { SilenceState } from '../model/silences-view.ts'
import type { SilenceActions } from '../model/use-silence-actions.ts'
import { LineActions, LineActionsMenu } from './line-actions.tsx'
import { SilenceDetails } from './silence-details.tsx'
import classes from './silence-list.module.css'
import { TimeLeft } from './time-left.tsx'

interface SilenceLineProps {
  readonly item: SilenceItem
  readonly state: SilenceState
  readonly alerts: readonly WireAlert[] | undefined
  /** Whether the silence begins or ends a card. */
  readonly isFirst: boolean
  readonly isLast: boolean
  readonly isOpen: boolean
  readonly isSelected: boolean
  readonly isNarrow: boolean
  readonly actions: SilenceActions
  readonly onToggle: (id: string) => void
  readonly onSelect: (id: string) => void
}

/** A closed line shows this many matchers besides the name and the object. */
const maxTags = 4

/** A phone has two lines for them, so only this many are sure to fit. */
const tagsThatFitPhone = 2

export const SilenceLine = memo(function SilenceLine(props: SilenceLineProps) {
  const { item, state, isOpen, isSelected, isNarrow, actions, onToggle, onSelect } = props
  const { silence, matchers } = item
  const alerts = useMemo(() => alertsOf(item, state, props.alerts ?? []), [item, state, props.alerts])
  const { name, object, tags } = useMemo(() => lineMatchers(matchers, alerts[0]?.annotations), [matchers, alerts])
  const all = [matchers, ...item.alternatives, ...item.receivers].flat()
  const total = all.length
  const isObjectFirst = name === '' && object.length > 0
  const hasMore = !isOpen && (tags.length > (isNarrow ? tagsThatFitPhone : maxTags) || total > matchers.length)
  const totalText = hasMore && t`${total} matchers`
  const orderedTags = isNarrow ? exclusionsFirst(tags) : tags
  const count = alerts.length === 0 ? t`no alerts` : alertCountText(alerts.length)
  const notes = [!isNarrow && totalText, state !== 'expired' && props.alerts !== undefined && count]
  const scheduleId = scheduleIdOf(silence)
  const Actions = isNarrow ? LineActionsMenu : LineActions
  const toggle = (): void => onToggle(silence.id)
  const part = { 'data-selected': isSelected, 'data-wraps': isOpen }
  return (
    <>
      <div className={`${card.part} ${card.first} ${props.isFirst ? '' : classes.joined}`} {...part}>
        <CardLine
          selection={{ label: t`Select ${matchers.join(', ')}`, isSelected, toggle: () => onSelect(silence.id) }}
          text={
            <>
              <span title={silence.comment}>
                <SilenceComment text={silence.comment} />
              </span>
              <small className="quiet">{creatorText(silence)}</small>
            </>
          }
          state={
            <>
              <TimeLeft item={item} />
              {isNarrow && totalText && <span>{totalText}</span>}
            </>
          }
          actions={<Actions item={item} state={state} actions={actions} />}
          onClick={toggle}
        >
          <button
            type="button"
            className={`${card.name} ${card.opener} ${isObjectFirst ? classes.object : ''}`}
            data-silence={silence.id}
            aria-expanded={isOpen}
            onClick={toggle}
          >
            {isObjectFirst ? (
              <strong>
                <LineLabels labels={object.map((label) => ({ ...label, note: undefined }))} />
              </strong>
            ) : (
              <>
                <strong>{name === '' ? t`Any alert` : withBreaks(name)}</strong>
                <span className="visually-hidden"> {object.map(({ value }) => value).join(' ')}</span>
              </>
            )}
          </button>
        </CardLine>
      </div>
      <div className={`${card.part} ${classes.end}`} data-last={props.isLast} {...part}>
        <CardLine
          text={<LabelTags labels={isOpen ? orderedTags : orderedTags.slice(0, maxTags)} />}
          state={
            scheduleId !== undefined && (
              <span className={classes.repetition}>
                <Repetition id={scheduleId} />
              </span>
            )
          }
          actions={<small className="quiet">{notes.filter(Boolean).join(' · ')}</small>}
          onClick={toggle}
        >
          <span className={card.name}>
            {object.length === 0 && <span className="quiet">{t`anywhere`}</span>}
            {isObjectFirst ? (
              <span className="quiet">{coverageText(object, all)}</span>
            ) : (
              <LineLabels labels={object} />
            )}
          </span>
        </CardLine>
        {isOpen && (
          <div className={classes.opened}>
            <AlertSummaryList alerts={alerts} />
            <SilenceDetails item={item} hasMatchers={item.alternatives.length > 0 || matchers.some(suggestedHosts)} />
          </div>
        )}
      </div>
    </>
  )
})

/** A reader would least expect a matcher such as `severity!=critical`, so it is the last to be left out. */
function exclusionsFirst(tags: readonly LineLabel[]): readonly LineLabel[] {
  return [...new Set([...tags.filter(({ operator }) => operator?.startsWith('!')), ...tags])]
}
