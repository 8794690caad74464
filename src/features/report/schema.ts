// The JSON of /api/tocsin/v1/report, and of `tocsin report --output=json`.

import * as v from 'valibot'
import * as w from '../../api/wire.ts'
import { WireUnrouted } from '../simulation/schema.ts'

export const WireReportCounts = w.component('ReportCounts', 'A notification with several alert names counts for each of them, and once in the total.', {
  pages: w.about(w.number, 'How often a receiver was told of a new firing alert, by however many integrations.'),
  escalatedPages: w.about(w.number, 'The pages after which a later step was notified, also because an answer has run out.'),
  answeredPages: w.about(w.number, 'The pages that were acknowledged or silenced before they escalated, and before the next member of the rota was paged.'),
  notifications: w.number,
  previous: w.optional(w.number, 'The notifications of the period before. Absent unless the history covers that period.'),
  night: w.about(w.number, 'The notifications from 22:00 to 07:00.'),
  wakings: w.about(w.number, 'How often a firing alert was notified at night. All notifications within 15 minutes count as one.'),
  weekend: w.number,
  escalations: w.about(w.number, 'The notifications of firing alerts by escalation steps.'),
  firings: w.about(w.number, 'How many times an alert fired. For a receiver: those of which it was notified.'),
  acknowledged: w.number,
  silenced: w.number,
  answered: w.about(
    w.number,
    'The firings that were acknowledged or silenced. A silence is no answer to one that began under it and was never sent. For a receiver, this and the two fields before count only answers to its pages that came in time.',
  ),
  medianDuration: w.optional(w.number, 'How long a firing lasted, in milliseconds.'),
  medianTimeToAnswer: w.optional(w.number, 'In milliseconds, from the start of a firing. For a receiver: from its page. What was answered from the start is left out.'),
})
export type WireReportCounts = w.Json<typeof WireReportCounts>

export const WireAffectedFirings = w.component('AffectedFirings', undefined, {
  count: w.number,
  acknowledged: w.about(w.number, 'How many of them someone has acknowledged.'),
  maxDelay: w.optional(w.number, 'In milliseconds.'),
  alerts: w.about(
    w.list(w.object({ labels: w.map(w.text), fingerprint: w.text, at: w.time, isAcknowledged: w.boolean })),
    'The first twenty, beginning with the acknowledged ones.',
  ),
})
export type WireAffectedFirings = w.Json<typeof WireAffectedFirings>

const origin = { line: w.number, part: w.optional(w.text, 'The included file or the resource. Absent for the main file.') }

export const WireLineEdit = w.component('LineEdit', 'Lines to paste into the main file, with their indentation.', {
  after: w.about(w.number, 'The number of the line that they follow.'),
  replaces: w.about(w.number, 'How many lines they replace there.'),
  lines: w.text,
})
export type WireLineEdit = w.Json<typeof WireLineEdit>

export const WireRouteEdit = w.component('RouteEdit', 'A change of the route that begins at `line`.', {
  ...origin,
  yaml: w.about(w.text, 'The keys to set. Its `routes` go after those that the route has.'),
  paste: w.optional(WireLineEdit, 'The same change as lines. Absent for a route outside the main file.'),
})
export type WireRouteEdit = w.Json<typeof WireRouteEdit>

const objections = ['one incident', 'some alerts', 'critical', 'would never fire', 'acknowledged', 'intended'] as const

/** Why a careful engineer would not take the usual advice. */
export type Objection = (typeof objections)[number]

export const WireNamedAlert = w.component('NamedAlert', undefined, {
  name: w.about(w.text, 'What distinguishes it, as in a readable message.'),
  labels: w.map(w.text),
})
export type WireNamedAlert = w.Json<typeof WireNamedAlert>

export const WireFinding = w.component('Finding', 'Why an alert is noise, and what to change. The findings of one alert are alternatives.', {
  kind: v.picklist(['flapping', 'short-lived', 'standing', 'scattered', 'silenced']),
  advice: w.about(w.text, 'Such as `for: +5m`. Empty if there is an objection.'),
  objection: w.optional(v.picklist(objections), 'Why the finding has no advice.'),
  culprits: w.optional(
    w.object({
      count: w.number,
      alerts: w.about(w.list(w.object({ ...WireNamedAlert.entries, notifications: w.number })), 'The worst three, each with all notifications that have listed it.'),
    }),
    'The alerts from which most of the noise comes.',
  ),
  rule: w.optional(w.text, 'The line for the alerting rule. If the rule has that key, add the two durations.'),
  routes: w.list(WireRouteEdit),
  saved: w.optional(w.number, 'How many notifications fewer this report would count. Absent if the advice was not replayed.'),
  later: w.optional(WireAffectedFirings, 'The firings whose first notification would have come later.'),
  never: w.optional(WireAffectedFirings, 'The firings of which no receiver would have been notified any more.'),
})
export type WireFinding = w.Json<typeof WireFinding>

const caused = w.about(w.number, 'The notifications in which it was new or resolved, and the repeats. Others have only listed it.')

export const WireReportedAlert = w.component('ReportedAlert', undefined, {
  alertname: w.text,
  ...WireReportCounts.entries,
  caused,
  unreached: w.about(w.number, 'How many alerts of this name reached no one: those of `unrouted` and `failures`, and the silenced ones of `forgotten`.'),
  receivers: w.about(w.list(w.text), 'Those that got its notifications.'),
  findings: w.list(WireFinding),
  strip: w.optional(w.object({ firings: w.list(w.number), notifications: w.list(w.number) }), 'The period in equal slots. Only for the first alerts, and those with findings.'),
})
export type WireReportedAlert = w.Json<typeof WireReportedAlert>

export const WireLabelRows = w.component('LabelRows', 'The figures for each value of a label. Alerts without the label have the empty value.', {
  label: w.text,
  valueCount: w.number,
  values: w.about(w.list(w.object({ value: w.text, ...WireReportCounts.entries, caused })), 'The thousand that have caused the most notifications, in that order.'),
  alertCount: w.about(w.number, 'The number of combinations of an alert name and a value.'),
  alerts: w.about(w.list(w.object({ alertname: w.text, value: w.text, ...WireReportCounts.entries, caused })), 'The first thousand, in the same order.'),
})
export type WireLabelRows = w.Json<typeof WireLabelRows>

export const WireFailures = w.component('ReportedFailures', 'The failed attempts of one integration.', {
  receiver: w.text,
  integration: w.text,
  attempts: w.about(w.number, 'At most the latest 20,000 entries of the history are counted.'),
  accepted: w.about(w.number, 'The notifications that it has accepted.'),
  lastAt: w.time,
  lastError: w.text,
  failingSince: w.optional(w.time, 'It has accepted nothing since this failure. Absent if it has recovered.'),
  missed: w.about(
    w.object({ count: w.number, alerts: w.about(w.list(WireNamedAlert), 'The latest ten.') }),
    'The alerts that it has failed to send, and that reached no other integration either.',
  ),
})
export type WireFailures = w.Json<typeof WireFailures>

export const WireForgotten = w.component('ForgottenAlerts', 'The alerts that still fire, and of which nothing is going to remind anyone.', {
  count: w.number,
  alerts: w.about(
    w.list(
      w.object({
        ...WireNamedAlert.entries,
        cause: w.about(v.picklist(['silenced', 'acknowledged']), 'It is critical, began under a silence and was never sent; or it was acknowledged more than a week ago.'),
        since: w.about(w.time, 'When it began, or was acknowledged.'),
        createdBy: w.about(w.text, 'Of that silence or acknowledgement.'),
        comment: w.text,
      }),
    ),
    'The first hundred: the silenced ones, and then the oldest.',
  ),
})
export type WireForgotten = w.Json<typeof WireForgotten>

const range = { from: w.time, to: w.time }

export const WireReport = w.component('Report', 'Which alerts are noise, and what to change.', {
  ...range,
  timeZone: w.text,
  total: WireReportCounts,
  failures: w.about(w.list(WireFailures), 'The least reliable integration first.'),
  unrouted: WireUnrouted,
  forgotten: WireForgotten,
  heartbeats: w.about(w.list(w.object({ alertname: w.text, notifications: w.number })), 'The alerts that are meant to fire always. No other figure counts them.'),
  alertCount: w.about(w.number, 'The number of alert names.'),
  alerts: w.about(w.list(WireReportedAlert), 'The thousand that have caused the most notifications, in that order.'),
  receivers: w.list(w.object({ receiver: w.text, ...WireReportCounts.entries })),
  by: w.optional(WireLabelRows, 'Only with the parameter `by`.'),
  labelNames: w.about(w.list(w.text), 'Up to a thousand labels of the alerts, for `by`.'),
  days: w.list(w.object({ ...range, notifications: w.number, previous: w.about(w.number, 'What the history has of the same time, one period earlier.') })),
  hours: w.about(
    w.list(w.object({ notifications: w.number, latest: w.optional(w.time, 'The start of the last such hour with a notification.') })),
    'The 168 hours of the week, from Monday.',
  ),
  unused: w.about(
    w.object({
      routes: w.list(w.object({ ...origin, matchers: w.text, receiver: w.text })),
      receivers: w.list(w.text),
      silences: w.about(
        w.list(w.object({ id: w.text, matchers: w.text, createdBy: w.text, comment: w.text, startsAt: w.time, schedule: w.optional(w.text) })),
        'Only those that have not ended. A schedule is listed once, with the `id` of one of its silences and the start of its first known window.',
      ),
    }),
    'What no alert has reached or matched in the period, whatever the filter.',
  ),
  gaps: w.about(
    w.list(w.object({ ...range, cause: v.picklist(['no history', 'stopped', 'killed', 'dropped']) })),
    'The times of which the history knows nothing, in the periods that are counted.',
  ),
})
export type WireReport = w.Json<typeof WireReport>

/** A line of a response with `format=jsonl`. `progress` goes from 0 to 1. The last line has the result, or an error. */
export type WireReportMessage = { readonly partial: WireReport } | { readonly progress: number } | { readonly result: WireReport } | { readonly error: string }
