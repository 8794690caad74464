// Hints for errors in templates. People often use functions and fields that exist only in Prometheus's rules, in Helm
// charts or in other programs.

import { nearestName } from '../../model/nearest-name.ts'
import type { TemplateSet } from '../../platform/template/template-set.ts'

const fromRules =
  "It exists only in alerting rules. Use it in one of the rule's annotations, then use that annotation here."
const arithmetic =
  'The only arithmetic functions are add and sub. Do the calculation in the alerting rule, and put the result in an annotation.'

/** Functions that other programs have, and what to use instead. */
const foreignFunctions: Readonly<Record<string, string>> = {
  markdown: "It exists only in bridges such as prometheus-webhook-dingtalk. Use the service's own markup.",
  coalesce: 'Use or: {{ or .CommonLabels.team "unknown" }}.',
  ternary: 'Use {{ if … }}…{{ else }}…{{ end }}.',
  replace: 'Use reReplaceAll: {{ reReplaceAll "pattern" "replacement" .CommonLabels.team }}.',
  contains: 'Use match: {{ if match "pattern" .CommonLabels.team }}.',
  hasPrefix: 'Use match: {{ if match "^prefix" .CommonLabels.team }}.',
  hasSuffix: 'Use match: {{ if match "suffix$" .CommonLabels.team }}.',
  regexMatch: 'Use match: {{ if match "pattern" .CommonLabels.team }}.',
  upper: 'Use toUpper.',
  lower: 'Use toLower.',
  trim: 'Use trimSpace.',
  quote: 'Use {{ printf "%q" .CommonLabels.team }}.',
  env: 'Templates cannot read environment variables.',
  mul: arithmetic,
  div: arithmetic,
  humanize: fromRules,
  humanize1024: fromRules,
  humanizePercentage: fromRules,
  humanizeTimestamp: fromRules,
  query: fromRules,
  first: fromRules,
  value: fromRules,
  label: fromRules,
}

/** Fields of an alert that the data of a notification does not have. */
const alertFields = ['Labels', 'Annotations', 'StartsAt', 'EndsAt', 'GeneratorURL', 'Fingerprint']

/** Fields of the data of a notification that an alert does not have. */
const notificationFields = [
  'Alerts',
  'Receiver',
  'GroupLabels',
  'CommonLabels',
  'CommonAnnotations',
  'ExternalURL',
  'RouteLabels',
  'NotificationReason',
]

/**
 * Returns the function, template, variable or field that an error of Go's template language is about, if the error
 * names it.
 */
export function faultyName(message: string): string | undefined {
  return /(?:function|template|variable) "([^"]+)"/.exec(message)?.[1] ?? /evaluate field (\w+)/.exec(message)?.[1]
}

/**
 * Returns a hint for an error of Go's template language, such as `function "x" not defined`.
 * @param unmatched the patterns in `templates` that match no file
 */
export function templateHint(message: string, templates: TemplateSet, unmatched: readonly string[] = []): string {
  const functionName = /function "([^"]+)" not defined/.exec(message)?.[1]
  if (functionName !== undefined) return functionHint(functionName, [...templates.functions.keys()])
  const templateName = /template "([^"]+)" not defined/.exec(message)?.[1]
  if (templateName !== undefined) return missingTemplateHint(templateName, templates, unmatched)
  const variable = /undefined variable "(\$\w+)"/.exec(message)?.[1]
  if (variable !== undefined) {
    const isFromRules = ['$labels', '$value', '$externalLabels', '$externalURL'].includes(variable)
    return isFromRules ? fromRules : `Set it first: {{ ${variable} := … }}.`
  }
  if (/unexpected EOF|unexpected <define>/.test(message))
    return 'An {{ end }} is probably missing before this place. Each if, range, with and define needs its own.'
  if (message.includes('expected end;'))
    return 'A plain {{ else }} must be the last branch. If this one belongs to an outer block, add an {{ end }} before it.'
  if (message.includes('index out of range'))
    return 'First check that the item exists: {{ if .Alerts.Firing }}…{{ end }}.'
  if (/(?:arg of type|expected) \[\]string|wrong number of args for Remove/.test(message))
    return `This needs one list of texts, as in .Remove (stringSlice ${/handle ("[^"]*")/.exec(message)?.[1] ?? '"job" "instance"'}).`
  const ofText = /can't evaluate field (\w+) in type string$/.exec(message)?.[1]
  if (ofText !== undefined)
    return `The value before .${ofText} is a text. Inside {{ with }}, start from the top with $.${ofText}.`
  const [, field = '', type = ''] = /can't evaluate field (\w+) in type template\.(\w+)/.exec(message) ?? []
  return field === ''
    ? 'The template language is documented at https://pkg.go.dev/text/template.'
    : fieldHint(field, type)
}

function missingTemplateHint(name: string, templates: TemplateSet, unmatched: readonly string[]): string {
  // A file that only defines other templates, such as the built-in email.tmpl, prints nothing when it is called.
  const blankFiles = templates.sources.flatMap(({ name }) => (templates.isBlank(name) ? name : []))
  const nearest = nearestName(
    name,
    templates.names.filter((known) => !blankFiles.includes(known)),
  )
  const suggestion = nearest && `Did you mean "${nearest}"?`
  if (unmatched.length === 0)
    return suggestion ?? `Define it with {{ define "${name}" }} in a file listed under templates.`
  const cause = `No file matches ${unmatched.join(' or ')} in templates. Paths are relative to the folder containing the configuration file.`
  return suggestion ? `${cause} ${suggestion}` : cause
}

function functionHint(name: string, known: readonly string[]): string {
  const foreign = Object.hasOwn(foreignFunctions, name) ? foreignFunctions[name] : undefined
  if (foreign !== undefined) return foreign
  const nearest = nearestName(name, known)
  return nearest === undefined ? `Available functions: ${known.toSorted().join(', ')}.` : `Did you mean "${nearest}"?`
}

function fieldHint(field: string, type: string): string {
  const isAlert = type === 'Alert'
  if (isAlert && notificationFields.includes(field)) return `Inside {{ range }}, write $.${field}.`
  if (!isAlert && ['Labels', 'Annotations'].includes(field)) {
    return `Write .Common${field}, or {{ range .Alerts }}{{ .${field} }}{{ end }}.`
  }
  if (!isAlert && alertFields.includes(field))
    return `Only individual alerts have this field: {{ range .Alerts }}{{ .${field} }}{{ end }}.`
  const fields = isAlert ? ['Status', ...alertFields] : ['Status', ...notificationFields]
  const nearest = fields.find((name) => name.toLowerCase() === field.toLowerCase()) ?? nearestName(field, fields)
  if (nearest !== undefined) return `Did you mean .${nearest}?`
  return `Available fields: ${fields.join(', ')}. Labels are in ${isAlert ? '.Labels' : '.CommonLabels'}.`
}
