// The alerts that still fire, and of which no notification is going to remind anyone.

import { isoTime } from '../../../api/tocsin/iso-time.ts'
import { LabelSet } from '../../../model/labels/label-set.ts'
import { nameAlerts } from '../../../model/message/subject.ts'
import type { Instant } from '../../../model/time/instant.ts'
import type { WireForgotten, WireNamedAlert } from '../schema.ts'

const maxListed = 100

type Listed = WireForgotten['alerts'][number]

export interface ForgottenAlert extends Pick<Listed, 'cause' | 'createdBy' | 'comment'> {
  readonly labels: LabelSet
  readonly since: Instant
}

/** Lists those that no one has heard of first, and then the oldest. */
export function listForgotten(all: readonly ForgottenAlert[]): WireForgotten {
  const rank = ({ cause }: ForgottenAlert): number => Number(cause === 'acknowledged')
  const alerts = all
    .toSorted((one, other) => rank(one) - rank(other) || one.since - other.since)
    .slice(0, maxListed)
    .map(({ labels, since, ...rest }) => ({ ...namedAlert(labels), since: isoTime(since), ...rest }))
  return { count: all.length, alerts }
}

/** Names an alert as the subject of a readable message does. */
export function namedAlert(labels: LabelSet): WireNamedAlert {
  const { subject } = nameAlerts([{ labels, annotations: LabelSet.empty }], LabelSet.empty)
  return { name: subject, labels: labels.toJSON() }
}
