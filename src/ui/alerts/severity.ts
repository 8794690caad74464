// The severity of an alert as the page shows it.

import { levelOf, type Severity, severities, severityRank } from '../../model/severity.ts'
import { type Labels, labelOf } from '../filter/labels.ts'
import { severityNames } from '../i18n/terms.ts'

export { type Severity, severities }

/** Returns a number to sort by, which is lower for a more severe alert. */
export function rankOf(labels: Labels): number {
  return severityRank({ get: (name) => labelOf(labels, name) })
}

export function severityOf(labels: Labels): Severity {
  return levelOf(rankOf(labels))
}

/** Returns the value of the `severity` label, translated if it is the name of a level. */
export function severityText(labels: Labels): string {
  const value = labelOf(labels, 'severity')
  const severity = severityOf(labels)
  return severity !== 'other' && value.toLowerCase() === severity ? severityNames[severity] : value
}
