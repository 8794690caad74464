// Names alerts on a terminal with the labels that the web page shows, but whole, so that they can be pasted.

import { goQuote } from '../../../formats/go/text/quote.ts'
import { isMinor } from '../../../model/labels/distinguishing-labels.ts'
import { isExporterLabel } from '../../../model/labels/label-ranks.ts'
import { LabelSet } from '../../../model/labels/label-set.ts'
import { type Described, type NamingLabels, namingLabels } from '../../../model/labels/naming-labels.ts'
import { severityOf } from '../../../model/severity.ts'
import { styled } from './terminal.ts'

type Labels = Readonly<Record<string, string>>

type NamedAlert = { readonly labels: Labels; readonly annotations?: Labels }

/**
 * Returns a function that returns the labels of one of these alerts, as `name=value`. Together with its name and its
 * severity, they differ from those of all others.
 * @param isPartial whether other alerts may fire, from which any label may tell these apart. Only minor labels and
 * those of an exporter are then left out.
 */
export function labelChooser(
  alerts: readonly NamedAlert[],
  { isPartial = false } = {},
): (alert: NamedAlert) => readonly string[] {
  const describe = ({ labels, annotations = {} }: NamedAlert): Described => ({
    labels: LabelSet.fromRecord(labels),
    annotations: LabelSet.fromRecord(annotations),
  })
  const byName = new Map<string | undefined, NamingLabels>()
  for (const [name, [first, ...others]] of Map.groupBy(alerts, ({ labels }) => labels.alertname))
    byName.set(name, namingLabels([describe(first as NamedAlert), ...others.map(describe)])) // No group is empty.
  return (alert) => {
    const { names = [], places = [] } = byName.get(alert.labels.alertname) ?? {}
    const own = describe(alert)
    // This alert's text may name another label than that of the first one.
    const { host, order } = namingLabels([own])
    const isShown = (name: string) => name !== 'alertname' && !isMinor(name) && !isExporterLabel(name, own.labels)
    const others = isPartial ? order(own.labels.names).filter(isShown) : []
    return labelTexts(alert.labels, new Set([...host, ...names, 'mountpoint', ...places, ...others]))
  }
}

/** Returns those of the named labels that an alert has. Each is one word for a shell, which does not expand it. */
export function labelTexts(labels: Labels, names: Iterable<string>): readonly string[] {
  return [...names].flatMap((name) => {
    const value = Object.hasOwn(labels, name) ? labels[name] : undefined
    if (!value) return []
    const isPlain = (text: string): boolean => /^[\p{L}\p{N}_.:/@%+-]+$/u.test(text)
    if (isPlain(name) && isPlain(value)) return `${name}=${value}`
    return `'${`${isPlain(name) ? name : goQuote(name)}=${goQuote(value)}`.replaceAll("'", "'\\''")}'`
  })
}

/** Returns an alert's name and its severity, which `count` precedes if it is more than 1. */
export function alertTitle(labels: Labels, count = 1): string {
  const severity = [count > 1 && count, labels.severity ?? (count > 1 && 'alerts')].filter(Boolean).join(' ')
  const level = severityOf(LabelSet.fromRecord(labels))
  const coloured =
    level === 'critical' ? styled('red', severity) : level === 'warning' ? styled('yellow', severity) : severity
  return [styled('bold', labels.alertname ?? '(unnamed)'), severity && coloured].filter(Boolean).join('  ')
}
