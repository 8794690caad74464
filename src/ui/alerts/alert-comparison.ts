// Divides what a list of alerts says between its header, which has what all of them share, and their lines, which have the rest.

import { textNames } from '../../model/annotation-names.ts'
import { byImportance, isIdentifying, isMinor, type LabelComparison } from '../../model/labels/distinguishing-labels.ts'
import { shortenValues } from '../../model/labels/shorten-values.ts'
import { cached } from '../cached.ts'
import { compareLabelSets, type Label, type Labels, labelOf, sharedLabels, summaryOf } from '../filter/labels.ts'

/** A value that takes more than this share of its line loses what its neighbours have too. */
const maxValueShare = 3 / 4

/** In a text that is too long for its line, a longer value is shortened, because the line has it anyway. */
const maxValueInText = 30

interface ComparedAlert {
  readonly labels: Labels
  readonly annotations?: Labels
}

export interface LineLabel {
  readonly name: string
  readonly value: string
  /** The value without what the other lines have too. */
  readonly short: string
  /** The length of the longest text that this label has in the lines of alerts with this name. */
  readonly width: number
  /** Whether users understand the value without the name of the label. */
  readonly isNameOptional: boolean
}

export interface ComparisonOptions {
  /** The labels that the header has in any case. */
  readonly title?: Labels
  /** Labels that neither the header nor a line shows. */
  readonly hidden?: readonly string[]
  /** The labels that each line shows, instead of those that distinguish it. */
  readonly columns?: readonly string[]
  /** Whether these are only some of the list's alerts. The header then cannot say what all of them share. */
  readonly isPartial?: boolean
  /** A line has more labels than it needs to be distinguished only within this many characters. The default suits a phone. */
  readonly lineLength?: number
}

export interface AlertComparison {
  /** The labels that all alerts share besides the title, by importance. A single alert shares nothing. */
  readonly sharedLabels: readonly Label[]
  /** The summary of all alerts, or '' if they have different ones. */
  readonly sharedText: string
  /** Returns the name of an alert, or '' if the header has it. */
  nameOf(alert: ComparedAlert): string
  /** Returns the labels of a line. Together with the name, they differ from those of all other lines. */
  labelsOf(alert: ComparedAlert): readonly LineLabel[]
  /** Returns the first text of an alert that not all have, shortened as far as its line requires. */
  textOf(alert: ComparedAlert): string
}

/** Compares the alerts of one list. The result is only valid for these alerts. */
export function compareAlerts(alerts: readonly ComparedAlert[], options: ComparisonOptions = {}): AlertComparison {
  const { title = {}, hidden = [], columns = [], isPartial = false, lineLength = 40 } = options
  const maxValueLength = lineLength * maxValueShare
  const omitted = [...Object.keys(title), ...hidden]
  const shared = alerts.length > 1 ? sharedLabels(alerts) : []
  const hasHeader = alerts.length > 1 && !isPartial
  const inHeader = shared.filter(([name]) => hasHeader && !omitted.includes(name) && !isMinor(name))
  const isNameInHeader = Object.hasOwn(title, 'alertname') || inHeader.some(([name]) => name === 'alertname')
  const nameOf = ({ labels }: ComparedAlert): string => (isNameInHeader ? '' : labelOf(labels, 'alertname'))
  const [summary = '', ...otherSummaries] = new Set(alerts.map(({ annotations = {} }) => summaryOf(annotations)))
  const sharedText = hasHeader && otherSummaries.length === 0 ? summary : ''

  // Alerts with different names have different kinds of labels and texts, and their names distinguish them already.
  const byName = Map.groupBy(alerts, ({ labels }) => labelOf(labels, 'alertname'))
  const ignored = ['alertname', ...omitted, ...shared.map(([name]) => name)]
  const kindOf = cached((name: string) => compareKind(byName.get(name) ?? [], ignored))
  const shortenerOf = cached((name: string) =>
    shortenValues(
      alerts.map(({ labels }) => labelOf(labels, name)),
      maxValueLength,
    ),
  )

  const inTextOf = cached((name: string) =>
    shortenValues(
      alerts.map(({ labels }) => labelOf(labels, name)),
      maxValueInText,
    ),
  )
  const shortOf = (name: string, value: string): string =>
    value.length > maxValueLength ? shortenerOf(name)(value) : value
  const widthsOf = cached((kind: string) =>
    cached((name: string) => ({
      width: (byName.get(kind) ?? []).reduce(
        (most, { labels }) => Math.max(most, shortOf(name, labelOf(labels, name)).length),
        0,
      ),
    })),
  )

  const labelsOf = ({ labels }: ComparedAlert): readonly LineLabel[] => {
    const toLabel = (name: string): LineLabel => {
      const value = labelOf(labels, name)
      const { width } = widthsOf(labelOf(labels, 'alertname'))(name)
      return {
        name,
        value,
        short: shortOf(name, value),
        width,
        isNameOptional: columns.length > 0 || isIdentifying(name),
      }
    }
    // An absent label leaves its column empty.
    if (columns.length > 0) return columns.filter((name) => name !== 'alertname').map(toLabel)
    return chooseLabels(kindOf(labelOf(labels, 'alertname')), toLabel, lineLength - nameOf({ labels }).length)
  }
  return {
    sharedLabels: inHeader,
    sharedText,
    nameOf,
    labelsOf,
    textOf(alert) {
      const { labels, annotations = {} } = alert
      const own = kindOf(labelOf(labels, 'alertname')).differingTexts.map((name) => labelOf(annotations, name))
      let text = [...own, summaryOf(annotations)].find((each) => each !== '' && each !== sharedText) ?? ''
      if (text.length <= lineLength) return text
      for (const { name, value, short } of labelsOf(alert)) {
        if (value.length > maxValueInText)
          text = text.replaceAll(value, short === value ? () => inTextOf(name)(value) : () => '…')
      }
      return text
    },
  }
}

/** Compares alerts with the same name. `differingTexts` has names of annotations. */
function compareKind(
  alerts: readonly ComparedAlert[],
  ignored: readonly string[],
): LabelComparison & { readonly differingTexts: readonly string[] } {
  const differs = (name: string): boolean =>
    alerts.some(({ annotations = {} }) => labelOf(annotations, name) !== labelOf(alerts[0]?.annotations ?? {}, name))
  return {
    ...compareLabelSets(
      alerts.map(({ labels }) => labels),
      ignored,
    ),
    differingTexts: textNames.filter(differs),
  }
}

/** Returns the number of characters that a label takes in each line, with its name if that is shown. */
export function columnWidth({ name, width, isNameOptional }: LineLabel): number {
  return isNameOptional ? width : name.length + 1 + width
}

function chooseLabels(
  { distinguishing, redundant, shared }: LabelComparison,
  toLabel: (name: string) => LineLabel,
  room: number,
): readonly LineLabel[] {
  const chosen = distinguishing.map(toLabel).filter(({ value }) => value !== '')
  // If one of them is absent, the position of a value no longer says to which label it belongs.
  const hasGap = chosen.length < distinguishing.length
  for (const name of byImportance([...redundant, ...shared]).filter((each) => !isMinor(each))) {
    const label = toLabel(name)
    if (label.value === '') continue
    if (chosen.length > 0 && [...chosen, label].reduce((sum, each) => sum + columnWidth(each) + 1, -1) > room) break
    chosen.push(label)
  }
  return hasGap ? chosen.map((label) => ({ ...label, isNameOptional: false })) : chosen
}
