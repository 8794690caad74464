// The JSON of /api/tocsin/v1/acknowledgements.

import * as v from 'valibot'
import { comment } from '../../api/tocsin/comment.ts'
import { fingerprints } from '../../api/tocsin/fingerprints.ts'
import * as w from '../../api/wire.ts'
import { parseTimestamp } from '../../model/time/timestamp.ts'

export const WireAcknowledgement = w.component('Acknowledgement', 'Says that someone is working on a firing alert.', {
  fingerprint: w.text,
  labels: w.map(w.text),
  createdBy: w.text,
  comment: w.text,
  createdAt: w.text,
  endsAt: w.optional(w.time, 'Absent if it lasts until the alert resolves.'),
  group: w.optional(w.boolean, 'Present if the alerts that join its group are acknowledged too.'),
  kept: w.optional(w.boolean, 'Present in the response to a change that has left it alone, because of `keepOthers`, or because it is newer than the time in `X-Tocsin-Based-On`.'),
})
export type WireAcknowledgement = w.Json<typeof WireAcknowledgement>

export const badEnd = 'endsAt must be a time in the future, written like 2026-01-31T12:00:00Z'

export const WirePostableAcknowledgement = w.component('PostableAcknowledgement', 'The body of POST /api/tocsin/v1/acknowledgements.', {
  fingerprints: w.about(fingerprints, 'The fingerprints of alerts. Those that are not firing are left out.'),
  createdBy: w.optional(v.fallback(w.text, ''), 'Required unless the client is authenticated. Then its name is used instead.'),
  comment: w.optional(comment, 'A note.'),
  endsAt: w.optional(
    w.parsed((text) => parseTimestamp(text)?.at, badEnd),
    'When repeats resume, even if the alert is still firing. By default, after `acknowledgement_defaults.duration`, or never.',
  ),
  group: w.optional(w.boolean, 'Whether it also covers the other alerts of their groups, and those that join until `endsAt`, unless they are more severe. Needs `endsAt`.'),
  keepOthers: w.optional(w.boolean, 'Whether to leave the acknowledgements of other people alone. By default, they are replaced.'),
})
export type WirePostableAcknowledgement = w.Json<typeof WirePostableAcknowledgement>

/** What acknowledgements add to GET /api/tocsin/v1/operation. */
export const WireAcknowledgementDefaults = w.object({
  acknowledgementSeconds: w.optional(w.number, 'How long an acknowledgement without `endsAt` lasts. Absent if it lasts until the alert resolves.'),
})
export type WireAcknowledgementDefaults = w.Json<typeof WireAcknowledgementDefaults>

export const WireExplainedAcknowledgement = w.object({
  acknowledgement: w.optional(WireAcknowledgement, 'Present if the alert is acknowledged. For a time in the past, `history` has this.'),
})
export type WireExplainedAcknowledgement = w.Json<typeof WireExplainedAcknowledgement>
