// POST /api/v2/alerts.

import { type Alert, isFromRule } from '../../../model/alert.ts'
import { alertNameLabel } from '../../../model/labels/label-set.ts'
import { LabelSetParser } from '../../../model/labels/label-set-parser.ts'
import { shortName } from '../../../model/refusal-period.ts'
import { reportIfBug } from '../../../platform/bug-reports.ts'
import { TickBatcher } from '../../../platform/event-loop/tick-batcher.ts'
import type { ApiDeps } from '../../api-deps.ts'
import { type ApiResponse, emptyResponse, errorResponse } from '../../response/api-response.ts'
import { statusOfFailedWrite } from '../../response/record-responses.ts'
import type { ApiRequest } from '../api-request.ts'
import { parseJsonBody } from '../json-body.ts'
import type { StepRunner } from '../step-runner.ts'
import { AlertBuilder } from './alert-builder.ts'
import { maxObjectMembers, type PostedAlert, PostedAlertParser, partsOf } from './posted-alert-parser.ts'

export class PostAlertsHandler {
  readonly #deps: ApiDeps
  readonly #runner: StepRunner
  readonly #parser: PostedAlertParser
  readonly #builder: AlertBuilder
  readonly #batcher: TickBatcher

  constructor(deps: ApiDeps, runner: StepRunner) {
    const labels = new LabelSetParser()
    this.#deps = deps
    this.#runner = runner
    this.#parser = new PostedAlertParser(labels)
    this.#builder = new AlertBuilder({ store: deps.alerts, labels, mode: deps.options.matcherMode })
    this.#batcher = new TickBatcher(deps.clock)
  }

  /**
   * Stores the valid alerts, and responds after they are on disk. The response has an error message for each invalid
   * alert. Behaves like postAlertsHandler in Alertmanager's api/v2/api.go. A flush sees either all alerts of a request
   * or none, unless the request has more than about a thousand alerts.
   */
  handle(request: ApiRequest): Promise<ApiResponse> {
    return this.#batcher.run(() => this.#runner.run(this.#ingest(request)))
  }

  *#ingest(request: ApiRequest): Generator<void, ApiResponse | Promise<ApiResponse>, void> {
    // One huge alert must not cost the others of its request, which Prometheus would resend together with it.
    const body = yield* parseJsonBody(request.body, 'alerts', { objectMembers: maxObjectMembers, cuts: true })
    if (!body.ok) return body.response
    const posted = yield* this.#parser.parse(body.value)
    if (!posted.ok) return posted.response

    const parts: StoredPart[] = []
    for (const part of partsOf(posted.value)) {
      if (parts.length > 0) yield
      parts.push(this.#store(part))
    }
    return respond(parts)
  }

  #store(posted: readonly PostedAlert[]): StoredPart {
    const { clock, bus } = this.#deps
    const { resolveTimeout } = this.#deps.config().global
    const { valid, invalid, firing } = this.#builder.build(posted, { now: clock.now(), resolveTimeout })
    bus.emit({ type: 'alerts received', firing, resolved: posted.length - firing, apiVersion: 'v2' })
    for (const each of invalid) bus.emit({ type: 'alert invalid', apiVersion: 'v2', ...each })
    const outcome = this.#put(valid).catch((error: unknown) =>
      errorResponse(statusOfFailedWrite(error), reportIfBug(error, 'POST /api/v2/alerts')),
    )
    return { errors: invalid.map(({ reason }) => reason), outcome }
  }

  /**
   * Adds the alerts to the store. If slow regular expressions have to be matched with their labels, waits for the
   * results first. Resolves with the names of the alerts that are lost. Prometheus resends a refused alert, and would
   * count its whole request as failed.
   */
  async #put(alerts: readonly Alert[]): Promise<string[]> {
    const slow = this.#deps.computeSlowMatches(alerts.map(({ labels }) => labels))
    if (slow !== undefined) await slow
    const refused = await this.#deps.alerts.put(alerts)
    return refused.flatMap((alert) => (isFromRule(alert) ? [] : alert.labels.get(alertNameLabel)))
  }
}

/**
 * The result of adding some alerts of a request to the store. The valid alerts are in the store, but may not be on disk
 * yet.
 */
interface StoredPart {
  /** One message for each invalid alert. */
  readonly errors: readonly string[]
  /** Resolves like `#put` when the alerts are on disk, or with the response if they could not be written. */
  readonly outcome: Promise<string[] | ApiResponse>
}

/** How many names of lost alerts a response lists. */
const maxNames = 20

async function respond(parts: readonly StoredPart[]): Promise<ApiResponse> {
  const lost: string[] = []
  for (const { outcome } of parts) {
    const result = await outcome
    if (!Array.isArray(result)) return result
    lost.push(...result)
  }
  const errors = parts.flatMap((part) => part.errors)
  if (lost.length > 0) return errorResponse(429, [describeLoss(lost), ...errors].join('\n'))
  return errors.length === 0 ? emptyResponse : errorResponse(400, errors.join('\n'))
}

function describeLoss(lost: readonly string[]): string {
  const names = [...new Set(lost)]
  const listed = names.slice(0, maxNames).map((name) => shortName(name) || '(no name)')
  const more = names.length > maxNames ? ` and ${names.length - maxNames} more names` : ''
  return `there is not enough memory for ${lost.length} of these alerts: ${listed.join(', ')}${more}. The others were stored. Send the request again later`
}
