// Classifies the response of a webhook by its status, and by the configured conditions on its body.

import type { JsonValue } from '../../formats/go/json.ts'
import { parseResponseJson } from '../../platform/network/http-client/response-object.ts'
import type { HttpResponse } from '../../platform/network/network.ts'
import type { SendResult } from '../contract.ts'
import { classifyByStatus, excerpt } from '../http/classify-response.ts'
import { findRobotError, temporaryCodes } from './robot-errors.ts'
import type { WebhookConfig } from './schema.ts'

const byStatus = classifyByStatus()

/** See `response` in the schema. */
interface Conditions {
  readonly success: { readonly json: JsonValue }
  readonly successText: string
  readonly retry: { readonly json: JsonValue }
  readonly retryText: string
}

/**
 * The field in which each service with a signing scheme reports errors with the status 200, and the signs that one is
 * temporary.
 */
const robots: Readonly<Record<string, { readonly field: string } & Pick<Conditions, 'retry' | 'retryText'>>> = {
  dingtalk: {
    field: 'errcode',
    retry: { json: { errcode: temporaryCodes.dingtalk, status: 1111 } },
    retryText: '',
  },
  feishu: {
    field: 'code',
    retry: { json: { code: temporaryCodes.feishu } },
    retryText: 'too many request',
  },
}

/** Returns the configured conditions, or else those of the service whose signature the webhook has. */
function conditionsOf({ response, signingScheme }: WebhookConfig): Conditions | undefined {
  const robot = robots[signingScheme]
  return response ?? (robot && { ...robot, success: { json: { [robot.field]: 0 } }, successText: '' })
}

/** The conditions can turn a 2xx into a failure, and any failure into a temporary one. */
export function classifyWebhookResponse(response: HttpResponse, config: WebhookConfig): SendResult {
  const result = byStatus(response)
  const conditions = conditionsOf(config)
  if (conditions === undefined) {
    const robotError = result.sent ? findRobotError(response.body) : undefined
    return robotError ? failureInBody(response, robotError.isTemporary) : result
  }
  const document = parseResponseJson(response.body)
  const has = ([path, wanted]: readonly [string, JsonValue]): boolean =>
    [wanted].flat().some((value) => String(value) === String(valueAt(document, path)))
  const { retry, retryText } = conditions
  const isTemporary =
    Object.entries(retry.json ?? {}).some(has) || (retryText !== '' && response.body.includes(retryText))
  if (!result.sent) return { ...result, retry: result.retry || isTemporary }
  if (response.body.includes(conditions.successText) && Object.entries(conditions.success.json ?? {}).every(has))
    return result
  return failureInBody(response, isTemporary)
}

function failureInBody(response: HttpResponse, isTemporary: boolean): SendResult {
  const error = `the response with status ${response.status} reports no success: ${excerpt(response.body) || 'it has no body'}`
  return { sent: false, retry: isTemporary, reason: isTemporary ? 'serverError' : 'clientError', error }
}

/** Recognizes services by their errors, and returns what to change in the webhook. */
export function adviseOnWebhook({ status, body }: HttpResponse, config: WebhookConfig): string | undefined {
  if (/sign not match|sign match fail/.test(body))
    return "set signing_scheme to dingtalk or feishu, and signing_secret or signing_secret_file to the robot's secret; check the clock, too"
  // By default, ntfy allows 4,096 bytes for the message that its template makes of the body.
  if (body.includes('too large after replacing template')) return 'set max_body_size to 4000 or less'
  const robotError = conditionsOf(config) === undefined ? findRobotError(body) : undefined
  if (robotError) return robotError.advice
  if (status !== 400 || config.body != null || config.payload != null) return undefined
  if (/^(?:no_text|invalid_payload|missing_text_or_fallback_or_attachments)$/.test(body))
    return 'this is a webhook of Slack: use slack_configs, with the URL in api_url'
  if (body.includes('Cannot send an empty message'))
    return 'this is a webhook of Discord: use discord_configs, with the URL in webhook_url'
  return undefined
}

/**
 * Returns null for a field that is missing, or that is a list or an object itself. The name of a field may contain
 * dots, too.
 */
function valueAt(document: unknown, path: string): unknown {
  if (typeof document !== 'object' || document === null) return null
  for (const [name, value] of Object.entries(document)) {
    if (name === path) return typeof value === 'object' ? null : value
    const nested = path.startsWith(`${name}.`) ? valueAt(value, path.slice(name.length + 1)) : null
    if (nested !== null) return nested
  }
  return null
}
