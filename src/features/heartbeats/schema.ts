// The fields that heartbeats add to the response of GET /api/tocsin/v1/operation.

import * as w from '../../api/wire.ts'

export const WireHeartbeats = w.object({
  heartbeats: w.optional(
    w.list(
      w.object({
        name: w.text,
        matchers: w.list(w.text),
        expectEvery: w.about(w.number, 'In milliseconds.'),
        lastReceived: w.optional(w.text),
        isMissing: w.boolean,
        isSilenced: w.optional(w.boolean, 'Present if it is missing, and its alert is silenced.'),
      }),
    ),
    'The heartbeats that the server expects. Absent if there are none.',
  ),
  outboundHeartbeat: w.optional(
    w.object({ interval: w.number, lastSent: w.optional(w.time), problem: w.optional(w.text) }),
    'The heartbeat that the server sends every `interval` milliseconds. `problem` says why the last one has failed or was withheld.',
  ),
})
export type WireHeartbeats = w.Json<typeof WireHeartbeats>
