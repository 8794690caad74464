// Renders the severity or priority of a page. A service rejects the whole page for a value that it does not know, such
// as the empty `.CommonLabels.severity` of a critical alert next to a warning.

import { fires } from '../../model/message/outline.ts'
import { oneLine } from '../../model/message/shorten.ts'
import { type Severity, severityRank } from '../../model/severity.ts'
import type { RequestInput } from '../contract.ts'
import { emptyValueSuffix, mayRepair, repairing } from './field-renderer.ts'
import { optionRenderer } from './option-renderer.ts'
import type { Payload } from './payload.ts'

/** The values of a service's severity or priority. */
export interface PriorityScale {
  /** The most urgent value comes first. */
  readonly valid: readonly string[]
  /** The value for each level of an alert. That of `other` is the service's default. */
  readonly byLevel: Readonly<Record<Severity, string>>
}

/**
 * Renders an option. A template that prints a value for each alert gets the most urgent one among the firing alerts. If
 * the template fails or prints anything else, the severity of the worst firing alert decides.
 */
export function renderPriority(
  input: RequestInput<unknown>,
  payload: Payload,
  { option, template, scale }: { readonly option: string; readonly template: string; readonly scale: PriorityScale },
): string {
  const render = (data: Payload) => repairing(payload, () => optionRenderer(input, data)(option, template))
  const text = render(payload)
  if (text === undefined) return priorityOfWorst(payload, scale)
  if (scale.valid.includes(text) || !mayRepair(payload)) return text
  const meant = spelledFor(scale, text)
  if (meant !== undefined) return meant
  // A template that reads the firing alerts has no value for a resolution, and needs none.
  if (payload.status === 'resolved') return priorityOfWorst(payload, scale)
  const expected = scale.valid.filter(Boolean).join(', ')
  const mistake =
    text.trim() === '' ? emptyValueSuffix : ` is ${JSON.stringify(oneLine(text, 40))}, not one of ${expected}`
  payload.reportMistake?.(option + mistake)
  return listedPriority(payload, scale, (alerts) => render({ ...payload, alerts }) ?? '')
}

/**
 * Returns the most urgent value that a template prints for the firing alerts. If it prints none for the worst of them,
 * their severity counts too: a critical alert without a `priority` label must not get the `P4` of two warnings.
 */
function listedPriority(
  payload: Payload,
  scale: PriorityScale,
  renderFor: (alerts: Payload['alerts']) => string,
): string {
  const firing = payload.alerts.filter(({ status }) => status === 'firing')
  const byRank = Map.groupBy(firing, ({ alert }) => severityRank(alert.labels))
  const worst = byRank.get(Math.min(...byRank.keys())) ?? []
  const bySeverity = priorityOfWorst(payload, scale)
  const unlisted = mostUrgentIn(scale, renderFor(worst)) === undefined ? bySeverity : ''
  return mostUrgentIn(scale, `${renderFor(firing)} ${unlisted}`) ?? bySeverity
}

/** Returns the value for the worst firing alert. A label such as `severity=P2` is kept if the service knows it. */
export function priorityOfWorst(payload: Payload, scale: PriorityScale): string {
  const { severity = 'other', sections } = payload.outline()
  const [worst] = sections
    .filter(fires)
    .flatMap(({ alerts }) => alerts.slice(0, 1))
    .sort((one, other) => severityRank(one.labels) - severityRank(other.labels))
  return (severity !== 'other' && spelledFor(scale, worst?.labels.get('severity') ?? '')) || scale.byLevel[severity]
}

/** `Critical`, or `P1` with the line break of a block in YAML, says clearly which value is meant. */
function spelledFor({ valid }: PriorityScale, text: string): string | undefined {
  const wanted = text.trim().toLowerCase()
  return valid.find((value) => value.toLowerCase() === wanted)
}

/** Returns `P2` for `P4P2` or `P4, P2`. Undefined unless the text consists only of the scale's values. */
function mostUrgentIn({ valid }: PriorityScale, text: string): string | undefined {
  const values = valid.filter(Boolean)
  const anyValue = new RegExp(values.join('|'), 'gi')
  if (/[^\s,]/.test(text.replace(anyValue, ''))) return undefined
  const found = new Set(text.toLowerCase().match(anyValue))
  return values.find((value) => found.has(value.toLowerCase()))
}
