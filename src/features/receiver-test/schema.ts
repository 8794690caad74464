// The JSON of /api/tocsin/v1/receivers/test.

import * as v from 'valibot'
import * as w from '../../api/wire.ts'

export const WireTestAttempt = w.component('TestAttempt', 'One notification of a test. Its texts contain no secrets, and are cut after 16,384 characters.', {
  name: w.about(w.text, "The type of the integration, and its index among the receiver's integrations of that type."),
  index: w.number,
  status: v.picklist(['firing', 'resolved']),
  took: w.about(w.number, 'In milliseconds.'),
  error: w.optional(w.text, 'Absent if the service has accepted the whole notification.'),
  isPartial: w.optional(v.literal(true), 'Present if the notification was sent, but without the recipients or fields that `error` names.'),
  payload: w.optional(w.text, 'The body of the request, or the mail.'),
  response: w.optional(w.object({ status: w.number, body: w.text }), 'The HTTP response.'),
})
export type WireTestAttempt = w.Json<typeof WireTestAttempt>

const pairs = w.textMap((map) =>
  map !== undefined && Object.entries(map).every(([name, text]) => name !== '' && typeof text === 'string')
    ? undefined
    : 'labels and annotations must be objects such as {"severity":"critical"}',
)

export const WireReceiverTest = w.component('ReceiverTest', 'The body of POST /api/tocsin/v1/receivers/test.', {
  receiver: w.about(v.string('must be the name of a receiver'), 'Of a rota, the member who is on call is tested.'),
  integration: w.optional(v.string('must be a text such as slack[0]'), 'The only integration to test, such as `slack[0]`. By default, all are tested.'),
  labels: w.optional(pairs, 'Added to those of the sample alert, or in their place.'),
  annotations: w.optional(pairs),
})
export type WireReceiverTest = w.Json<typeof WireReceiverTest>
