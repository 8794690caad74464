// Builds the summary of a digest: its first alert, which counts and names the alerts that follow. The functions are
// pure.

import { type Alert, compareAlerts, isResolvedAt } from '../../../model/alert.ts'
import { alertNameLabel, commonTo, LabelSet } from '../../../model/labels/label-set.ts'
import { escalationAnnotations, withMarksOfAnnotations } from '../../../model/marks.ts'
import { digestName } from '../../../model/notice.ts'
import { type Notification, namedReceiver } from '../../../model/notification.ts'
import { zeroTimestamp } from '../../../model/time/instant.ts'
import { timestampOf } from '../../../model/time/timestamp.ts'

/** The summary lists at most this many names of firing alerts, and at most this many names of resolved alerts. */
const maxNames = 20

/**
 * Returns the digest with an updated summary, followed by the `listed` alerts. If `listed` is empty, the result has no
 * alerts, not even a summary. The summary fires only if a listed alert fires, because a firing summary opens an
 * incident.
 */
export function withListedAlerts(digest: Notification, listed: readonly Alert[]): Notification {
  const { now, path, digestOf } = digest
  const [previous] = digest.alerts
  if (previous === undefined || listed.length === 0) return { ...digest, alerts: [] }
  const { firing = [], resolved = [] } = Object.groupBy(listed, (alert) =>
    isResolvedAt(alert, now) ? 'resolved' : 'firing',
  )
  const lists = [
    ...(firing.length > 0 ? [namesOf(firing)] : []),
    ...(resolved.length > 0 ? [`resolved: ${namesOf(resolved)}`] : []),
  ]
  // Templates may choose a channel or a priority by the common labels, so the summary gets the labels that all listed
  // alerts share.
  const common = commonTo(listed.map(({ labels }) => labels)).toJSON()
  // Default titles take [ESCALATED …] from the common annotations, so the summary also gets the escalation annotations
  // that all listed alerts share.
  const marks = commonTo(
    listed.map(({ annotations }) => annotations.only(Object.values(escalationAnnotations))),
  ).toJSON()
  // The resolution of a digest goes to whoever has accepted it, who may be a fallback.
  const limited = path.kind === 'digest' ? digestOf?.receiver : namedReceiver(digest)
  const summary = withMarksOfAnnotations({
    ...previous,
    labels: LabelSet.fromRecord({ ...common, alertname: digestName }),
    annotations: LabelSet.fromRecord({
      ...marks,
      summary: `Alerts that the rate limit of ${limited} has held back: ${firing.length} firing, ${resolved.length} resolved`,
      description: lists.join('; '),
    }),
    endsAt: firing.length > 0 ? zeroTimestamp : timestampOf(now),
  })
  return { ...digest, alerts: [summary, ...[...byName(listed).values()].flatMap((named) => named.sort(compareAlerts))] }
}

/**
 * Returns the summary for the message that will close a digest after all `firing` alerts have resolved. The result
 * keeps the labels of `summary`, which is the last summary that was sent.
 */
export function closingSummary(summary: Alert, firing: readonly Alert[]): Alert {
  const texts = { summary: 'The alerts of this digest have resolved', description: namesOf(firing) }
  return { ...summary, annotations: LabelSet.fromEntries([...summary.annotations, ...Object.entries(texts)]) }
}

function namesOf(alerts: readonly Alert[]): string {
  const names = [...byName(alerts)]
    .sort(([, one], [, other]) => other.length - one.length)
    .map(([name, { length }]) => `${name} (${length})`)
  return names.slice(0, maxNames).join(', ') + (names.length > maxNames ? ', …' : '')
}

/** Groups alerts by their names, in the order of the names. */
function byName(alerts: readonly Alert[]): ReadonlyMap<string, Alert[]> {
  const groups = Map.groupBy(alerts, ({ labels }) => labels.get(alertNameLabel))
  return new Map([...groups].sort(([one], [other]) => (one < other ? -1 : 1)))
}
