// The JSON of /api/tocsin/v1/dead-letters.

import * as v from 'valibot'
import * as w from '../../api/wire.ts'

export const WireDeadLetter = w.component('DeadLetter', 'The last notification of a group that an integration has refused, or had not accepted when its alerts ended.', {
  id: w.text,
  receiver: w.text,
  integration: w.object({ name: w.text, index: w.number }),
  groupKey: w.text,
  groupLabels: w.map(w.text),
  refusedAt: w.about(w.text, 'When it was first refused with this error.'),
  error: w.text,
  alerts: w.about(w.list(w.object({ labels: w.map(w.text), status: v.picklist(['firing', 'resolved']) })), 'The first five alerts, with the status that they had.'),
  alertCount: w.number,
  truncatedAlerts: w.about(w.number, 'How many of these alerts were not kept, because the notification was too large.'),
  obstacle: w.optional(
    v.picklist(['resolved', 'too large']),
    'Present in the list if it cannot be sent again: its alerts have resolved and the integration has no `send_resolved`, or none of them was kept.',
  ),
  resendingSince: w.optional(w.time, 'Present in the list while this replica waits for the answer to a resend.'),
})
export type WireDeadLetter = w.Json<typeof WireDeadLetter>

export const WireResendResult = w.component('ResendResult', 'The response of POST /api/tocsin/v1/dead-letters/resend.', {
  sent: w.boolean,
  error: w.optional(w.text, 'Why it was not sent.'),
})
export type WireResendResult = w.Json<typeof WireResendResult>

export const WireResend = w.component('Resend', 'The body of POST /api/tocsin/v1/dead-letters/resend.', { id: v.fallback(w.text, '') })
export type WireResend = w.Json<typeof WireResend>

export const WireExplainedDeadLetters = w.object({
  deadLetters: w.optional(w.list(WireDeadLetter), 'The dead letters that contain the alert. Absent if there are none, and for a time in the past.'),
})
export type WireExplainedDeadLetters = w.Json<typeof WireExplainedDeadLetters>
