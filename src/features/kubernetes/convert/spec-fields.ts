// Converts the `spec` of an AlertmanagerConfig (monitoring.coreos.com/v1alpha1) to a part of the configuration.

import { adjusted, type Converter, copied, fields, listOf, ofObject, ownName, plain } from './converter.ts'
import { receiver } from './receiver-fields.ts'

const matcherFields = fields(copied('name value matchType regex'))

const matcher = ofObject((object, ...rest) => {
  // Reports unknown fields. A misspelled matchType would otherwise mean `=`.
  matcherFields(object, ...rest)
  const { name, value, matchType, regex } = object
  const escaped = String(value ?? '')
    .replace(/[\\"]/g, '\\$&')
    .replaceAll('\n', '\\n')
  return plain(`${name ?? ''}${matchType || (regex === true ? '=~' : '=')}"${escaped}"`, ...rest)
})

const route: Converter = fields({
  ...copied('groupWait groupInterval repeatInterval continue'),
  receiver: ownName,
  groupBy: listOf(plain),
  matchers: listOf(matcher),
  muteTimeIntervals: listOf(ownName),
  activeTimeIntervals: listOf(ownName),
  routes: listOf((...child) => route(...child)),
})

/** It always has `continue`, so that no resource can take alerts away from another one. */
const topRoute = ofObject((object, path, conversion) => {
  if (!object.receiver) conversion.report(path, 'this route needs a receiver', 'Add receiver.')
  return [{ text: '[', path }, ...route({ ...object, continue: true }, path, conversion), { text: '],', path }]
})

const inhibitRule = fields({
  sourceMatch: ['source_matchers', listOf(matcher)],
  targetMatch: ['target_matchers', listOf(matcher)],
  equal: listOf(plain),
})

const timeInterval = fields({
  times: listOf(fields(copied('startTime endTime'))),
  weekdays: listOf(plain),
  daysOfMonth: listOf(adjusted(({ start, end = start }) => `${start}:${end}`, plain)),
  months: listOf(plain),
  years: listOf(plain),
})

export const spec = adjusted(
  // As with the operator, only the inhibition rules of a resource without a route count.
  (object) => (object.route == null ? { inhibitRules: object.inhibitRules } : object),
  fields({
    route: ['routes', topRoute],
    receivers: listOf(receiver),
    inhibitRules: listOf(inhibitRule),
    muteTimeIntervals: ['time_intervals', listOf(fields({ name: ownName, timeIntervals: listOf(timeInterval) }))],
  }),
)
