// The JSON of /api/tocsin/v1/history/timeline.

import * as w from '../../../api/wire.ts'
import { WireHistoryDetails, WireHistoryKind } from '../schema.ts'

export const WireNameSummary = w.component('NameSummary', 'The alerts with one name.', {
  alertname: w.text,
  count: w.number,
  label: w.optional(w.text, 'The label that says best where the alerts are, such as `service`.'),
  valueCount: w.optional(w.number, 'The number of different values of `label`.'),
  values: w.optional(w.list(w.text), 'These values, if there are at most three.'),
})

const WireAlertNames = w.component('AlertNames', 'Alerts, summed up by their names.', {
  count: w.about(w.number, 'The number of different alerts.'),
  nameCount: w.number,
  names: w.about(w.list(WireNameSummary), 'The first five.'),
})
export type WireAlertNames = w.Json<typeof WireAlertNames>

const WireTimelineEvent = w.component(
  'TimelineEvent',
  'Similar entries of the history. It has the details of the first one.',
  {
    at: w.time,
    until: w.about(w.time, 'The time of the last entry.'),
    kind: WireHistoryKind,
    times: w.about(w.number, 'How often it happened, such as the number of notifications or of failed attempts.'),
    receiver: w.optional(w.text),
    integration: w.optional(w.text),
    ...WireHistoryDetails.entries,
    alerts: w.optional(WireAlertNames),
    firstAlerts: w.optional(WireAlertNames, 'Of notifications: what was new in the first one.'),
    resolutions: w.optional(w.number, 'Of notifications: how many of them had no firing alert.'),
    lastFiringAt: w.optional(w.time, 'Of notifications: the time of the last one with a firing alert.'),
    recoveredAt: w.optional(w.time, 'Of failed attempts: when the integration accepted a notification again.'),
  },
)
export type WireTimelineEvent = w.Json<typeof WireTimelineEvent>

const WireTimelineLine = w.component('TimelineLine', 'One event, or in a long timeline several similar ones.', {
  at: w.time,
  until: w.time,
  text: w.text,
  events: w.about(w.list(WireTimelineEvent), 'The first twelve.'),
  eventCount: w.number,
  search: w.about(
    w.text,
    "The query with which GET /api/tocsin/v1/history, or the web UI's `#/history`, lists its entries.",
  ),
})
export type WireTimelineLine = w.Json<typeof WireTimelineLine>

export const WireTimeline = w.component('Timeline', 'The response of GET /api/tocsin/v1/history/timeline.', {
  from: w.time,
  to: w.time,
  isCut: w.optional(w.boolean, 'Present if too much has happened, so that `to` is earlier than requested.'),
  lines: w.about(w.list(WireTimelineLine), 'Oldest first.'),
  stillFiring: w.optional(WireAlertNames, 'The alerts that began in the period, and had not ended by its end.'),
})
export type WireTimeline = w.Json<typeof WireTimeline>
