// The notices with which receivers that have `send_acknowledged` learn who is working on their alerts.

import { randomUUID } from 'node:crypto'
import type { AcknowledgementInput } from '../../alerting/acknowledgements/acknowledgement-store.ts'
import type { Alert } from '../../model/alert.ts'
import { alertNameLabel, type LabelSet } from '../../model/labels/label-set.ts'
import { acknowledgedName, type Notice } from '../../model/notice.ts'
import { timestampOf } from '../../model/time/timestamp.ts'

/** How many alerts a notice names. */
const maxListed = 10

/** Returns one notice for each receiver, however many of the alerts it has. */
export function acknowledgementNotices(
  alerts: readonly Alert[],
  { receiversOf, ...input }: AcknowledgementInput & { readonly receiversOf: (labels: LabelSet) => readonly string[] },
): readonly Notice[] {
  const pairs = alerts.flatMap(({ labels }) =>
    [...new Set(receiversOf(labels))].map((receiver) => ({ receiver, labels })),
  )
  return Array.from(
    Map.groupBy(pairs, ({ receiver }) => receiver),
    ([receiver, own]) => ({
      id: `acknowledgement/${randomUUID()}`,
      receiver,
      ...describe(
        own.map(({ labels }) => labels),
        input,
      ),
      path: '/#/alerts',
      topics: own.map(({ labels }) => labels.fingerprint),
    }),
  )
}

function describe(
  alerts: readonly LabelSet[],
  { createdBy, comment, endsAt }: AcknowledgementInput,
): Pick<Notice, 'labels' | 'annotations'> {
  const names = [...new Set(alerts.map((labels) => labels.get(alertNameLabel)))].slice(0, maxListed).join(', ')
  const subject = alerts.length === 1 ? names : `${alerts.length} alerts (${names})`
  const until = endsAt === undefined ? '' : ` until ${timestampOf(endsAt).text}`
  return {
    labels: { alertname: acknowledgedName, acknowledged_alert: names, acknowledged_by: createdBy },
    annotations: {
      summary: `${createdBy} acknowledged ${subject}${until}${comment === '' ? '' : `: ${comment}`}`,
      description: alerts.slice(0, maxListed).join('\n'),
    },
  }
}
