// Edits the matchers of a silence, and shows how many alerts each matcher matches by itself.

import { t } from '@lingui/core/macro'
import { type Ref, useMemo, useState } from 'react'
import { compareAlerts } from '../../alerts/alert-comparison.ts'
import { useCommonLabels } from '../../alerts/use-common-labels.ts'
import { useAllGroups } from '../../api/queries.ts'
import { FieldError } from '../../components/field/field-error.tsx'
import { FieldGroup } from '../../components/field/field-group.tsx'
import { FilterBar, type FilterBarHandle } from '../../components/filter-bar/filter-bar.tsx'
import { useMediaQuery } from '../../use-media-query.ts'
import form from './draft-form.module.css'
import { MatcherAdvice, SearchOffers } from './matcher-advice.tsx'
import classes from './matchers-field.module.css'
import { OnlyHostField } from './only-host-field.tsx'
import type { DraftState } from './use-draft.ts'

interface MatchersFieldProps {
  readonly draftState: DraftState
  readonly error: string | undefined
  /** Whether the matchers come from a link, and not from the user. */
  readonly isLinked: boolean
  readonly ref: Ref<FilterBarHandle>
}

/** One bar for the matchers of all silences of the draft, and one for each variant. Many start collapsed. */
export function MatchersField({ draftState, error, isLinked, ref }: MatchersFieldProps) {
  const { draft, preview, known, change } = draftState
  const { chips, variants } = draft
  const { vocabulary, corrections, onType } = known
  // That nothing fires now says nothing against a matcher for planned work.
  const counts = new Map(
    [...preview.countByMatcher].filter(([matcher, count]) => count > 0 || corrections.has(matcher)),
  )
  const maxChips = useMediaQuery('(max-width: 900px)') ? 3 : 7
  const common = useCommonLabels(useAllGroups().data?.alerts)
  const leading = useMemo(() => {
    const alerts = preview.matching.slice(0, 1)
    const rows = alerts.map(compareAlerts(alerts, { common }).rowOf)
    return ['alertname', ...rows.flatMap(({ object, tags }) => [...object, ...tags]).map(({ name }) => name)]
  }, [preview, common])
  const ofEachBar = {
    vocabulary,
    isSilence: true,
    onType,
    counts,
    maxChips: variants.length > 0 ? 2 : maxChips,
    addsOnBlur: true,
  }
  const bars = (
    <>
      <FilterBar
        {...ofEachBar}
        ref={ref}
        leading={leading}
        chips={chips}
        onChange={(chips) => change({ chips })}
        label={t`Matchers`}
        placeholder={chips.length === 0 ? t`Label name, such as alertname or instance…` : t`Add a matcher…`}
      />
      {variants.length > 1 && <p className={classes.summary}>{t`Each silence also has one of these:`}</p>}
      <div className={classes.variants}>
        {variants.map((own, index) => (
          <FilterBar
            // biome-ignore lint/suspicious/noArrayIndexKey: a variant has nothing but its position and its chips, which are edited
            key={index}
            {...ofEachBar}
            chips={own}
            onChange={(changed) =>
              change({ variants: variants.with(index, changed).filter(({ length }) => length > 0) })
            }
            label={t`Silence no. ${index + 1}`}
          />
        ))}
      </div>
    </>
  )
  const needsAttention = error !== undefined || [chips, ...variants].flat().some(({ matcher }) => matcher === undefined)
  const isCollapsible = variants.length > 1 && [chips, ...variants].flat().length > 2
  const [isOpen, setOpen] = useState(false)
  if (needsAttention && !isOpen) setOpen(true)
  return (
    <FieldGroup label={t`Matchers`}>
      {variants.length > 1 && <SearchOffers draftState={draftState} />}
      {isCollapsible ? (
        <details open={isOpen} onToggle={(event) => setOpen(event.currentTarget.open)}>
          <summary className={classes.summary}>{t`Creates ${variants.length} silences. Show their matchers`}</summary>
          {bars}
        </details>
      ) : (
        bars
      )}
      {variants.length > 1 && !isCollapsible && <p className={form.note}>{t`Creates ${variants.length} silences.`}</p>}
      {isLinked && <OnlyHostField draftState={draftState} />}
      <MatcherAdvice draftState={draftState} />
      {variants.length <= 1 && <SearchOffers draftState={draftState} />}
      <FieldError text={error} />
    </FieldGroup>
  )
}
