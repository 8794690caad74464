// The entries of the history about acknowledgements, requests to escalate, rotas, dead letters and tests of receivers.

import type { Listeners } from '../../model/events/event-bus.ts'
import { integrationFields } from '../../model/integration-name.ts'
import { second } from '../../model/time/instant.ts'
import { timestampOf } from '../../model/time/timestamp.ts'
import type { Clock } from '../../platform/event-loop/clock.ts'
import type { EntryFields, HistoryKind } from './history-entry.ts'

/** Returns the listeners that call `record` for each such event. */
export function recordInterventions(
  record: (kind: HistoryKind, fields: EntryFields) => void,
  clock: Pick<Clock, 'now'>,
): Listeners {
  return {
    'alert acknowledged': ({ type, fingerprint, acknowledgement: { createdBy, createdAt, comment, endsAt } }) => {
      const end = endsAt !== undefined && { endsAt: timestampOf(endsAt).text }
      const earlier = createdAt < clock.now() - second && { acknowledgedAt: timestampOf(createdAt).text }
      record(type, { alerts: [{ fingerprint }], details: { createdBy, comment, ...end, ...earlier } })
    },
    'acknowledgement ended': ({ type, fingerprint, acknowledgement: { createdBy }, author }) =>
      record(type, { alerts: [{ fingerprint }], details: { createdBy, ...(author !== undefined && { author }) } }),
    'escalation requested': ({ type, receiver, fingerprints, author, comment }) =>
      record(type, {
        receiver,
        alerts: fingerprints.map((fingerprint) => ({ fingerprint })),
        details: { author, ...(comment && { comment }) },
      }),
    'override changed': ({
      change,
      author,
      override: { receiver, by: replacedBy, createdBy, comment, startsAt, endsAt },
    }) => {
      const period = { startsAt: timestampOf(startsAt).text, endsAt: timestampOf(endsAt).text }
      record(`override ${change}`, {
        receiver,
        details: { replacedBy, createdBy, ...(comment && { comment }), ...period, ...(author && { author }) },
      })
    },
    'shift began': ({ type, rota, receiver }) => record(type, { receiver, details: { rota } }),
    'rota edited': ({ type, rota, rotation }) =>
      record(type, { receiver: rota, details: { rota, ...(rotation && { rotation }) } }),
    'dead letter handled': ({ action, integration, groupKey, fingerprints, author }) => {
      const alerts = fingerprints.map((fingerprint) => ({ fingerprint }))
      record(`dead letter ${action}`, {
        ...integrationFields(integration),
        groupKey,
        alerts,
        ...(author && { details: { author } }),
      })
    },
    'receiver tested': ({ type, integration, error, author }) =>
      record(type, {
        ...integrationFields(integration),
        details: { ...(error && { error }), ...(author && { author }) },
      }),
  }
}
