// The JSON of /api/tocsin/v1, Tocsin's own API. It provides the data that the web page needs and Alertmanager's API
// lacks. Later versions may add fields, but never change the meaning of existing fields. Times are in RFC 3339 format.

import * as v from 'valibot'
import { WireAlert, WireMatcher } from '../v2/schema.ts'
import * as w from '../wire.ts'
import { WireAlertWindow, WireGroupWindow } from './window/window-schema.ts'

export const WireBounds = w.component('Bounds', 'The matchers of one role binding, such as `team="db"`.', { matchers: w.list(w.text) })
export type WireBounds = w.Json<typeof WireBounds>

export const WireIdentity = w.component('Identity', 'The response of GET /api/tocsin/v1/identity: who the client is, and what it may do.', {
  name: w.optional(w.text, "Becomes `createdBy` of the client's silences. Absent if the server does not identify its clients."),
  source: w.optional(w.text, 'The key of the web configuration by which the client was authenticated, such as `oidc`.'),
  role: v.picklist(['viewer', 'silencer', 'admin']),
  bounds: w.optional(w.list(WireBounds), 'A silence must stay within one of these. Absent if the role has no bounds.'),
  csrfToken: w.optional(w.text, 'Present for a session. Requests that change something need it in the header X-CSRF-Token.'),
})
export type WireIdentity = w.Json<typeof WireIdentity>

export const WireLogout = w.component('Logout', 'The response of POST /-/logout.', {
  location: w.about(w.text, 'Where the browser goes next.'),
})
export type WireLogout = w.Json<typeof WireLogout>

export const WireGroupCounts = w.component('GroupCounts', 'How many alerts of a group are in each state. An alert that is silenced and inhibited counts as both.', {
  active: w.number,
  silenced: w.number,
  inhibited: w.number,
})
export type WireGroupCounts = w.Json<typeof WireGroupCounts>

export const WireNotificationResult = w.named(
  'NotificationResult',
  undefined,
  v.union([
    w.object({
      result: v.literal('sent'),
      at: w.time,
      reason: w.optional(w.text, 'Why the notification was sent, such as `first notification`. Absent when another process has sent it.'),
      isByOther: w.optional(v.literal(true), 'Present when another replica of the cluster has sent the notification.'),
      digestAt: w.optional(w.text, 'If the notification went into a digest: when that digest is due.'),
      sender: w.optional(w.text, 'The name of that replica. Absent if it is not known, as for an Alertmanager.'),
    }),
    w.object({
      result: w.about(v.picklist(['failed', 'retrying']), '`retrying`: the server will try again.'),
      at: w.time,
      reason: w.optional(w.text, 'The `reason` label of alertmanager_notifications_failed_total. Absent while the server retries the notification.'),
      error: w.text,
      lastSent: w.optional(w.time, 'When the last successful notification was sent; absent when there was none.'),
    }),
  ]),
)
export type WireNotificationResult = w.Json<typeof WireNotificationResult>

export const WireIntegrationResult = w.component('IntegrationResult', "An integration of the group's receiver, with the result of its last notification about this group.", {
  name: w.about(w.text, 'The type of the integration, such as `webhook` or `email`.'),
  index: w.about(w.number, "The index among the receiver's integrations with the same name, starting at 0."),
  last: w.optional(WireNotificationResult, 'Absent before the first notification.'),
  awaits: w.optional(w.text, 'The name of the replica whose turn it is to notify. Present while this replica waits for it.'),
  fallback: w.optional(w.text, 'The receiver that stands in while this integration fails.'),
})
export type WireIntegrationResult = w.Json<typeof WireIntegrationResult>

export const WireGroup = w.component('Group', 'An alert group with at least one alert that has not ended.', {
  id: w.about(w.text, 'An identifier that is unique among all groups.'),
  groupKey: w.about(w.text, "The group's key in notifications. Groups of two routes with the same matchers can have the same key."),
  routeId: w.about(w.text, "The `id` of the group's route in GET /api/tocsin/v1/routes."),
  receiver: w.text,
  onCall: w.optional(w.text, 'If the receiver is a rota: the member who is on call. `integrations` are those of this member.'),
  labels: w.map(w.text),
  routeLabels: w.map(w.text),
  mutedBy: w.about(w.list(w.text), 'The names of the time intervals that currently mute the group.'),
  nextFlush: w.about(w.time, 'When the group is flushed next.'),
  nextNotification: w.optional(
    w.time,
    'When the receiver is notified next if no alert changes: at a retry, with a digest, or at the first flush that has a change or a repeat, also after a silence or an acknowledgement has ended. Absent if none is in sight. Also absent for a group of more than 1,000 alerts, and in a response with more than 5,000 that is not a window.',
  ),
  counts: WireGroupCounts,
  alerts: w.about(w.list(w.text), "The fingerprints of the group's alerts, without the alerts that have ended."),
  unsent: w.optional(
    w.list(w.text),
    'Those of `alerts` that no integration of the receiver has been sent. Absent if there are none, and in a response with more than 5,000 alerts that is not a window.',
  ),
  furtherReceivers: w.optional(
    w.map(w.list(w.text)),
    'By the fingerprint of an alert: the receivers that it has reached as escalation steps or fallbacks. Absent if there are none.',
  ),
  expectsAcknowledgement: w.optional(v.literal(true), 'Present if the route escalates, or the receiver has acknowledge links.'),
  window: w.optional(WireGroupWindow, 'Present if the response is a window.'),
  integrations: w.list(WireIntegrationResult),
})
export type WireGroup = w.Json<typeof WireGroup>

export const WireGroups = w.component(
  'Groups',
  'The response of GET /api/tocsin/v1/groups. With `?alerts=false`, the list `alerts` is empty, and all other fields stay the same. With `?window=500`, a server with many alerts sends only the first ones, and the response may be up to 5 seconds old. `cursor` says whether a change in the live stream came later.',
  {
    now: w.about(w.time, "The server's time."),
    cursor: w.about(w.text, 'A point in the live stream. `live?after=<cursor>` sends every change since this response.'),
    activeSilences: w.number,
    pendingSilences: w.optional(w.number, 'Absent if there are none.'),
    groups: w.list(WireGroup),
    lastEnded: w.optional(w.text, 'When the last alert ended. Present only when `groups` is empty and the server has not yet deleted all resolved alerts.'),
    alerts: w.about(w.list(WireAlert), 'All alerts of the groups, in the format of /api/v2/alerts. Each alert appears once. The order has no meaning.'),
    restored: w.about(w.list(w.text), 'Fingerprints of the alerts that were restored when the server started, and have not been received again since.'),
    acknowledged: w.about(w.list(w.text), 'Fingerprints of the alerts that someone has acknowledged.'),
    window: w.optional(WireAlertWindow, 'Present if the server has so many alerts that `groups` and `alerts` have only those that come first.'),
  },
)
export type WireGroups = w.Json<typeof WireGroups>

export const WireReceiverRecord = w.component(
  'ReceiverRecord',
  'A receiver of GET /api/tocsin/v1/receivers, with the last success and the last failure of each integration since the server started.',
  {
    name: w.text,
    onCall: w.optional(w.text, 'Present for a rota: the member who is on call.'),
    fallback: w.optional(
      w.object({ receiver: w.text, after: w.number, activeSince: w.optional(w.text) }),
      '`after` is in milliseconds. `activeSince` is present while the fallback stands in.',
    ),
    rateLimit: w.optional(w.object({ notifications: w.number, per: w.number }), '`per` is in milliseconds.'),
    digest: w.optional(w.object({ alerts: w.number, dueAt: w.text }), 'Present while alerts wait for a digest.'),
    integrations: w.list(
      w.object({
        name: w.text,
        index: w.number,
        isUnused: w.optional(v.literal(true), 'Present if nothing can be sent to its receiver, because no route uses it.'),
        lastSent: w.optional(w.object({ at: w.time, groupKey: w.text })),
        lastSentByOther: w.optional(w.object({ at: w.time, groupKey: w.text }), 'The last success of another replica. `lastSent` and `lastFailed` are only about this one.'),
        lastTested: w.optional(w.object({ at: w.time }), 'The last test that has succeeded.'),
        failedTest: w.optional(w.object({ at: w.time, error: w.text }), 'The last test, if it has failed, and the destination has not changed since.'),
        lastChanged: w.optional(w.object({ at: w.time }), 'The last reload that has changed its destination after a failure of the receiver.'),
        lastFailed: w.optional(
          w.object({
            at: w.time,
            groupKey: w.text,
            error: w.text,
            reason: w.optional(w.text, 'The `reason` label of alertmanager_notifications_failed_total. Absent while the server retries the notification.'),
            isPartial: w.optional(v.literal(true), 'Present if the notification was sent, but without one of its recipients or fields.'),
          }),
          'A successful test removes it, and so does a reload that changes the destination.',
        ),
      }),
    ),
  },
)
export type WireReceiverRecord = w.Json<typeof WireReceiverRecord>

const routeFields = w.object({
  index: w.about(w.number, 'The number of the route in the tree. Children are numbered before their parent.'),
  line: w.about(w.number, 'The line of the configuration file at which the route begins.'),
  part: w.optional(w.text, 'The included file or the resource that contains the route. Absent for the main file. In a resource, `line` is 0.'),
  id: w.about(w.text, 'An identifier that is unique in the tree. Groups refer to their route by this id.'),
  key: w.about(w.text, 'The matchers of all routes from the root to this route. The key of each group of this route begins with this text.'),
  receiver: w.text,
  groupBy: w.list(w.text),
  groupByAll: w.boolean,
  groupWait: w.number,
  groupInterval: w.number,
  repeatInterval: w.number,
  notifyResolvedWhenMuted: w.about(w.boolean, 'Whether receivers are also notified when suppressed alerts resolve.'),
  escalate: w.about(w.list(w.object({ after: w.number, receiver: w.text })), 'The receivers that are notified if no one acknowledges an alert in time.'),
  muteTimeIntervals: w.list(w.text),
  activeTimeIntervals: w.list(w.text),
  labels: w.map(w.text),
  matchers: w.list(WireMatcher),
  continue: w.boolean,
})
export type WireRoute = w.Json<typeof routeFields> & { readonly routes: readonly WireRoute[] }
export const WireRoute: v.GenericSchema<WireRoute> = w.component('Route', 'A route, including the settings that it inherits from its parents. Durations are in milliseconds.', {
  ...routeFields.entries,
  routes: w.list(v.lazy(() => WireRoute)),
})

export const WireRange = w.component('Range', 'A range that includes both ends.', { begin: w.number, end: w.number })
export type WireRange = w.Json<typeof WireRange>

export const WireTimeInterval = w.component(
  'TimeInterval',
  'A time interval. It is active when each of its fields has a range that contains the current time. An absent field matches any time, and an empty list matches none.',
  {
    times: w.optional(w.list(w.object({ startMinute: w.number, endMinute: w.number })), 'In minutes since midnight; the end is exclusive.'),
    weekdays: w.optional(w.list(WireRange), 'Sunday is 0.'),
    daysOfMonth: w.optional(w.list(WireRange), 'The first day is 1. Negative numbers count from the end of the month, where -1 is the last day.'),
    months: w.optional(w.list(WireRange)),
    years: w.optional(w.list(WireRange)),
    location: w.optional(w.text, 'The IANA name of the time zone; absent means UTC.'),
    recurrence: w.optional(w.object({ rrule: w.text, start: w.text, duration: w.number }), 'Shifts that repeat. The duration is in milliseconds of the local clock.'),
  },
)
export type WireTimeInterval = w.Json<typeof WireTimeInterval>

export const WireNamedIntervals = w.component('NamedIntervals', 'A named time interval. It is active when at least one of its `intervals` is active.', {
  name: w.text,
  intervals: w.list(WireTimeInterval),
})
export type WireNamedIntervals = w.Json<typeof WireNamedIntervals>

export const WireRoutes = w.component('Routes', 'The response of GET /api/tocsin/v1/routes: the route tree and the time intervals.', {
  route: WireRoute,
  timeIntervals: w.list(WireNamedIntervals),
})
export type WireRoutes = w.Json<typeof WireRoutes>

export const WireAlertChanges = w.component(
  'AlertChanges',
  'How many alerts fired, resolved, or changed in another way. A resend that only moves the end of an alert is not counted.',
  { fired: w.number, resolved: w.number, changed: w.number },
)
export type WireAlertChanges = w.Json<typeof WireAlertChanges>

export const WireChange = w.component(
  'Change',
  'The data of a `change` event of GET /api/tocsin/v1/live. It summarizes all changes within a quarter of a second. To continue a stream, the client sends the id of the last event as the header Last-Event-ID or the parameter `after`. When the server cannot send all missed changes, it sends a `start-over` event without data, and the client should load everything again.',
  {
    now: w.about(w.time, "The server's time."),
    alerts: w.optional(WireAlertChanges),
    rotas: w.optional(w.boolean, 'Present if an override has changed, or another member of a rota is on call.'),
    schedules: w.optional(w.number, 'How many changes of schedules there were.'),
    silences: w.optional(
      w.object({
        count: w.number,
        ids: w.about(w.list(w.text), 'The ids of the changed silences; empty when more than 50 silences have changed.'),
      }),
    ),
    acknowledgements: w.optional(v.literal(true), 'Present when an acknowledgement was made or has ended early.'),
    escalations: w.optional(v.literal(true), 'Present when the next escalation step of an alert has changed.'),
    deadLetters: w.optional(v.literal(true), 'Present when the dead letters have changed.'),
    groups: w.optional(w.number, 'How many groups were opened, flushed or closed.'),
    notifications: w.optional(w.object({ sent: w.number, failed: w.number })),
    config: w.optional(v.union([w.object({ loaded: v.literal(true) }), w.object({ loaded: v.literal(false), error: w.text })])),
    cluster: w.optional(v.literal(true), 'Present when a replica has joined or left the cluster, a clock has turned out to be wrong, or requests to Kubernetes fail or recover.'),
  },
)
export type WireChange = w.Json<typeof WireChange>
