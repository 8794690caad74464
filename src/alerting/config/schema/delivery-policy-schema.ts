// The keys of a receiver for its fallback and its rate limit.

import type { DeliveryPolicy } from '../../../model/delivery-policy.ts'
import { type Duration, day, minute, second } from '../../../model/time/instant.ts'
import { member, optional } from '../../../platform/schema/field.ts'
import { integer } from '../../../platform/schema/fields/number-fields.ts'
import { type Decoded, object, type ReportIssueIn } from '../../../platform/schema/fields/object.ts'
import { duration, text } from '../../../platform/schema/fields/text-fields.ts'

const defaultFallbackAfter: Duration = 2 * minute

const rateLimitMembers = {
  notifications: member(
    integer(),
    'How many notifications each integration may send in each `per` period. At least 1.',
  ),
  per: member(
    duration,
    'The period in which notifications are counted, from 1s to 1d. The digest is sent when the period ends.',
  ),
}

const rateLimit = object<typeof rateLimitMembers, Decoded<typeof rateLimitMembers>>('a rate limit', rateLimitMembers, {
  finish(value, report) {
    if (value.notifications < 1)
      report('notifications', 'a rate limit must allow at least one notification', 'Set notifications, such as 10.')
    if (value.per < second || value.per > day)
      report('per', 'the window of a rate limit must be from 1s to 1d', 'Set per, such as 10m.')
    return value
  },
})

export const deliveryPolicyMembers = {
  fallback: member(text, "The receiver to notify while one of this receiver's integrations is failing.", {
    isExtension: true,
  }),
  fallback_after: member(
    optional(duration),
    'How long a notification may remain undelivered before it goes to `fallback`. At least 1s. Defaults to `2m`.',
    { isExtension: true },
  ),
  rate_limit: member(
    optional(rateLimit),
    'Limits the number of notifications. Above the limit, alerts are collected and sent later in a single digest.',
    { isExtension: true },
  ),
}

export type DecodedDeliveryPolicy = Decoded<typeof deliveryPolicyMembers>

/** Reports a `fallback_after` that is too short, or has no effect. */
export function checkFallbackAfter(
  { fallback, fallbackAfter }: DecodedDeliveryPolicy,
  report: ReportIssueIn<typeof deliveryPolicyMembers>,
): void {
  if (fallbackAfter === undefined) return
  if (fallback === '')
    report('fallback_after', 'fallback_after needs a fallback', 'Add fallback with the name of a receiver.')
  else if (fallbackAfter < second)
    report(
      'fallback_after',
      'fallback_after must be at least 1s',
      'Use a value such as 2m, so the receiver has time to respond.',
    )
}

/** Returns the fallback and the rate limit, with their defaults. */
export function deliveryPolicyOf({
  fallback,
  fallbackAfter: after = defaultFallbackAfter,
  rateLimit,
}: DecodedDeliveryPolicy): Omit<DeliveryPolicy, 'name'> {
  return { ...(fallback && { fallback: { receiver: fallback, after } }), ...(rateLimit && { rateLimit }) }
}
