// The JSON that describes a window of the alerts.

import * as w from '../../wire.ts'

export const WireStateCounts = w.component('StateCounts', undefined, {
  active: w.number,
  silenced: w.number,
  inhibited: w.number,
  muted: w.number,
})
export type WireStateCounts = w.Json<typeof WireStateCounts>

export const WireSeverityCounts = w.component('SeverityCounts', undefined, {
  critical: w.number,
  warning: w.number,
  info: w.number,
  other: w.number,
})
export type WireSeverityCounts = w.Json<typeof WireSeverityCounts>

export const WireGroupWindow = w.component('GroupWindow', 'What a group has besides the alerts that are listed.', {
  more: w.about(w.number, 'How many further alerts of the group match, and are in the requested states.'),
  severities: w.about(WireSeverityCounts, 'The number of all these alerts, by severity.'),
  acknowledged: w.optional(w.number, 'How many of all these alerts are acknowledged. Absent if none is.'),
  newest: w.optional(w.time, 'When the last of all these alerts began. Absent if an alert in the response began then.'),
})
export type WireGroupWindow = w.Json<typeof WireGroupWindow>

export const WireLabelCounts = w.component('LabelCounts', 'How often a label and its values occur.', {
  name: w.text,
  count: w.about(w.number, 'The number of alerts with this label.'),
  distinct: w.about(w.number, 'The number of different values.'),
  values: w.about(w.map(w.number), 'The number of alerts with each of the 100 most frequent values.'),
})
export type WireLabelCounts = w.Json<typeof WireLabelCounts>

export const WireAlertWindow = w.component('AlertWindow', 'The numbers of all alerts that match the parameters of the request, each counted once.', {
  matching: w.about(w.number, 'The number of alerts in any state.'),
  total: w.about(w.number, 'The number of alerts in the requested states.'),
  states: w.about(WireStateCounts, 'The number of alerts in each state, whether or not it was requested. An alert can be in several.'),
  severities: w.about(WireSeverityCounts, 'The number of alerts in the requested states, by severity.'),
  unanswered: w.about(WireSeverityCounts, 'Those of them that are active, and that no one has acknowledged.'),
  undelivered: w.optional(w.number, 'The number of active alerts in groups whose last notification has failed. Absent if there are none.'),
  groups: w.about(w.number, 'The number of groups with alerts in the requested states.'),
  receivers: w.about(w.list(w.text), 'The receivers of all groups, whether or not they match.'),
  regrouped: w.optional(
    w.map(WireGroupWindow),
    "With the parameter `group_by`: the groups by these labels that the window has alerts of. A key is the JSON array of a group's values.",
  ),
  labels: w.optional(w.list(WireLabelCounts), 'With `labels=true`: the labels of the alerts in the requested states.'),
})
export type WireAlertWindow = w.Json<typeof WireAlertWindow>
