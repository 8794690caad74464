// Divides what a list of alerts says between its header, which has what all of them share, and their lines, which have
// the rest.

import { isIdentifying, isMinor } from '../../model/labels/distinguishing-labels.ts'
import { isExporterLabel, placeNames } from '../../model/labels/label-ranks.ts'
import { type NamingLabels, namingLabels } from '../../model/labels/naming-labels.ts'
import { shortenValues } from '../../model/labels/shorten-values.ts'
import { cached } from '../cached.ts'
import { type Label, type Labels, labelOf, namedValues, sharedLabels, summaryOf } from '../filter/labels.ts'

/** A value that takes more than this share of its line loses what its neighbours have too. */
const maxValueShare = 3 / 4

/** A tag with a longer value comes after the others. */
const maxValueInTag = 30

/** A chosen column shows a value whole up to this length, and wraps it if necessary. */
export const maxCellLength = 120

/** No line has room for more labels. */
const maxOthers = 40

interface ComparedAlert {
  readonly labels: Labels
  readonly annotations?: Labels
}

export interface LineLabel {
  readonly name: string
  /** For a matcher, if it is not `=`. */
  readonly operator?: string
  readonly value: string
  /** The value without what the other lines have too. */
  readonly short: string
  /** For a matcher: what follows its values, such as `(any port)`. */
  readonly note?: string | undefined
  /** Whether users understand the value without the name of the label. */
  readonly isNameOptional: boolean
}

export interface ComparisonOptions {
  /** The labels that the header has in any case. */
  readonly title?: Labels
  /** Labels that neither the header nor a line shows. */
  readonly hidden?: readonly string[]
  /** Labels that all alerts on the server share. They are shown only if they name an alert. */
  readonly common?: readonly string[]
  /** The labels that each line shows, instead of those that distinguish it. */
  readonly columns?: readonly string[]
  /** Whether these are only some of the list's alerts. The header then cannot say what all of them share. */
  readonly isPartial?: boolean
  /** In characters. The default suits a phone. */
  readonly lineLength?: number
  /** In characters, if the labels have a column of their own. */
  readonly maxValueLength?: number
}

export interface AlertComparison {
  /** The labels that name all alerts besides the title, by importance. A single alert shares nothing. */
  readonly sharedLabels: readonly Label[]
  /** The other labels that all alerts share. */
  readonly sharedOthers: readonly LineLabel[]
  /** The summary of all alerts, or '' if they have different ones. */
  readonly sharedText: string
  /** Returns the name of an alert, or '' if the header has it. */
  nameOf(alert: ComparedAlert): string
  /** Returns the labels of a line. Together with the name, they differ from those of all other lines. */
  labelsOf(alert: ComparedAlert): readonly LineLabel[]
  /**
   * Divides the labels that the header lacks: the object is what the alert is about, and the tags say where, and what
   * else. Labels that say little, or are the exporter's, are left out unless they tell two rows apart.
   */
  rowOf(alert: ComparedAlert): Readonly<Record<'object' | 'tags', readonly LineLabel[]>>
  /** Returns the names of the labels that identify an alert, in its line or in the header. */
  namingOf(alert: ComparedAlert): readonly string[]
}

/** Compares the alerts of one list. The result is only valid for these alerts. */
export function compareAlerts(alerts: readonly ComparedAlert[], options: ComparisonOptions = {}): AlertComparison {
  const { title = {}, hidden = [], common = [], columns = [], isPartial = false, lineLength = 40 } = options
  const { maxValueLength = lineLength * maxValueShare } = options
  const omitted = [...Object.keys(title), ...hidden]
  const shared = alerts.length > 1 ? sharedLabels(alerts) : []
  const hasHeader = alerts.length > 1 && !isPartial
  // Alerts with different names have different kinds of labels and texts, and their names distinguish them already.
  const byName = Map.groupBy(alerts, ({ labels }) => labelOf(labels, 'alertname'))
  const kindOf = cached((name: string) => compareKind(byName.get(name) ?? [], { title, hidden }))
  const { host, places } = kindOf(labelOf(alerts[0]?.labels ?? {}, 'alertname'))
  const naming = ['alertname', ...host, ...places]
  const inHeader = shared.filter(([name]) => hasHeader && !omitted.includes(name) && naming.includes(name))
  const isNameInHeader = Object.hasOwn(title, 'alertname') || inHeader.some(([name]) => name === 'alertname')
  const nameOf = ({ labels }: ComparedAlert): string => (isNameInHeader ? '' : labelOf(labels, 'alertname'))
  const [summary = '', ...otherSummaries] = new Set(alerts.map(({ annotations = {} }) => summaryOf(annotations)))
  const sharedText = hasHeader && otherSummaries.length === 0 ? summary : ''

  const elsewhere = [...omitted, ...inHeader.map(([name]) => name)]
  const shortenerOf = cached((name: string) =>
    shortenValues(
      alerts.map(({ labels }) => labelOf(labels, name)),
      columns.length > 0 ? maxCellLength : maxValueLength,
    ),
  )
  const shortOf = (name: string, value: string): string =>
    value.length > maxValueLength ? shortenerOf(name)(value) : value
  const cellNames = [...new Set(columns)].filter((name) => name !== 'alertname')
  const toCell = (name: string, value: string): LineLabel => {
    const short = value.length > maxCellLength ? withoutMiddle(shortOf(name, value)) : value
    return { name, value, short, isNameOptional: true }
  }

  const labelsOf = ({ labels }: ComparedAlert): readonly LineLabel[] => {
    // An absent label leaves its column empty.
    if (columns.length > 0) return cellNames.map((name) => toCell(name, labelOf(labels, name)))
    const kind = labelOf(labels, 'alertname')
    const { names, places, partial } = kindOf(kind)
    const toLabel = (name: string): LineLabel => {
      const value = labelOf(labels, name)
      const isNameOptional = isIdentifying(name) && !partial.includes(name)
      return { name, value, short: shortOf(name, value), isNameOptional }
    }
    const own = [...names, ...places.filter((name) => !common.includes(name))].filter(
      (name) => !elsewhere.includes(name) && labelOf(labels, name) !== '',
    )
    const isFirst = (name: string): boolean =>
      name === own.find((each) => labelOf(labels, each) === labelOf(labels, name))
    return own
      .filter((name) => isFirst(name) || (alerts.length > 1 && !shared.some(([each]) => each === name)))
      .map(toLabel)
  }
  const sharedNames = shared.map(([name]) => name)
  const othersAmong = (alert: ComparedAlert, isWanted: (name: string) => boolean): readonly LineLabel[] => {
    const { labels, annotations = {} } = alert
    const named = labelsOf(alert).map(({ name }) => name)
    const left = ['alertname', ...elsewhere, ...common, ...named]
    const said = [summaryOf(annotations), ...[...named, ...elsewhere].map((name) => labelOf(labels, name))].join(' ')
    const words = new Set(said.split(/\s+/))
    const lateness = (name: string): number => {
      const value = labelOf(labels, name)
      return words.has(value) ? 2 : Number(value.length > maxValueInTag || /^job(?:_|$)/.test(name))
    }
    const isShown = (name: string): boolean => !isMinor(name) && !isExporterLabel(name, namedValues(labels))
    const names = Object.keys(labels).filter(
      (name) => isWanted(name) && !left.includes(name) && labels[name] !== '' && isShown(name),
    )
    return kindOf(labelOf(labels, 'alertname'))
      .order(columns.length > 0 ? [] : names.slice(0, maxOthers))
      .toSorted((one, other) => lateness(one) - lateness(other))
      .map((name) => {
        const value = labelOf(labels, name)
        return { name, value, short: shortOf(name, value), isNameOptional: false }
      })
  }
  return {
    sharedLabels: inHeader,
    sharedOthers: hasHeader && alerts[0] ? othersAmong(alerts[0], (name) => sharedNames.includes(name)) : [],
    rowOf(alert) {
      const named = labelsOf(alert)
      const things = named.filter(({ name }) => columns.length > 0 || !placeNames.includes(name))
      // Without anything narrower, a namespace or a cluster is the object.
      const object = things.length > 0 ? things : named.slice(0, 1).map((each) => ({ ...each, isNameOptional: false }))
      const places = named.filter(({ name }) => !object.some((each) => each.name === name))
      return { object, tags: [...places, ...othersAmong(alert, (name) => !hasHeader || !sharedNames.includes(name))] }
    },
    sharedText,
    nameOf,
    labelsOf,
    namingOf({ labels }) {
      const { names, places } = kindOf(labelOf(labels, 'alertname'))
      return columns.length > 0 ? columns : [...names, ...places]
    },
  }
}

/** Keeps an endless value, of which its neighbours share nothing, from filling the screen. */
export function withoutMiddle(value: string): string {
  const half = maxCellLength / 2
  return value.length > 2 * maxCellLength ? `${value.slice(0, half)}…${value.slice(-half)}`.toWellFormed() : value
}

/** Compares alerts with the same name. */
function compareKind(alerts: readonly ComparedAlert[], { title = {}, hidden }: ComparisonOptions): NamingLabels {
  const [first = { labels: namedValues({}), annotations: namedValues({}) }, ...others] = alerts.map(
    ({ labels, annotations = {} }) => ({ labels: namedValues(labels, hidden), annotations: namedValues(annotations) }),
  )
  return namingLabels([first, ...others], Object.keys(title))
}
