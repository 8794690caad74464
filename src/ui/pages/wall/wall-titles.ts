// Names the groups on the wall display, so that each line differs from the others within its room. The function is
// pure.

import { placeNames } from '../../../model/labels/label-ranks.ts'
import { shortenValues } from '../../../model/labels/shorten-values.ts'
import { compareAlerts } from '../../alerts/alert-comparison.ts'
import { type Labels, labelOf } from '../../filter/labels.ts'
import { type DisplayGroup, titleLabels } from '../alerts/view-model/grouping.ts'

const maxValueLength = 36
const maxPlaces = 3

export interface WallTitle {
  /** The values of the grouping labels, without the severity. */
  readonly text: string
  /** What all alerts of the group are on, and where. Alerts in several places have a list of these. */
  readonly subject: string
}

/** Returns a function that names one of the groups. */
export function wallTitles(groups: readonly DisplayGroup[]): (group: DisplayGroup) => WallTitle {
  const shorten = shortenValues(
    groups.flatMap(({ entries, title }) => Object.values(entries[0]?.alert.labels ?? title)),
    maxValueLength,
  )
  const join = (values: readonly string[]): string => values.filter(Boolean).map(shorten).join(' ')
  return ({ title, entries, more }) => {
    const alerts = entries.map(({ alert }) => alert)
    const { sharedLabels, labelsOf } = compareAlerts(alerts, { title, isPartial: more > 0 })
    const own = alerts.length + more === 1 ? alerts.flatMap(labelsOf) : []
    const named = [...Object.keys(title), ...sharedLabels.map(([name]) => name)]
    const lists = (alerts.length + more > 1 ? placesOf(alerts, named) : []).map((places) => {
      const rest = places.length > maxPlaces ? `+${places.length - maxPlaces}` : more > 0 ? '…' : []
      return [places.slice(0, maxPlaces).map(shorten), rest].flat().join(', ')
    })
    const subject = join([...sharedLabels.map(([, value]) => value), ...own.map(({ value }) => value)])
    return {
      text: join(titleLabels(title).map(([name, value]) => (name === 'severity' ? '' : value))),
      subject: [subject, ...lists].filter(Boolean).join(' · '),
    }
  }
}

/** Returns the values of the two narrowest places that the title lacks, such as namespaces and clusters. */
function placesOf(
  alerts: readonly { readonly labels: Labels }[],
  named: readonly string[],
): readonly (readonly string[])[] {
  const valuesOf = (name: string): readonly string[] =>
    [
      ...Map.groupBy(
        alerts.flatMap(({ labels }) => labelOf(labels, name) || []),
        String,
      ),
    ]
      .sort(([one, ones], [other, others]) => others.length - ones.length || one.localeCompare(other))
      .map(([value]) => value)
  return placeNames
    .filter((name) => !named.includes(name))
    .map(valuesOf)
    .filter(({ length }) => length > 0)
    .slice(0, 2)
}
