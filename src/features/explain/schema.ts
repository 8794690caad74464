// The JSON of /api/tocsin/v1/explain. Other features add fields: see `Contribution.explanation`.

import * as v from 'valibot'
import * as w from '../../api/wire.ts'
import { WireHistoryEntry } from '../history/schema.ts'

const routeTraceFields = w.object({
  receiver: w.text,
  routeId: w.text,
  line: w.about(w.number, 'The line of the configuration file at which the route begins.'),
  part: w.optional(w.text, 'The included file or the resource that contains the route. Absent for the main file. In a resource, `line` is 0.'),
  matchers: w.list(w.text),
  result: w.about(
    v.picklist(['assigned', 'passed on', 'no match', 'not reached']),
    '`assigned`: the alert belongs to this route. `passed on`: the alert belongs to one of the child routes. `no match`: the alert does not match the matcher `mismatch`. `not reached`: an earlier sibling without `continue` matches.',
  ),
  mismatch: w.optional(w.text),
})
export type WireRouteTrace = w.Json<typeof routeTraceFields> & { readonly routes: readonly WireRouteTrace[] }
export const WireRouteTrace: v.GenericSchema<WireRouteTrace> = w.component('RouteTrace', undefined, { ...routeTraceFields.entries, routes: w.list(v.lazy(() => WireRouteTrace)) })

export const WireSuppression = w.component('Suppression', 'Something that suppresses an alert.', {
  reason: w.text,
  by: w.list(w.text),
  silences: w.optional(
    w.list(
      w.object({
        createdBy: w.text,
        comment: w.text,
        endsAt: w.time,
        schedule: w.optional(w.text),
      }),
    ),
    'The silences in `by`, except for deleted ones. `schedule` is the id of the schedule that has created one, or is going to.',
  ),
  sources: w.optional(w.list(w.map(w.text)), 'The labels of the inhibiting alerts, as far as they are known.'),
  absentLabels: w.optional(w.list(w.text), 'The labels in `equal` of the rule that both alerts lack, and that so count as equal.'),
  rule: w.optional(w.object({ name: w.text, line: w.number, part: w.optional(w.text) }), 'The inhibition rule that applies. The name is empty if the rule has none.'),
  until: w.optional(w.time, 'When time intervals stop muting the group. Absent if that is more than 8 days ahead; with a recurrence, up to 100 days are searched.'),
})
export type WireSuppression = w.Json<typeof WireSuppression>

export const WireDelivery = w.component(
  'RouteDelivery',
  'Whom a route notifies of an alert, whether or not the alert fires. If no flush of its group has had the alert, the first one decides.',
  {
    decidedAt: w.optional(w.time, 'When that flush is. Present if the result differs from that at the explained time.'),
    receiver: w.about(w.text, "The route's receiver, or the member of its rota who is on call."),
    suppressions: w.about(w.list(WireSuppression), 'No one is notified unless this is empty.'),
    standIns: w.about(w.list(w.text), 'The fallback that stands in for `receiver` now, followed by the one that stands in for that fallback, and so on.'),
    heldUntil: w.optional(w.time, 'Present if the rate limit of `receiver` keeps the alert from all its integrations: when the first digest is due.'),
    stepReceivers: w.optional(w.list(w.text), "For each of the route's escalation steps: its receiver, or the member of its rota who gets the alert."),
  },
)
export type WireDelivery = w.Json<typeof WireDelivery>

export const WireExplainedGroup = w.component('ExplainedGroup', undefined, {
  receiver: w.text,
  routeId: w.text,
  line: w.number,
  part: w.optional(w.text, 'The included file or the resource that contains the route. Absent for the main file. In a resource, `line` is 0.'),
  groupKey: w.text,
  labels: w.map(w.text),
  nextFlush: w.optional(w.time, 'Absent if there is no such group yet.'),
  hasEnded: w.optional(w.boolean, 'Present if the alert has ended, and stays in the group until its receiver is notified.'),
  suppressions: w.about(w.list(WireSuppression), 'Everything that suppresses the alert. `by` lists ids of silences, fingerprints of alerts, or names of time intervals.'),
  delivery: w.optional(WireDelivery),
  integrations: w.list(
    w.object({
      name: w.text,
      index: w.number,
      reason: w.optional(w.text, 'Why the next flush will notify the integration. Absent if no notification is due.'),
      lastNotified: w.optional(w.time),
      digestAt: w.optional(w.text, 'If the last notification went into a digest: when that digest is due.'),
      error: w.optional(w.text, 'Why the last attempt failed. Absent if it succeeded.'),
      isAcknowledged: w.optional(w.boolean, 'Present if the notification is not repeated, because all firing alerts of the group are acknowledged.'),
      isSentByOther: w.optional(w.boolean, 'Present if another replica of the cluster sent the last notification.'),
      sender: w.optional(w.text, 'The replica of the cluster that sent the last notification. Absent if this replica sent it, or if the replica is not known.'),
      awaits: w.optional(w.text, 'The replica of the cluster whose turn it is to notify. Present while this replica waits for it.'),
      nextRepeat: w.optional(w.text, 'When the last notification is repeated if nothing changes.'),
      nextAttempt: w.optional(w.text, 'When a failed attempt is retried.'),
    }),
  ),
  fallbacks: w.optional(
    w.list(
      w.object({
        receiver: w.text,
        dueAt: w.optional(w.text, 'When it is notified at the latest. Absent if it is not about to stand in.'),
        integrations: w.list(
          w.object({
            name: w.text,
            index: w.number,
            lastNotified: w.optional(w.time),
            digestAt: w.optional(w.text),
            error: w.optional(w.text),
          }),
        ),
      }),
    ),
    "The receiver's fallback, followed by the fallbacks of that fallback. Absent if it has none.",
  ),
  summary: w.about(w.text, "Says in a few sentences whether the group's receiver is notified of the alert, and why."),
})
export type WireExplainedGroup = w.Json<typeof WireExplainedGroup>

export const WireOutcome = w.component('Outcome', 'What became of an alert at one integration of a receiver, and what comes next.', {
  receiver: w.text,
  integration: w.optional(w.object({ name: w.text, index: w.number }), 'Absent if the outcome is that of the whole receiver.'),
  routeId: w.optional(w.text, 'Absent for a receiver to which no route leads the alert.'),
  rota: w.optional(w.text, 'The rota whose member has been or will be notified.'),
  fallbackFor: w.optional(w.text, 'The receiver for which this one stands in.'),
  escalatedFrom: w.optional(w.text, 'If the receiver is that of an escalation step: the receiver of the route.'),
  state: w.about(
    v.picklist(['notified', 'end notified', 'waiting', 'sending', 'failing', 'held', 'suppressed', 'not notified', 'nothing new', 'no integrations', 'unknown']),
    '`waiting`: for the next notification of its group. `sending`: an attempt has no answer yet. `failing`: the last attempt has failed. `held`: a rate limit has put the alert into a digest. `suppressed`: in the past, by the last flush. `not notified`: the alert has ended or was left out of a message, and nothing waits. `nothing new`: nothing is due, and the last notification was about an earlier outage, or its time is not known.',
  ),
  at: w.optional(w.time, 'When the integration was notified, the attempt began or failed, the alert was held, or a flush first found it suppressed.'),
  cause: w.optional(
    v.picklist([
      'ended too soon',
      'arrived ended',
      'failed',
      'no send_resolved',
      'left out',
      'rerouted',
      'records missing',
      'failing now',
      'rate limit',
      'returned',
      'unconfirmed',
      'not in digest',
      'handover',
      'planned silence',
      'off duty',
    ]),
    'Why the integration was not notified of the alert or of its end, or why the state is not known. `not in digest`: a held alert is suppressed or answered when its digest is due. `handover`: another member is on call then. `planned silence` and `off duty`: a step has no time, because a silence begins or the route is muted before it is due.',
  ),
  notifiedAt: w.optional(w.time, 'When the integration last accepted a message in which the alert was firing, as far as that is known.'),
  sender: w.optional(w.text, 'If another replica of the cluster sent that message: its name, or the empty text if that is not known.'),
  missing: w.optional(w.text, 'If that message has arrived only in part, such as a mail for some of its recipients: what is missing, and why.'),
  isInDigest: w.optional(w.boolean, 'Present if that message was a digest.'),
  error: w.optional(w.text, 'Why the last attempt failed.'),
  suppression: w.optional(WireSuppression),
  isAcknowledged: w.optional(w.boolean, 'Present if the notification is not repeated, because all firing alerts of the group are acknowledged.'),
  next: w.optional(
    w.object({
      event: v.picklist(['notification', 'repetition', 'end', 'attempt', 'digest', 'fallback', 'turn', 'escalation']),
      at: w.optional(w.time, 'When it is due at the latest, if nothing changes.'),
      member: w.optional(w.text, 'For `turn`: the replica of the cluster that has to notify first.'),
    }),
    'Absent if nothing is in sight. For a time in the past, only a digest is named.',
  ),
  text: w.about(w.text, 'All of this in a line.'),
})
export type WireOutcome = w.Json<typeof WireOutcome>

export const WireGap = w.component('Gap', 'A time of which the history knows nothing.', {
  cause: w.about(v.picklist(['stopped', 'killed', 'dropped']), 'The server was shut down, it ended without a shutdown, or entries could not be written.'),
  from: w.optional(w.time, 'For `killed`: until when the history is complete, if that was looked for.'),
  to: w.time,
})
export type WireGap = w.Json<typeof WireGap>

export const WireExplanation = w.component('Explanation', 'The response of GET /api/tocsin/v1/explain: why receivers are or are not notified of an alert.', {
  at: w.about(w.time, 'The time that the explanation is about.'),
  fingerprint: w.text,
  labels: w.map(w.text),
  summary: w.about(w.text, 'Says in a few sentences which receivers are or are not notified of the alert, and why.'),
  state: w.about(
    v.picklist(['firing', 'ended', 'absent', 'not running', 'unknown']),
    'The state of the alert at `at`, or now if `at` is later. `not running`: the server was shut down.',
  ),
  receivedAt: w.optional(w.time, 'When the server received the alert as firing. Absent if the history does not have that.'),
  endedAt: w.optional(w.time),
  assumes: w.optional(
    v.picklist(['keeps firing', 'fires']),
    'Present if the outcomes are not facts. They hold if the alert keeps firing, or fires at `at`, and nothing else changes.',
  ),
  outcomes: w.list(WireOutcome),
  notes: w.optional(w.list(w.text), 'Sentences about acknowledgements, escalations, dead letters and refused parts of the configuration.'),
  gaps: w.optional(w.list(WireGap), 'The last gaps in the history from the start of the alert to its end, or to `at`.'),
  config: w.optional(
    w.object({ file: w.text, loadedAt: w.text }),
    'The configuration that decides, or that decided at that time. All lines refer to its file. Absent if the history does not have it.',
  ),
  routes: w.optional(WireRouteTrace, 'The route tree, with the reason why the alert is or is not assigned to each route. Absent if the configuration is unknown.'),
  groups: w.about(w.list(WireExplainedGroup), 'The groups that the alert belongs to, or would open. For a time in the past, those that it belonged to while it was firing.'),
  flapping: w.optional(w.number, 'How often the alert began to fire in the hour before `at`. Absent if that was less than three times.'),
  history: w.about(w.list(WireHistoryEntry), 'What has happened to the alert until the time `at`, newest first.'),
})
export type WireExplanation = w.Json<typeof WireExplanation>
