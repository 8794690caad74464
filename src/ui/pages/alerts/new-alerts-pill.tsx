// A button that updates the list of alerts. The list does not update by itself while the user is reading it.

import { t } from '@lingui/core/macro'
import { type Severity, severities } from '../../alerts/severity.ts'
import { severityNames } from '../../i18n/terms.ts'
import classes from './new-alerts-pill.module.css'
import type { AlertEntry } from './view-model/entries.ts'
import type { StableOrder } from './view-model/stable-order.ts'

interface NewAlertsPillProps {
  readonly order: StableOrder
  readonly onUpdate: () => void
}

export function NewAlertsPill({ order: { added, removed }, onUpdate }: NewAlertsPillProps) {
  const parts = [addedText(added), removed > 0 && t`${removed} removed`].filter((part) => part !== false)
  return (
    <div className={classes.anchor} role="status">
      {parts.length > 0 && (
        <button
          type="button"
          className={classes.pill}
          data-severity={worstOf(added)}
          onClick={() => {
            onUpdate()
            window.scrollTo({ top: 0 })
          }}
        >
          {parts.join(', ')}
        </button>
      )}
    </div>
  )
}

/** Returns a text such as `3 new, 1 critical` or `2 new critical`. Returns false when there are no new alerts. */
function addedText(added: readonly AlertEntry[]): string | false {
  if (added.length === 0) return false
  const worst = worstOf(added)
  if (worst === 'other') return t`${added.length} new`
  const count = added.filter(({ severity }) => severity === worst).length
  const severity = severityNames[worst]
  return count === added.length ? t`${count} new ${severity}` : t`${added.length} new, ${count} ${severity}`
}

function worstOf(added: readonly AlertEntry[]): Severity {
  return severities.find((worst) => added.some(({ severity }) => severity === worst)) ?? 'other'
}
