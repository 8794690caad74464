// The text that the Silences page shows when its list is empty.

import { t } from '@lingui/core/macro'
import { Trans } from '@lingui/react/macro'
import { Link } from '@tanstack/react-router'
import { Button } from '../../components/button/button.tsx'
import { listedStateNames } from '../../i18n/terms.ts'
import classes from './empty-state.module.css'
import { type ListedState, listedStates, type SilencesView } from './model/silences-view.ts'

interface EmptyStateProps {
  readonly view: SilencesView
  /** How many silences of each state the search finds. */
  readonly counts: Readonly<Record<ListedState, number>>
  readonly onChange: (change: Partial<SilencesView>) => void
}

export function EmptyState({ view, counts, onChange }: EmptyStateProps) {
  const { search, creator } = view
  const state = listedStateNames[view.state]
  if (search !== '' || creator !== '') {
    return (
      <div className={classes.empty}>
        <p>
          {creator === '' && t`No ${state} silence matches “${search}”.`}
          {search === '' && t`No ${state} silence was created by ${creator}.`}
          {search !== '' && creator !== '' && t`No ${state} silence matches “${search}” and was created by ${creator}.`}
        </p>
        {listedStates.map(
          (other) =>
            counts[other] > 0 && (
              <p key={other}>
                <Button
                  variant="primary"
                  onClick={() => onChange({ state: other })}
                >{t`Show ${counts[other]} ${listedStateNames[other]}`}</Button>
              </p>
            ),
        )}
        <Button onClick={() => onChange({ search: '', creator: '' })}>{t`Clear the search`}</Button>
      </div>
    )
  }
  return (
    <div className={classes.empty}>
      <p>
        <Trans>
          No {state} silences. Create one from <Link to="/alerts">an alert</Link> or{' '}
          <Link to="/silences/new">from scratch</Link>.
        </Trans>
      </p>
    </div>
  )
}
