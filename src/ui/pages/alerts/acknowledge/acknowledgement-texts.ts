// Names acknowledged alerts and their authors in a toast. The functions are pure.

import { t } from '@lingui/core/macro'
import type { WireAcknowledgement } from '../../../../features/acknowledgements/schema.ts'
import { subjectOfAlerts, worded } from '../../../alerts/alert-subject.ts'
import { alertCountText } from '../../../i18n/terms.ts'

/** A toast on a phone has room for this many alerts. */
const maxNamed = 3

/** Returns a text such as `DiskFull db-1`, or `5 alerts (DiskFull db-1, db-2, db-3, …)`. */
export function alertsText(alerts: readonly Pick<WireAcknowledgement, 'labels'>[]): string {
  const { objects } = subjectOfAlerts(alerts.slice(0, maxNamed))
  const named = objects.map((object, index) => {
    const [before, name] = [index - 1, index].map((each) => alerts[each]?.labels.alertname ?? '')
    return `${name === before && object.length > 0 ? '' : name} ${worded(object)}`.trim()
  })
  const names = [...named, ...(alerts.length > maxNamed ? ['…'] : [])].join(', ')
  if (alerts.length === 1 && names !== '') return names
  const count = alertCountText(alerts.length)
  return names === '' ? count : `${count} (${names})`
}

/** Returns the names of those who have made these acknowledgements. */
export function authorsText(acknowledgements: readonly WireAcknowledgement[]): string {
  return [...new Set(acknowledgements.map(({ createdBy }) => createdBy))].join(', ')
}

/** Returns a sentence about the acknowledgements that a change has left alone, or '' if there are none. */
export function keptText(kept: readonly WireAcknowledgement[]): string {
  if (kept.length === 0) return ''
  const alerts = alertsText(kept)
  const authors = authorsText(kept)
  return t`Left out ${alerts}: already acknowledged by ${authors}.`
}
