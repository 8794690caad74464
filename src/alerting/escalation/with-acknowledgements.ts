// Adds to a message who has acknowledged its alerts, and the link to do so. That happens at each attempt, so it is also
// true of a retry or a digest.

import type { AttemptResult, Integration } from '../../integrations/integration.ts'
import { truncateRunes } from '../../integrations/rendering/truncate.ts'
import { withoutMarkup, withoutMentions } from '../../model/acknowledgement.ts'
import { type Alert, isResolvedAt } from '../../model/alert.ts'
import { alertNameLabel } from '../../model/labels/label-set.ts'
import { withMarks } from '../../model/marks.ts'
import { digestName, isNoticeAlert } from '../../model/notice.ts'
import type { Delivery } from '../../model/notification.ts'
import type { Instant } from '../../model/time/instant.ts'
import { type Chunked, runChunked } from '../../platform/event-loop/chunked.ts'
import type { AcknowledgementStore } from '../acknowledgements/acknowledgement-store.ts'
import { acknowledgePath } from './acknowledge-link.ts'

interface Sources {
  readonly acknowledgements: Pick<AcknowledgementStore, 'find'>
  /** Undefined if the receiver has no `acknowledge_links`. */
  readonly externalURL: (() => string) | undefined
}

/** More names, or longer notes, would take the room of the alerts in a short message. */
const maxNames = 3
const maxNoteLength = 200

/** Returns an integration whose deliveries have `acknowledgeURL` and `acknowledgedBy` where these apply. */
export function withAcknowledgements(
  integration: Integration,
  { acknowledgements, externalURL }: Sources,
): Integration {
  return {
    ...integration,
    hasLinks: externalURL !== undefined,
    send(plain, signal, onComposing) {
      const { notification, alerts } = plain
      const delivery =
        externalURL && alerts.some((alert) => canBeAcknowledged(alert, plain))
          ? { ...plain, acknowledgeURL: externalURL() + acknowledgePath(notification) }
          : plain
      return alerts.some(({ labels }) => acknowledgements.find(labels.fingerprint))
        ? runChunked(withAuthors(delivery, acknowledgements)).then(async (marked) =>
            withOriginals(await integration.send(marked, signal, onComposing), alerts),
          )
        : integration.send(delivery, signal, onComposing)
    },
  }
}

/** The caller compares `leftOut` with its own alerts by identity, so the marked copies are replaced by these. */
function withOriginals(result: AttemptResult, alerts: readonly Alert[]): AttemptResult {
  const leftOut = new Set(result.leftOut?.map(({ labels }) => labels))
  return leftOut.size === 0 ? result : { ...result, leftOut: alerts.filter(({ labels }) => leftOut.has(labels)) }
}

function canBeAcknowledged(alert: Alert, { notification: { path, now } }: Delivery): boolean {
  const isTocsins = path.kind === 'notice' || isNoticeAlert(alert) || alert.labels.get(alertNameLabel) === digestName
  return !isTocsins && !isResolvedAt(alert, now)
}

function* withAuthors(delivery: Delivery, acknowledgements: Sources['acknowledgements']): Chunked<Delivery> {
  const alerts = [...delivery.alerts]
  const authors: string[] = []
  const notes = new Set<string>()
  let firing = 0
  let acknowledgedUntil: Instant | undefined
  for (const [index, alert] of alerts.entries()) {
    if (!canBeAcknowledged(alert, delivery)) continue
    firing++
    const acknowledgement = acknowledgements.find(alert.labels.fingerprint)
    if (acknowledgement === undefined) continue
    const author = withoutMarkup(acknowledgement.createdBy)
    authors.push(author)
    const { endsAt } = acknowledgement
    if (endsAt !== undefined) acknowledgedUntil = Math.min(endsAt, acknowledgedUntil ?? endsAt)
    if (acknowledgement.comment !== '' && notes.size < maxNames) notes.add(acknowledgement.comment)
    alerts[index] = withMarks(alert, { acknowledgedBy: author })
    yield 'short'
  }
  if (authors.length === 0) return delivery
  const names = [...new Set(authors)]
  const listed = names.slice(0, maxNames).join(', ') + (names.length > maxNames ? ', …' : '')
  const share = authors.length < firing ? ` (${authors.length} of ${firing} alerts)` : ''
  const note = truncateRunes([...notes].join('; ').replace(/\s+/g, ' ').trim(), maxNoteLength)
  return {
    ...delivery,
    alerts,
    acknowledgedBy: listed + share,
    acknowledgedNote: withoutMentions(note),
    acknowledgedUntil,
  }
}
