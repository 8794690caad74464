// Converts the contents of a notification to the data of a template.

import { GoTime } from '../../formats/go/time/go-time.ts'
import { Zone } from '../../formats/go/time/zone.ts'
import {
  GoMap,
  type MapEntries,
  Pointer,
  Slice,
  Struct,
  type StructValue,
  type Value,
} from '../../formats/go/value/value.ts'
import type { AlertStatus } from '../../model/alert.ts'
import type { LabelSet } from '../../model/labels/label-set.ts'
import type { MessageAlert } from '../../model/message/outline.ts'
import type { Timestamp } from '../../model/time/instant.ts'
import { type DataExtensions, Extended } from './data-extensions.ts'
import { alertsType, alertType, dataType, kvType } from './data-types.ts'

/** The contents of a notification that templates can use. */
export interface NotificationData extends DataExtensions {
  readonly receiver: string
  readonly status: AlertStatus
  readonly reason: string
  readonly groupLabels: LabelSet
  readonly commonLabels: LabelSet
  readonly commonAnnotations: LabelSet
  readonly routeLabels: LabelSet
}

/**
 * Returns the data for the templates of a notification. It is a pointer, like Go's *template.Data.
 * @param options.areRouteLabelsRendered false if route labels are still templates, which the template function
 * `routeLabels` renders
 */
export function templateData(
  data: NotificationData,
  options: { readonly areRouteLabelsRendered: boolean } = { areRouteLabelsRendered: true },
): Pointer {
  const { receiver, status, reason, groupLabels, commonLabels, commonAnnotations, routeLabels, externalURL } = data
  const local = Zone.local()
  return new Pointer(
    new Extended(
      dataType,
      [
        receiver,
        status,
        new Slice(
          alertsType,
          data.alerts.map((each) => alertValue(each, externalURL, local)),
        ),
        reason,
        kv(groupLabels),
        kv(commonLabels),
        kv(commonAnnotations),
        kv(routeLabels),
        externalURL,
        options.areRouteLabelsRendered,
      ],
      data,
    ),
  )
}

/** Returns the result of `templateData` with other extensions, without converting its alerts again. */
export function withExtensions({ target }: Pointer, extensions: DataExtensions): Pointer {
  return new Pointer(new Extended(dataType, target?.values ?? [], extensions))
}

/** Returns the route labels of a template's data, and whether their values are already rendered. */
export function routeLabelTexts(data: Value): {
  readonly labels: Pick<MapEntries, 'get'>
  readonly areRendered: boolean
} {
  const struct = data instanceof Pointer ? data.target : data
  if (!(struct instanceof Struct) || struct.type !== dataType) return { labels: new Map(), areRendered: true }
  return {
    labels: (fieldOf(struct, 'RouteLabels') as GoMap).entries,
    areRendered: fieldOf(struct, 'routeLabelsRendered') === true,
  }
}

/** Returns a field of the data, or of one of its alerts. */
export function fieldOf({ type, values }: StructValue, name: string): Value {
  return values[type.fields?.findIndex((field) => field.name === name) ?? -1]
}

function alertValue({ status, alert, isNew }: MessageAlert, externalURL: string, local: Zone): Struct {
  return new Extended(
    alertType,
    [
      status,
      kv(alert.labels),
      kv(alert.annotations),
      timeValue(alert.startsAt, local),
      timeValue(alert.endsAt, local),
      alert.generatorURL,
      alert.labels.fingerprint,
    ],
    { status, alert, isNew, externalURL },
  )
}

function timeValue(timestamp: Timestamp, local: Zone): GoTime {
  return timestamp.isLocal ? GoTime.from(timestamp).in(local) : GoTime.from(timestamp)
}

/** A label set with more labels than this is converted to a Map, because a LabelSet searches the list of its names. */
const maxSearched = 32

/** Labels are not copied if possible, because a notification may be about thousands of alerts. */
function kv(labels: LabelSet): GoMap {
  return GoMap.sorted(kvType, labels.size > maxSearched ? new Map(labels) : labels, labels.names)
}
