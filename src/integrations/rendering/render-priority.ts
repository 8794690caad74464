// Renders the severity or priority of a page. A service rejects the whole page for a value that it does not know, such
// as the empty `.CommonLabels.severity` of a critical alert next to a warning.

import { fires } from '../../model/message/outline.ts'
import { oneLine } from '../../model/message/shorten.ts'
import { type Severity, severityRank } from '../../model/severity.ts'
import { type FieldRenderer, isEmpty, mayRepair, repairing } from './field-renderer.ts'
import type { Payload } from './payload.ts'

/** The values of a service's severity or priority. */
export interface PriorityScale {
  readonly valid: readonly string[]
  /** The value for each level of an alert. That of `other` is the service's default. */
  readonly byLevel: Readonly<Record<Severity, string>>
}

/** Renders an option. If its template fails or its value is invalid, the worst firing alert decides. */
export function renderPriority(
  render: FieldRenderer,
  payload: Payload,
  { option, template, scale }: { readonly option: string; readonly template: string; readonly scale: PriorityScale },
): string {
  const text = repairing(payload, () => render.strict(option, template))
  if (text === undefined) return priorityOfWorst(payload, scale)
  if (scale.valid.includes(text) || !mayRepair(payload)) return text
  const meant = spelledFor(scale, text)
  if (meant !== undefined) return meant
  const expected = scale.valid.filter(Boolean).join(', ')
  const mistake = text.trim() === '' ? isEmpty : ` is ${JSON.stringify(oneLine(text, 40))}, not one of ${expected}`
  // A template that reads the firing alerts has no value for a resolution, and needs none.
  if (payload.status === 'firing') payload.reportMistake?.(option + mistake)
  return priorityOfWorst(payload, scale)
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
