// Edits the matchers of a silence, and shows how many alerts each matcher matches by itself.

import { t } from '@lingui/core/macro'
import { type Ref, useMemo } from 'react'
import type { Matcher } from '../../../model/matchers/matcher.ts'
import { useAllGroups } from '../../api/queries.ts'
import { FieldError } from '../../components/field/field-error.tsx'
import { FieldGroup } from '../../components/field/field-group.tsx'
import { FilterBar, type FilterBarHandle } from '../../components/filter-bar/filter-bar.tsx'
import type { Chip } from '../../filter/chip.ts'
import { LabelVocabulary } from '../../filter/vocabulary.ts'
import { alertCountText } from '../../i18n/terms.ts'
import classes from './matchers-field.module.css'

interface MatchersFieldProps {
  readonly chips: readonly Chip[]
  readonly onChange: (chips: readonly Chip[]) => void
  readonly matchers: readonly Matcher[]
  /** Number of alerts that each matcher matches. */
  readonly counts: readonly number[]
  readonly error: string | undefined
  readonly ref?: Ref<FilterBarHandle>
}

export function MatchersField({ chips, onChange, matchers, counts, error, ref }: MatchersFieldProps) {
  const { data } = useAllGroups()
  const vocabulary = useMemo(() => new LabelVocabulary(() => (data?.alerts ?? []).map(({ labels }) => labels)), [data])
  return (
    <FieldGroup label={t`Matchers`}>
      <FilterBar
        {...(ref === undefined ? {} : { ref })}
        chips={chips}
        onChange={onChange}
        vocabulary={vocabulary}
        label={t`Matchers`}
        placeholder={chips.length === 0 ? t`Label name, such as alertname or instance…` : t`Add a matcher…`}
        addsOnBlur
      />
      {matchers.length > 0 && (
        <ul className={classes.counts} aria-label={t`Firing alerts by matcher`}>
          {matchers.map((matcher, index) => (
            // biome-ignore lint/suspicious/noArrayIndexKey: the order of the matchers never changes
            <li key={index}>
              <span className="mono">{matcher.toString()}</span>{' '}
              <span className="quiet">{alertCountText(counts[index] ?? 0)}</span>
            </li>
          ))}
        </ul>
      )}
      <FieldError text={error} />
    </FieldGroup>
  )
}
