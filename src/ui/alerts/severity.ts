// The severity of an alert as the page shows it.

import { type Severity, severities, severityFrom } from '../../model/severity.ts'
import { type Labels, labelOf } from '../filter/labels.ts'
import { severityNames } from '../i18n/terms.ts'

export { type Severity, severities }

export function severityOf(labels: Labels): Severity {
  return severityFrom(labelOf(labels, 'severity'))
}

/** Returns the text that the page shows as the severity. For an unknown severity, this is the value of the `severity` label. */
export function severityText(labels: Labels): string {
  const severity = severityOf(labels)
  return severity === 'other' ? labelOf(labels, 'severity') : severityNames[severity]
}

/** Returns a number to sort by, which is 0 for the most severe. */
export function severityRank(severity: Severity): number {
  return severities.indexOf(severity)
}
