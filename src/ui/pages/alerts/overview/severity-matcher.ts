// Creates the matcher that selects the alerts of one severity. Teams write the same severity in different ways, such as
// `page` and `critical`.

import { Matcher } from '../../../../model/matchers/matcher.ts'
import { quoteRegexp } from '../../../../model/matchers/matcher-sets.ts'
import { type Severity, severityOf } from '../../../alerts/severity.ts'
import { type Labels, labelOf } from '../../../filter/labels.ts'

/** @param alerts label sets, of which at least one has the severity */
export function severityMatcher(severity: Severity, alerts: readonly Labels[]): Matcher {
  const own = alerts.filter((labels) => severityOf(labels) === severity)
  // The alerts that Sloth generates have their severity in another label.
  const isOfSloth = own.every((labels) => severityOf({ severity: labelOf(labels, 'severity') }) !== severity)
  const name = isOfSloth ? 'sloth_severity' : 'severity'
  const values = new Set(own.map((labels) => labelOf(labels, name)))
  const [only = ''] = values
  if (values.size <= 1) return new Matcher('=', name, only)
  return new Matcher('=~', name, [...values].sort().map(quoteRegexp).join('|'))
}
