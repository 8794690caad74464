// The JSON of /api/tocsin/v1/escalations.

import * as v from 'valibot'
import { comment } from '../../api/tocsin/comment.ts'
import { fingerprints } from '../../api/tocsin/fingerprints.ts'
import * as w from '../../api/wire.ts'

/** How many alerts of a link a response describes. */
export const maxListed = 500

const badGroup = 'expected the 32 digits of a link to acknowledge. Was the link cut off?'
export const linkedGroup = v.pipe(v.string(badGroup), v.regex(/^[0-9a-f]{32}$/, badGroup))

const WireNextStep = w.component('NextStep', 'The escalation step for which an alert waits.', {
  receiver: w.text,
  onCall: w.optional(w.text, 'For the link of a group, if the receiver is a rota: the member who is on call at `at`.'),
  at: w.optional(w.time, 'Absent while the alert is acknowledged or suppressed, and if its route goes off duty or a planned silence of it begins before.'),
})

const WireLaterPage = w.component('LaterPage', 'A message that is expected if the alerts stay as they are.', {
  receiver: w.about(w.text, 'For a rota, the member who is on call at `at`.'),
  at: w.time,
})
export type WireLaterPage = w.Json<typeof WireLaterPage>

/** What escalations add to the explanation of an alert. */
export const WireExplainedEscalation = w.object({
  afterAcknowledgement: w.optional(WireLaterPage, 'The first message after the acknowledgement of the alert has ended. Present if a rota hands over before it.'),
})
export type WireExplainedEscalation = w.Json<typeof WireExplainedEscalation>

const onRequest = w.about(w.list(w.text), 'The receivers that POST /api/tocsin/v1/escalations would page now, on all routes.')

export const WireEscalation = w.component('Escalation', 'How far a firing alert has come in the steps of one route.', {
  fingerprint: w.text,
  from: w.about(w.text, 'The receiver of the route.'),
  reached: w.about(w.list(w.text), 'The receivers of the steps that were due.'),
  next: w.optional(WireNextStep, 'Absent after the last step.'),
  onRequest,
})
export type WireEscalation = w.Json<typeof WireEscalation>

export const WireLinkedGroup = w.component('LinkedGroup', 'The alerts to which a link to acknowledge leads, wherever they are routed now. Empty if none fires.', {
  firing: w.about(w.number, 'How many fire, apart from `suppressed`.'),
  suppressed: w.about(w.number, 'How many others fire in the group, but are silenced or inhibited, and were not in its last message.'),
  alerts: w.about(
    w.list(
      w.object({
        fingerprint: w.text,
        labels: w.map(w.text),
        annotations: w.about(w.map(w.text), 'Only its texts and its runbook.'),
        summary: w.text,
        startsAt: w.time,
        isSuppressed: w.optional(w.boolean, 'Present if it has been silenced or inhibited since the message.'),
        acknowledgedBy: w.optional(w.text),
        acknowledgedAt: w.optional(w.time, 'The `createdAt` of its acknowledgement, for `X-Tocsin-Based-On`.'),
        note: w.optional(w.about(w.text, 'The comment of its acknowledgement.')),
        acknowledgedUntil: w.optional(w.time),
      }),
    ),
    `The first ${maxListed} of \`firing\`. Those of \`unacknowledged\` come first, and those of \`outOfBounds\` last.`,
  ),
  unacknowledged: w.about(w.list(w.text), 'The fingerprints of all of `firing` that are not acknowledged, and within the bounds of the caller.'),
  outOfBounds: w.about(w.number, 'How many of `firing` are outside the bounds of the caller.'),
  notified: w.about(w.list(w.object({ receiver: w.text, at: w.time })), 'The receivers that have accepted a message in which one of them fires, and when they last did.'),
  notifiedEarlier: w.about(w.list(w.text), 'Further such receivers, for which the time is no longer known, because their rate limit has held a later message.'),
  next: w.optional(WireNextStep, 'The earliest step that is due unless the alerts are acknowledged.'),
  afterAcknowledgement: w.optional(
    WireLaterPage,
    'The first message after the earliest end of an acknowledgement. Absent if `next` is earlier, and for a group of over 1,000 alerts.',
  ),
  handover: w.optional(
    WireLaterPage,
    'The first message to a member who comes on call. Absent with `next`, if `afterAcknowledgement` is not later, and for a group of over 1,000 alerts.',
  ),
  offDutyAt: w.optional(w.time, 'Present instead of `next` if the route goes off duty before its next step: when it does.'),
  silencedAt: w.optional(w.time, 'Present instead of `next` if a planned silence begins before the next step: when it does.'),
  stoppedBy: w.optional(
    v.picklist(['suppression', 'mute time']),
    'Present instead of `next` if steps follow only after a silence or an inhibition has ended, or after a mute time.',
  ),
  onRequest,
})
export type WireLinkedGroup = w.Json<typeof WireLinkedGroup>

export const WireResolvedAlert = w.component('ResolvedAlert', 'An alert of a link to acknowledge that no longer fires.', {
  fingerprint: w.text,
  labels: w.map(w.text),
  endsAt: w.time,
})
export type WireResolvedAlert = w.Json<typeof WireResolvedAlert>

export const WirePostableEscalation = w.component('PostableEscalation', 'The body of POST /api/tocsin/v1/escalations. It has either `fingerprints` or `link`.', {
  fingerprints: w.optional(fingerprints, 'The fingerprints of alerts.'),
  link: w.optional(linkedGroup, 'The last part of the path of a link. It selects its alerts within the bounds of the caller: those that are not acknowledged, or else all.'),
  onRequest: w.optional(w.list(w.text), 'The `onRequest` that the client has read. If it has changed since, no one is paged.'),
  createdBy: w.optional(w.text, 'Required unless the client is authenticated. Then its name is used instead.'),
  comment: w.optional(comment, 'A note for the step. By default, that of an acknowledgement that ends.'),
})
export type WirePostableEscalation = w.Json<typeof WirePostableEscalation>

export const WireRequestedStep = w.component('RequestedStep', 'An escalation step that is paged on request.', {
  from: w.about(w.text, 'The receiver of the route.'),
  receiver: w.text,
  alsoDue: w.optional(w.list(w.text), 'The receivers of further steps that the request has made due, if there are any.'),
})
export type WireRequestedStep = w.Json<typeof WireRequestedStep>
