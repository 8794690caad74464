// The notifications of a test, and whether they are the expected ones.

import { isResolvedAt } from '../../../model/alert.ts'
import { integrationLabel, integrationName } from '../../../model/integration-name.ts'
import { alertNameLabel } from '../../../model/labels/label-set.ts'
import { formatDuration } from '../../../model/time/duration.ts'
import { type Duration, type Instant, second } from '../../../model/time/instant.ts'
import { secretsIn } from '../../../platform/network/secrets/find-secrets.ts'
import { createRedactor } from '../../../platform/network/secrets/redact.ts'
import type { SimulatedAttempt } from '../simulated-integration.ts'
import { type Exclusion, hasExcludedAlerts } from './exclusion.ts'
import { fieldsAt, type MessageFields, messageFields, messageText } from './message-fields.ts'
import type { Expectation } from './test-file-schema.ts'

/** How much of a field a failure quotes, in characters. */
const maxQuoted = 200

/** A notification that was sent, or that has failed. */
export class TestNotification {
  readonly attempt: SimulatedAttempt
  /** Counted from the start of the test, and rounded to seconds. */
  readonly at: Duration
  readonly status: 'firing' | 'resolved'
  /** The `alertname` of each alert, sorted. */
  readonly names: readonly string[]
  /** Undefined unless it is an escalation. */
  readonly escalatedFrom: string | undefined
  readonly #exactlyAt: Duration
  #fields: Promise<MessageFields> | undefined

  constructor(attempt: SimulatedAttempt, start: Instant) {
    const { alerts, notification } = attempt.delivery
    this.attempt = attempt
    this.escalatedFrom = notification.path.step?.from
    this.#exactlyAt = attempt.at - start
    this.at = Math.round(this.#exactlyAt / second) * second
    this.status = alerts.every((alert) => isResolvedAt(alert, notification.now)) ? 'resolved' : 'firing'
    this.names = alerts.map(({ labels }) => labels.get(alertNameLabel)).sort()
  }

  /**
   * Whether the notification is as expected, apart from its text.
   * @param listed `all` if the expectation lists all alerts of the notification, and otherwise what it excludes
   */
  fits(expectation: Expectation, listed: 'all' | Exclusion): boolean {
    const { at, after = 0, before = Number.POSITIVE_INFINITY, status, escalatedFrom, alerts } = expectation
    const time = this.#exactlyAt
    const isInTime = at === undefined ? time >= after && time < before : Math.abs(time - at) < second
    if (!isInTime || !isAddressed(expectation, this.attempt) || (status !== '' && status !== this.status)) return false
    if (escalatedFrom !== '' && escalatedFrom !== this.escalatedFrom) return false
    if (listed !== 'all') return hasExcludedAlerts(this.names, expectation, listed)
    return alerts.length === 0 || alerts.toSorted().join('\0') === this.names.join('\0')
  }

  /** The fields of its message. */
  fields(): Promise<MessageFields> {
    this.#fields ??= messageFields(this.attempt)
    return this.#fields
  }

  /** Says how the message differs from the expected texts. Empty if it does not. */
  async textDifferences({ text, contains }: Expectation): Promise<readonly string[]> {
    if (text.size + contains.length === 0) return []
    const fields = await this.fields()
    const texts = [messageText(this.attempt), ...fields.values()]
    const differences = contains
      .filter((part) => !texts.some((each) => each.includes(part)))
      .map((part) => `it does not contain ${JSON.stringify(part)}`)
    for (const [path, { matches }] of text) {
      const found = fieldsAt(fields, path)
      const [first] = found
      if (first === undefined) differences.push(`it has no field ${path}, only ${[...fields.keys()].join(', ')}`)
      else if (!found.some(([, value]) => matches(value)))
        differences.push(`${path} is ${JSON.stringify(this.#redact(first[1], first[0]).slice(0, maxQuoted))}`)
    }
    return differences
  }

  /** Describes the notification in a line: `at 30s, to pager, by pagerduty, firing, DiskFull (first notification)`. */
  toString(): string {
    const { receiver, integration, delivery, configError, error = configError } = this.attempt
    const by = integrationLabel(integration)
    const names = [...Map.groupBy(this.names, String)].map(([name, { length }]) =>
      length === 1 ? name : `${length}×${name}`,
    )
    const from = this.escalatedFrom === undefined ? '' : ` escalated from ${this.escalatedFrom},`
    const result = error === undefined ? delivery.reason : `failed: ${error}`
    return `at ${formatDuration(this.at)}, to ${receiver}, by ${by},${from} ${this.status}, ${names.join(' ')} (${result})`
  }

  /** The notification in the output of `--output=json`. */
  toJSON(): object {
    const { receiver, integration, delivery, error } = this.attempt
    return {
      at: this.at / second,
      receiver,
      integration: integration.name,
      escalatedFrom: this.escalatedFrom,
      status: this.status,
      reason: delivery.reason,
      alerts: delivery.alerts.map(({ labels }) => labels),
      text: this.#redact(messageText(this.attempt)),
      error,
    }
  }

  #redact(text: string, path?: string): string {
    return createRedactor(secretsIn(this.attempt.integration.config))(text, path)
  }
}

/** Whether an attempt goes to the receiver and the integration that a test names. An empty name stands for all. */
export function isAddressed(
  { receiver, integration }: Pick<Expectation, 'receiver' | 'integration'>,
  attempt: Pick<SimulatedAttempt, 'receiver' | 'rota' | 'integration'>,
): boolean {
  return (
    ['', attempt.receiver, attempt.rota].includes(receiver) &&
    [
      '',
      attempt.integration.name,
      integrationName(attempt.integration),
      integrationLabel(attempt.integration),
    ].includes(integration)
  )
}
