// The history can have an acknowledgement before the firing that it is about. An alert that joins an acknowledged group
// is acknowledged while it is being stored, and a replica can get the acknowledgement before the alert.

import { type Instant, minute } from '../../model/time/instant.ts'

/** Whether an acknowledgement that was recorded while its alert did not fire belongs to the next firing. */
export function isEarlyAcknowledgement(acknowledgedAt: Instant | undefined, firedAt: Instant): boolean {
  return acknowledgedAt !== undefined && firedAt - acknowledgedAt <= minute
}
