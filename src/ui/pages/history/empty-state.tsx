// Shown when the search finds nothing. It says which condition to remove in order to find something.

import { t } from '@lingui/core/macro'
import { Button } from '../../components/button/button.tsx'
import classes from './history-page.module.css'
import { type HistoryView, readHistoryView, relaxationsOf } from './model/history-view.ts'
import { useHasResults } from './model/use-history.ts'

interface EmptyStateProps {
  readonly view: HistoryView
  readonly onChange: (change: Partial<HistoryView>) => void
}

export function EmptyState({ view, onChange }: EmptyStateProps) {
  const relaxations = relaxationsOf(view)
  const hasResults = useHasResults(relaxations.map(({ change }) => ({ ...view, ...change })))
  const useful = relaxations.filter((_, index) => hasResults[index] === true)
  return (
    <section className={classes.message}>
      <h2>{t`Nothing found`}</h2>
      {useful.map(({ text, change }) => (
        <p key={text}>
          <Button onClick={() => onChange(change)}>{text}</Button>
        </p>
      ))}
      {relaxations.length > 1 && hasResults.every((has) => has === false) && (
        <p>
          <Button onClick={() => onChange(readHistoryView({}))}>{t`Remove all conditions`}</Button>
        </p>
      )}
    </section>
  )
}
