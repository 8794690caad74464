// The toolbar of the History page. The user chooses here what the page lists.

import { t } from '@lingui/core/macro'
import { Trans } from '@lingui/react/macro'
import { type Ref, useMemo, useState } from 'react'
import type { WireHistoryEntry } from '../../../features/history/schema.ts'
import { day, minute } from '../../../model/time/instant.ts'
import { useGroups, useReceiverRecords } from '../../api/queries.ts'
import { Button } from '../../components/button/button.tsx'
import { ChoiceGroup } from '../../components/field/choice-group.tsx'
import { SelectField } from '../../components/field/select-field.tsx'
import { FilterBar, type FilterBarHandle } from '../../components/filter-bar/filter-bar.tsx'
import { DateTimeField } from '../../components/time/date-time-field.tsx'
import { labelOf } from '../../filter/labels.ts'
import { LabelVocabulary } from '../../filter/vocabulary.ts'
import { capitalized } from '../../i18n/formats.ts'
import { useObservable } from '../../observable.ts'
import { useServices } from '../../services.tsx'
import { useMediaQuery } from '../../use-media-query.ts'
import classes from './history-toolbar.module.css'
import {
  anyTime,
  canHaveUnchanged,
  type HistoryTopic,
  type HistoryView,
  historyTopics,
  type TimeRange,
  timeRanges,
  topicNames,
} from './model/history-view.ts'

interface HistoryToolbarProps {
  readonly view: HistoryView
  /** The entries that have been loaded. The filter suggests their labels. */
  readonly entries: readonly WireHistoryEntry[]
  readonly onChange: (change: Partial<HistoryView>) => void
  readonly searchRef?: Ref<FilterBarHandle>
  /** A timeline has all topics, is not searched for words, and needs a period. */
  readonly isForTimeline?: boolean
}

const rangeText: Readonly<Record<TimeRange, string>> = {
  all: t`Any`,
  hour: t`Last hour`,
  day: t`Last day`,
  week: t`Last week`,
  exact: t`Exact`,
}

const topics = historyTopics.map((topic) => ({ value: topic, text: capitalized(topicNames[topic]) }))

export function HistoryToolbar({
  view,
  entries,
  onChange,
  searchRef = null,
  isForTimeline = false,
}: HistoryToolbarProps) {
  const { clock } = useServices()
  const { data: groups } = useGroups()
  const { data: receivers } = useReceiverRecords()
  const vocabulary = useMemo(
    () =>
      new LabelVocabulary(() => {
        const alerts = [...(groups?.alerts ?? []), ...entries.flatMap(({ alerts }) => alerts)]
        return [...new Map(alerts.map(({ fingerprint, labels }) => [fingerprint, labels])).values()]
      }),
    [groups, entries],
  )
  // On a phone, six choices side by side would fill half of the screen.
  const isNarrow = useMediaQuery('(max-width: 720px)')
  const topicChoice = { value: view.topic, onChange: (topic: HistoryTopic) => onChange({ topic, kinds: [] }) }
  const chooseRange = (range: TimeRange): void => {
    const now = Math.floor(clock.now() / minute) * minute
    if (range !== 'exact') onChange({ ...anyTime, range })
    else onChange({ range, from: new Date(now - day).toISOString(), to: new Date(now).toISOString() })
  }
  return (
    <search className={classes.toolbar} aria-label={t`History`}>
      <FilterBar
        ref={searchRef}
        label={t`Search the history`}
        {...(!isForTimeline && { search: { text: view.search, onChange } })}
        chips={view.chips}
        vocabulary={vocabulary}
        onChange={(chips) => onChange({ chips })}
      />
      <div className={classes.options} data-toolbar>
        {isForTimeline ? null : isNarrow ? (
          <SelectField label={t`Show`} {...topicChoice} options={topics} />
        ) : (
          <ChoiceGroup label={t`Show`} isLabelHidden {...topicChoice} choices={topics} />
        )}
        <SelectField
          label={t`Receiver`}
          value={view.receiver}
          onChange={(receiver) => onChange({ receiver })}
          options={receiverOptions(receivers?.map(({ name }) => name) ?? [], view.receiver)}
        />
        <SelectField
          label={t`Time`}
          value={view.range}
          onChange={chooseRange}
          options={timeRanges.slice(isForTimeline ? 1 : 0).map((range) => ({ value: range, text: rangeText[range] }))}
        />
        <ExactRange view={view} onChange={onChange} />
        {!isForTimeline && view.kinds.length === 0 && canHaveUnchanged(view.topic) && (
          <label className={classes.unchanged}>
            <input
              type="checkbox"
              checked={view.hasUnchanged}
              onChange={() => onChange({ hasUnchanged: !view.hasUnchanged })}
            />
            {view.topic === 'everything'
              ? t`Also show groups, and checks that sent nothing`
              : t`Also show checks that sent nothing`}
          </label>
        )}
      </div>
      <Subject view={view} entries={entries} onChange={onChange} />
    </search>
  )
}

/**
 * Returns an option for each receiver. The receiver in the URL has an option even when the configuration no longer
 * contains it.
 */
export function receiverOptions(names: readonly string[], chosen: string) {
  const options = [...new Set([...names, ...(chosen === '' ? [] : [chosen])])].sort()
  return [{ value: '', text: t`All` }, ...options.map((name) => ({ value: name, text: name }))]
}

function ExactRange({ view: { range, from, to }, onChange }: Pick<HistoryToolbarProps, 'view' | 'onChange'>) {
  const zone = useObservable(useServices().settings.timeZone)
  // Without both times the range is no longer exact, but the user may only be retyping a part of a date.
  const [hasFocus, setFocus] = useState(false)
  if (range !== 'exact' && !hasFocus) return null
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: it only observes the focus of its fields
    <span className={classes.range} onFocus={() => setFocus(true)} onBlur={() => setFocus(false)}>
      <DateTimeField
        key={`from ${zone}`}
        label={t`From`}
        at={from}
        zone={zone}
        onChange={(from) => onChange({ range: 'exact', from })}
      />
      –
      <DateTimeField
        key={`to ${zone}`}
        label={t`To`}
        at={to}
        zone={zone}
        onChange={(to) => onChange({ range: 'exact', to })}
      />
    </span>
  )
}

/**
 * Links from other pages can limit the History page to one alert, one group or one kind of entry. This text names
 * it, and has a button that removes the limit.
 */
function Subject({ view: { fingerprint, groupKey, kinds }, entries, onChange }: HistoryToolbarProps) {
  if (kinds.length > 0 && fingerprint + groupKey === '') {
    return (
      <span>
        <Trans>
          Only entries of the kind <span className="mono">{kinds.join(', ')}</span>
        </Trans>
        <Button variant="text" onClick={() => onChange({ kinds: [] })}>{t`Show all kinds`}</Button>
      </span>
    )
  }
  if (fingerprint !== '') {
    const alert = entries.flatMap(({ alerts }) => alerts).find((alert) => alert.fingerprint === fingerprint)
    return (
      <span>
        <Trans>
          Only the alert <strong>{labelOf(alert?.labels ?? {}, 'alertname') || fingerprint}</strong>
        </Trans>
        <Button variant="text" onClick={() => onChange({ fingerprint: '' })}>{t`Show all alerts`}</Button>
      </span>
    )
  }
  if (groupKey === '') return null
  return (
    <span>
      <Trans>
        Only the group <span className="mono">{groupKey}</span>
      </Trans>
      <Button variant="text" onClick={() => onChange({ groupKey: '' })}>{t`Show all groups`}</Button>
    </span>
  )
}
