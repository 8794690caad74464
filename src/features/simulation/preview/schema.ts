// The JSON of /api/tocsin/v1/receivers/preview, and of `tocsin receiver preview --output=json`.

import * as v from 'valibot'
import * as w from '../../../api/wire.ts'

export const WirePreviewMessage = w.component('PreviewMessage', 'What one integration would send, without secrets.', {
  integration: w.about(w.text, 'Such as `slack[0]`.'),
  fields: w.about(
    w.list(
      w.object({
        path: w.text,
        value: w.text,
        whole: w.optional(
          w.text,
          'The text before it was shortened to the limit of the service. Absent if it was not.',
        ),
      }),
    ),
    'The values in its requests by their paths, such as `attachments.0.title`. A mail has its headers in lower case, `text` and `html`. Empty if it sends nothing.',
  ),
  error: w.optional(w.text, 'Why the message, or a part of it, could not be composed.'),
})
export type WirePreviewMessage = w.Json<typeof WirePreviewMessage>

export const WirePreview = w.component('Preview', 'What a receiver would be sent about one group, in four cases.', {
  receiver: w.text,
  receivers: w.about(w.list(w.text), 'All receivers of the configuration that have integrations.'),
  source: w.about(v.picklist(['firing', 'history', 'samples']), 'Where the alerts are from.'),
  group: w.about(w.map(w.text), 'The labels of the group.'),
  alerts: w.about(w.number, 'How many alerts the first case has, at most 100.'),
  isForeign: w.about(v.boolean(), 'Whether the matchers have chosen alerts that no route sends to the receiver.'),
  hasCopy: w.about(v.boolean(), 'Whether the group has only one alert, so that the second is an altered copy.'),
  missing: w.about(
    w.list(w.text),
    'What the templates read, and no real alert of the receiver has, such as `.Labels.team`.',
  ),
  hints: w.about(w.list(w.text), 'What is probably wrong with the messages, and what to do.'),
  cases: w.list(
    w.object({
      name: v.picklist(['several', 'one', 'partly resolved', 'resolved']),
      messages: w.list(WirePreviewMessage),
    }),
  ),
})
export type WirePreview = w.Json<typeof WirePreview>
