// Sends notifications over HTTP. Most integrations make one request for each notification. One function builds the
// request, and another one classifies the response as sent, to be retried, or failed.

import type { FailureReason } from '../../model/notification.ts'
import { formatGoDuration } from '../../model/time/duration.ts'
import { type Duration, second } from '../../model/time/instant.ts'
import type { Clock } from '../../platform/event-loop/clock.ts'
import { abortReason } from '../../platform/network/abort-reason.ts'
import { parseResponseObject } from '../../platform/network/http-client/response-object.ts'
import type { HttpFailure, HttpRequest, HttpResponse } from '../../platform/network/network.ts'
import { secretsIn, secretsOfUrl } from '../../platform/network/secrets/find-secrets.ts'
import { redact } from '../../platform/network/secrets/redact.ts'
import type { Attempt, Compose, Send, SendResult } from '../contract.ts'
import type { EntryConfig } from '../entry-members.ts'
import { withAdvice } from '../with-advice.ts'
import { classifyByStatus } from './classify-response.ts'
import { adviceFor, lineBreakAdvice, lossByRedirect } from './http-advice.ts'

/**
 * How many characters of a body are searched for secrets and quoted in errors. Searching longer bodies would take too
 * long.
 */
const maxQuotedBody = 65_536

/** A proxy answers with these if it has no response from the service. 524 is Cloudflare's timeout. */
const gatewayFailures: readonly number[] = [502, 504, 524]

/** The outcome of one request. `response` is undefined if the network failed. */
export interface RequestOutcome {
  readonly result: SendResult
  readonly response?: HttpResponse
}

/** How to classify responses, and how to name the integration in errors. */
export interface ResponseHandling<C> {
  /** The integration's name, which appears in the error after a timeout. */
  readonly name: string
  /** Classifies a response. The default is classifyByStatus. */
  readonly classify?: (response: HttpResponse, config: C) => SendResult
  /**
   * Returns what to do about a failure that only this integration knows. Otherwise, the advice follows from the status.
   */
  readonly advise?: (response: HttpResponse, config: C) => string | undefined
  /**
   * The failure reasons for a request that the network has failed, and for one that the configured timeout has ended.
   * Default: `other`.
   */
  readonly reasons?: { readonly network: FailureReason; readonly timeout: FailureReason }
}

/**
 * Creates the functions of an integration that makes one request for each notification.
 * @param options.request builds the request. It may read files, and may throw an IntegrationError.
 */
export function overHttp<C extends EntryConfig>(
  options: ResponseHandling<C> & { readonly request: Compose<C, HttpRequest> },
): { readonly compose: Compose<C, HttpRequest>; readonly send: Send<C, HttpRequest> } {
  return {
    compose: options.request,
    send: async (attempt, request) => (await sendOnce(attempt, request, options)).result,
  }
}

/**
 * Makes one request and classifies the response. Integrations that need several requests for one notification call this
 * function for each. The error in the result contains no secrets of the request.
 */
export async function sendOnce<C extends EntryConfig>(
  attempt: Pick<Attempt<C>, 'clock' | 'config' | 'request' | 'signal'>,
  request: HttpRequest,
  handling: ResponseHandling<C>,
): Promise<RequestOutcome> {
  const { classify = classifyByStatus() } = handling
  const timeout = startTimeout(attempt.clock, attempt.config.timeout ?? 0, attempt.signal)
  try {
    const response = await attempt.request(request, timeout.signal)
    if (response.status === undefined) {
      const result = networkFailure(response, { ...handling, attempt, timeout })
      const error = redact(result.error, secretsOf(request)) + lineBreakAdvice(result.error, attempt.config)
      return { result: { ...result, error } }
    }
    const result = classify(response, attempt.config)
    if (result.sent) {
      const loss = lossByRedirect(response, attempt.config)
      // A service that has moved may act on the GET, as a heartbeat does. A login page never does, so the fallback has
      // to take over.
      if (loss && response.redirect?.kind === 'login')
        return { result: { ...loss, sent: false, retry: false }, response }
      return { result: loss ? { ...result, problems: [loss, ...(result.problems ?? [])] } : result, response }
    }
    // Some integrations read the outcome from the body. If the body is incomplete, the outcome is unknown, and the
    // notification is retried.
    const isUnknown = response.isIncomplete === true && response.status >= 200 && response.status < 300
    if (isUnknown) {
      const error = 'incomplete response'
      return { result: { ...result, retry: true, reason: 'other', error, mayHaveArrived: true }, response }
    }
    const secrets = [...secretsIn(attempt.config), ...secretsOf(request), ...(response.secrets ?? [])]
    // The error quotes only the beginning of the body. This quote may end in the middle of a secret, and `redact` would
    // not find half a secret. So the secrets are removed from the body first, and `classify` builds the error from the
    // redacted body. The rest of the result comes from the original body, because it may depend on a word that `redact`
    // removes.
    const body = redact(response.body.slice(0, maxQuotedBody), secrets)
    const quoted = classify({ ...response, body }, attempt.config)
    const error = redact(quoted.sent ? result.error : quoted.error, secrets)
    const advice = handling.advise?.(response, attempt.config) ?? adviceFor(response, attempt.config)
    const advised = {
      ...result,
      error: withAdvice(error, advice),
      ...(gatewayFailures.includes(response.status) && { mayHaveArrived: true as const }),
    }
    const isInMilliseconds = response.status === 429 && countsMilliseconds(request, response)
    const after = isInMilliseconds && result.after && Math.ceil(result.after / second / second) * second
    return { result: after ? { ...advised, after } : advised, response }
  } finally {
    timeout.cancel()
  }
}

/**
 * Whether `Retry-After` is in milliseconds. Discord's API has that before version 8, and so for the URLs without a
 * version that it hands out (discord/discord-api-docs#2360). Slack's integration and webhooks post to such URLs too.
 * A proxy in front of Discord counts seconds (discord/discord-api-docs#1463), so the body must be Discord's own.
 */
function countsMilliseconds({ url }: HttpRequest, { body, headers }: HttpResponse): boolean {
  const { retry_after: inBody, global, message } = parseResponseObject(body) ?? {}
  if (typeof inBody !== 'number' || (global ?? message) === undefined) return false
  const inHeader = Number(headers['retry-after'])
  // A header of 2 beside 1.618 or 1618 in the body is in seconds.
  return /\/api\/(?:v[1-7]\/)?webhooks\/\d+\//.test(url) && (inHeader === inBody || inHeader > inBody + 1)
}

function secretsOf(request: HttpRequest): readonly string[] {
  return [...secretsOfUrl(request.url), ...(request.secrets ?? [])]
}

/**
 * Returns the result of a request without a response. Like Alertmanager, Tocsin always retries such a request. If the
 * integration's own timeout has aborted it, the reason is `other` by default, because Alertmanager reports
 * `contextDeadlineExceeded` only if the time for the whole flush has run out (notify/retry_stage.go).
 */
function networkFailure<C extends EntryConfig>(
  failure: HttpFailure,
  {
    name,
    reasons,
    attempt,
    timeout,
  }: ResponseHandling<C> & { attempt: Pick<Attempt<C>, 'config' | 'signal'>; timeout: AttemptTimeout },
): Extract<SendResult, { sent: false }> {
  const { signal, config } = attempt
  const isOwnTimeout = !signal.aborted && timeout.signal.aborted
  const cause = isOwnTimeout ? `: configured ${name} timeout reached (${formatGoDuration(config.timeout ?? 0)})` : ''
  const own = signal.aborted ? undefined : reasons?.[isOwnTimeout ? 'timeout' : 'network']
  const result = { sent: false, retry: true, reason: own ?? abortReason(signal), error: failure.error + cause } as const
  return failure.isUnsent ? result : { ...result, mayHaveArrived: true }
}

interface AttemptTimeout {
  /** Aborts when the attempt's signal aborts, or when the timeout has passed. */
  readonly signal: AbortSignal
  cancel(): void
}

function startTimeout(clock: Clock, timeout: Duration, signal: AbortSignal): AttemptTimeout {
  if (timeout <= 0) return { signal, cancel: () => {} }
  const own = new AbortController()
  const timer = clock.at(clock.now() + timeout, () => own.abort(new DOMException('timed out', 'TimeoutError')))
  return { signal: AbortSignal.any([signal, own.signal]), cancel: () => timer.cancel() }
}
