// The JSON of /api/tocsin/v1/history.

import * as v from 'valibot'
import * as w from '../../api/wire.ts'

/** What an entry is about. Clients of the API can select entries by these texts, so they must not change. */
export const historyKinds = [
  /** An alert was received for the first time, or again after it had resolved. */
  'alert firing',
  /** A firing alert was received with other annotations. */
  'alert changed',
  'alert resolved',
  /** The alert ended because no client resent it. */
  'alert expired',
  'alert acknowledged',
  /** An acknowledgement was removed, or its alert has resolved. */
  'acknowledgement ended',
  'escalation requested',
  'override created',
  'override removed',
  /** Another member of a rota is on call. `receiver` is that member. */
  'shift began',
  /** A new configuration has changed who was on call in the past. */
  'rota edited',
  'group opened',
  'group closed',
  /**
   * A silence, an inhibition rule or a time interval has suppressed alerts, or has stopped their escalation. Also if
   * an acknowledgement has stopped it, and if their receiver has no integrations.
   */
  'alerts suppressed',
  /** An integration was not notified, because there was nothing new to notify it of. */
  'notification unnecessary',
  'notification sent',
  /** The alerts did not fit into a message that was sent. */
  'alerts left out',
  /** A rate limit has put the alerts of a notification into a digest. */
  'notification held',
  'notice queued',
  'fallback started',
  'fallback ended',
  'dead letter resent',
  'dead letter discarded',
  'receiver tested',
  /** An alert has ended, and an integration that knows it has `send_resolved: false`. */
  'end not sent',
  /** An attempt has had no answer for 10 seconds. The entry has the time at which the attempt began. */
  'attempt unanswered',
  /** An attempt has failed, and is retried. */
  'attempt failed',
  /** Tocsin has given up a notification. The next flush of the group tries again. */
  'notification failed',
  'schedule created',
  'schedule changed',
  'schedule deleted',
  /** One occurrence of a schedule was skipped, or restored. */
  'schedule skipped',
  'schedule restored',
  'schedule failed',
  'silence created',
  'silence changed',
  'silence expired',
  /** New alerts of one name were refused from `at` until `until`. The entry has the first of them. */
  'alerts refused',
  'config loaded',
  'config refused',
  'server started',
  /** The server was shut down. After a kill or a crash, there is no such entry. */
  'server stopped',
  /** Entries since `startsAt` were dropped, because they could not be written. */
  'history incomplete',
] as const

/** What an entry says besides the fields that all entries have. It is stored in this form. */
export const WireHistoryDetails = w.object({
  startsAt: w.optional(w.time, 'Of an alert: when it started firing, and when it ended. Of a silence or an override: when it starts and ends.'),
  endsAt: w.optional(w.time),
  annotations: w.optional(w.map(w.text)),
  reason: w.optional(w.text, 'Why alerts were suppressed or refused, or why a notification was sent or has failed.'),
  alertname: w.optional(w.text, 'The name of refused alerts. Absent if alerts of any name were refused.'),
  by: w.optional(
    w.list(w.text),
    'What suppressed the alerts: ids of silences, fingerprints of alerts, names of time intervals, or who has acknowledged them. For a notification that another replica of the cluster has sent: the name of that replica, if it is known.',
  ),
  error: w.optional(w.text, 'Why something has failed. Of a notification that was sent: which recipients or fields it has lost.'),
  attempts: w.optional(w.number),
  took: w.optional(w.number, 'How long the successful attempt took, or the first of the failed ones, in milliseconds.'),
  insteadOf: w.optional(w.text, "The replica of the cluster whose turn it was to notify first. Absent if it was this replica's turn."),
  isSentByOther: w.optional(w.boolean, 'Present if another replica of the cluster has notified. `by` has its name.'),
  isReplaced: w.optional(
    w.boolean,
    'Present if a notification has failed because a later flush has ended its retries, or because it had only one attempt. Its attempts have entries of their own.',
  ),
  isSkipped: w.optional(w.boolean, 'Present if an attempt was not made, because its service was paused after another one had failed.'),
  acknowledgedAt: w.optional(w.time, 'When the acknowledgement was made, if that was earlier, as for an alert that joins an acknowledged group.'),
  hasArrivedEnded: w.optional(w.boolean, 'Present if the server did not know a resolved alert as firing.'),
  isClustered: w.optional(w.boolean, 'Present if the server was started with peers or a cluster engine.'),
  dueAt: w.optional(w.time, 'When the digest is due into which a notification went. Of suppressed alerts: when the escalation step that they were waiting for was due.'),
  fallback: w.optional(w.text, 'The fallback that has begun or ceased to stand in.'),
  escalatedFrom: w.optional(w.text, 'Of a notification by an escalation step: the receiver of the route.'),
  fallbackFor: w.optional(w.text, 'Of a notification to a fallback: the receiver for which it was meant.'),
  rota: w.optional(w.text, 'The rota in which a shift has begun, or whose past was edited. In a timeline, also the rota through which a member was notified.'),
  rotation: w.optional(w.text, 'Of an edited rota: the rotation that would make the same change from the next handover on, in YAML.'),
  onCall: w.optional(w.text, 'Of suppressed alerts whose `receiver` is a rota: the member who was on call.'),
  replacedBy: w.optional(w.text, 'Of an override: the member who replaces `receiver`.'),
  silence: w.optional(w.text, 'The id of a silence.'),
  matchers: w.optional(w.list(w.text)),
  createdBy: w.optional(w.text),
  comment: w.optional(w.text),
  previous: w.optional(
    w.object({ matchers: w.optional(w.list(w.text)), startsAt: w.optional(w.time), endsAt: w.optional(w.time), createdBy: w.optional(w.text), comment: w.optional(w.text) }),
    'Of a silence that was changed or replaced: the earlier values of the fields that differ.',
  ),
  replaces: w.optional(w.text, 'The id of the silence that this one has replaced.'),
  schedule: w.optional(w.text, 'The id of the schedule that the entry is about, or that has created the silence.'),
  idleFor: w.optional(w.text, 'For how long no alert had matched a silence that expired for this reason, as in `30m`.'),
  author: w.optional(
    w.text,
    'The user who has created, changed or expired the silence, removed the acknowledgement, or asked for an escalation. Unless the server identifies its clients, it is the name that the client has given, which may be empty.',
  ),
  overrideReason: w.optional(w.text, 'Why an admin has overridden the silence policy.'),
  file: w.optional(w.text, 'The path of the configuration file.'),
  changedFiles: w.optional(w.list(w.text), 'The files and resources that a reload has changed, added or removed. Absent at a start.'),
  hash: w.optional(w.number, 'The value that the metric alertmanager_config_hash had with this configuration.'),
})
export type WireHistoryDetails = w.Json<typeof WireHistoryDetails>

export const WireHistoryKind = w.named('HistoryKind', undefined, v.picklist(historyKinds))

export const WireHistoryEntry = w.component('HistoryEntry', 'Something that has happened. Which fields are present depends on the kind.', {
  id: w.about(w.number, 'Grows with each entry. Unless clustering is off, its leading digits say which replica has the entry.'),
  at: w.time,
  until: w.optional(w.time, 'When the event last happened. An entry also stands for its repetitions. Absent if the event happened once.'),
  times: w.optional(w.number, 'How often the event happened. Absent if it happened once.'),
  kind: WireHistoryKind,
  text: w.about(w.text, 'What has happened, in one sentence.'),
  groupKey: w.optional(w.text),
  receiver: w.optional(w.text),
  integration: w.optional(w.text, 'The name and the index of the integration, such as `webhook[0]`.'),
  alerts: w.about(w.list(w.object({ fingerprint: w.text, labels: w.map(w.text) })), 'The first alerts that the entry is about, with their labels.'),
  alertCount: w.about(w.number, 'The number of all alerts that the entry is about.'),
  ...WireHistoryDetails.entries,
  byNames: w.optional(
    w.list(w.text),
    'For each item of `by`: the labels of the inhibiting alert, the author and comment of the silence, or else the item itself. Absent if none was found, and with `format=jsonl`.',
  ),
  isEnd: w.optional(w.boolean, 'In a search by `fingerprint`: whether that alert had ended in the notification that the entry is about. Absent if that is not recorded.'),
  hasPayload: w.optional(v.literal(true), 'Present if GET /api/tocsin/v1/history/payload returns what was sent.'),
})
export type WireHistoryEntry = w.Json<typeof WireHistoryEntry>

export const WireHistory = w.component('History', 'The response of GET /api/tocsin/v1/history.', {
  entries: w.about(w.list(WireHistoryEntry), 'Newest first.'),
  next: w.optional(
    w.text,
    'The value of the parameter `cursor` for the next page. Absent when there are no older entries that match. A page may have fewer entries than `limit` although older ones follow, because a search stops after a time limit.',
  ),
  instance: w.optional(w.text, 'The host name of the replica whose history this is. Absent if clustering is off.'),
})
export type WireHistory = w.Json<typeof WireHistory>

export const WireHistorySummary = w.component(
  'HistorySummary',
  'The response of GET /api/tocsin/v1/history/summary: what has happened in a time range, by default the last day. On a server with more than 5,000 alerts, it may be a minute old.',
  {
    from: w.about(w.text, 'When the summary begins. It is later than requested if there are too many entries.'),
    firstHour: w.about(w.text, 'The start of the first hour in the lists `hours`. Hours begin when they do in UTC.'),
    notifications: w.about(w.list(w.object({ alertname: w.text, hours: w.list(w.number) })), 'The number of notifications about alerts with each name, in each hour.'),
    firing: w.about(
      w.list(w.object({ severity: w.text, hours: w.list(w.number) })),
      'The number of alerts that began to fire in each hour, by the value of their label `severity`.',
    ),
    integrations: w.about(
      w.list(
        w.object({
          receiver: w.text,
          integration: w.text,
          sent: w.number,
          failedAttempts: w.number,
          medianTime: w.optional(w.number),
          longestTime: w.optional(w.number),
        }),
      ),
      'Durations are in milliseconds, and are those of successful attempts.',
    ),
    flapping: w.about(
      w.list(w.object({ fingerprint: w.text, alertname: w.text, perHour: w.number })),
      'The alerts that began to fire at least three times within an hour, and how often.',
    ),
  },
)
export type WireHistorySummary = w.Json<typeof WireHistorySummary>

export const WirePastAlerts = w.component('PastAlerts', 'The response of GET /api/tocsin/v1/history/alerts: the alerts of the history that match, each counted once.', {
  from: w.optional(w.time, 'The time of the oldest entry of the history. Absent if it is empty.'),
  count: w.number,
  rules: w.about(w.number, 'The number of their different values of `alertname`.'),
  isPartial: w.about(w.boolean, 'True if the search has reached its time limit. The numbers then leave out the oldest alerts.'),
  receivers: w.about(w.list(w.text), 'The receivers of the latest notifications about the listed alerts.'),
  alerts: w.about(w.list(w.object({ fingerprint: w.text, labels: w.map(w.text), lastAt: w.about(w.time, 'The time of its latest entry.') })), 'The 100 newest.'),
})
export type WirePastAlerts = w.Json<typeof WirePastAlerts>

export const WirePastLabels = w.component('PastLabels', 'The response of GET /api/tocsin/v1/history/labels.', {
  labels: w.about(w.map(w.map(w.number)), 'For each label, the number of alerts with each value. It covers the 2,000 newest alerts of the history, and those that `near` finds.'),
})
export type WirePastLabels = w.Json<typeof WirePastLabels>

export const WirePayload = w.component('Payload', 'The response of GET /api/tocsin/v1/history/payload.', {
  payload: w.about(w.text, 'The body of the request, or the mail, without secrets. A text that is longer than 16,384 characters is cut, and ends with `…`.'),
})
export type WirePayload = w.Json<typeof WirePayload>
