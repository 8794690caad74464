// Adds to the explanation of an alert who has acknowledged it, and which dead letters contain it.

import type { LabelSet } from '../../../model/labels/label-set.ts'
import type { Instant } from '../../../model/time/instant.ts'
import type { ApiDeps } from '../../api-deps.ts'
import { acknowledgedText } from '../history-text.ts'
import type { WireExplanation } from '../schema.ts'
import { wireAcknowledgement } from './acknowledgement-handlers.ts'
import { wireDeadLetter } from './dead-letter-handlers.ts'

/** Returns fields of the explanation, and sentences for its summary. */
export function explainActions(
  deps: Pick<ApiDeps, 'acknowledgements' | 'deadLetters'>,
  { labels, at }: { readonly labels: LabelSet; readonly at: Instant },
): Pick<WireExplanation, 'acknowledgement' | 'deadLetters'> & { readonly sentences: readonly string[] } {
  const found = deps.acknowledgements.find(labels.fingerprint, at)
  const acknowledgement = found && wireAcknowledgement(labels, found)
  const deadLetters = deps.deadLetters
    .list()
    .filter(({ notification }) => notification.alerts.some((alert) => alert.labels.fingerprint === labels.fingerprint))
    .map(wireDeadLetter)
  const sentences = deadLetters.map(
    ({ id, receiver, integration: { name, index } }) =>
      `What ${name}[${index}] of ${receiver} refused is kept as the dead letter ${id}.`,
  )
  if (acknowledgement !== undefined) sentences.push(acknowledgedText(acknowledgement))
  return { sentences, ...(acknowledgement && { acknowledgement }), ...(deadLetters.length > 0 && { deadLetters }) }
}
