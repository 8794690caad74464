// The results of notifications, in the format of Tocsin's own API.

import type { DeliveryPolicy, DeliveryState } from '../../model/delivery-policy.ts'
import type { ApiDeps } from '../api-deps.ts'
import type { IntegrationRecord, NotificationResult } from '../read-model/last-results.ts'
import { isoTime } from './iso-time.ts'
import type { WireNotificationResult, WireReceiverRecord } from './schema.ts'

export function wireResult(last: NotificationResult): WireNotificationResult {
  const at = isoTime(last.at)
  const reason = last.reason === undefined ? {} : { reason: last.reason }
  if (last.result === 'sent') {
    const sender = last.sender === undefined ? {} : { sender: last.sender }
    const digest = last.digestAt === undefined ? {} : { digestAt: isoTime(last.digestAt) }
    return { result: 'sent', at, ...reason, ...digest, ...(last.isByOther && { isByOther: true }), ...sender }
  }
  const { result, error, lastSent } = last
  return { result, at, ...reason, error, ...(lastSent === undefined ? {} : { lastSent: isoTime(lastSent) }) }
}

/** GET /api/tocsin/v1/receivers: the receivers in the order of the configuration. */
export function receiverRecords(
  deps: Pick<ApiDeps, 'config' | 'deliveryState' | 'integrationRecord'>,
): readonly WireReceiverRecord[] {
  return deps.config().receivers.map((receiver) => ({
    name: receiver.name,
    ...wirePolicy(receiver, deps.deliveryState(receiver.name)),
    integrations: receiver.integrations.map(({ name, index }) => ({
      name,
      index,
      ...wireRecord(deps.integrationRecord({ receiver: receiver.name, name, index })),
    })),
  }))
}

function wirePolicy(
  { fallback, rateLimit }: DeliveryPolicy,
  { onCall, fallbackSince, digest }: DeliveryState,
): Pick<WireReceiverRecord, 'onCall' | 'fallback' | 'rateLimit' | 'digest'> {
  const activity = fallbackSince !== undefined && { activeSince: isoTime(fallbackSince) }
  return {
    ...(onCall !== undefined && { onCall }),
    ...(fallback && { fallback: { ...fallback, ...activity } }),
    ...(rateLimit && { rateLimit }),
    ...(digest && { digest: { ...digest, dueAt: isoTime(digest.dueAt) } }),
  }
}

function wireRecord({
  lastSent,
  lastSentByOther,
  lastTested,
  failedTest,
  lastChanged,
  lastFailed,
  isUnused,
}: IntegrationRecord): Omit<WireReceiverRecord['integrations'][number], 'name' | 'index'> {
  return {
    ...(isUnused && { isUnused }),
    ...(lastSent === undefined ? {} : { lastSent: { ...lastSent, at: isoTime(lastSent.at) } }),
    ...(lastSentByOther && { lastSentByOther: { ...lastSentByOther, at: isoTime(lastSentByOther.at) } }),
    ...(lastTested && { lastTested: { at: isoTime(lastTested.at) } }),
    ...(failedTest && { failedTest: { ...failedTest, at: isoTime(failedTest.at) } }),
    ...(lastChanged && { lastChanged: { at: isoTime(lastChanged.at) } }),
    ...(lastFailed === undefined ? {} : { lastFailed: { ...lastFailed, at: isoTime(lastFailed.at) } }),
  }
}
