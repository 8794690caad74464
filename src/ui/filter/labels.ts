// Reads the label sets in API responses. They are plain objects, so these functions ignore inherited properties like
// `constructor`.

import { textNames } from '../../model/annotation-names.ts'
import { byImportance, compareLabels, type NamedValues } from '../../model/labels/distinguishing-labels.ts'
import type { Matcher } from '../../model/matchers/matcher.ts'

export type Labels = Readonly<Record<string, string>>

export type Label = readonly [name: string, value: string]

/**
 * Returns the value of a label, or '' when the label is absent. Prometheus, too, treats an absent label as an empty
 * one.
 */
export function labelOf(labels: Labels, name: string): string {
  return Object.hasOwn(labels, name) ? (labels[name] as string) : ''
}

/** Returns the names and values, those that say most about an alert first. */
export function sortedLabels(labels: Labels): readonly Label[] {
  return byImportance(Object.keys(labels)).map((name) => [name, labelOf(labels, name)])
}

/**
 * Adapts a plain object to the functions of the model.
 * @param ignored names that are not listed
 */
export function namedValues(labels: Labels, ignored: readonly string[] = []): NamedValues {
  return { names: Object.keys(labels).filter((name) => !ignored.includes(name)), get: (name) => labelOf(labels, name) }
}

/** Returns the labels that all of the alerts have with the same value, by importance. */
export function sharedLabels(alerts: readonly { readonly labels: Labels }[]): readonly Label[] {
  const sets = alerts.map(({ labels }) => labels)
  return compareLabels(sets.map((labels) => namedValues(labels))).shared.map((name) => [
    name,
    labelOf(sets[0] ?? {}, name),
  ])
}

/** Whether all matchers match the labels. */
export function matchesAll(matchers: readonly Matcher[], labels: Labels): boolean {
  return matchers.every((matcher) => matcher.matches(labelOf(labels, matcher.name)))
}

/** Returns the annotation that describes an alert in one line, or '' when there is none. */
export function summaryOf(annotations: Labels): string {
  return textNames.map((name) => labelOf(annotations, name)).find((text) => text !== '') ?? ''
}
