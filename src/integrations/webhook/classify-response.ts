// Classifies the response of a webhook by its status, and by the configured conditions on its body.

import type { JsonValue } from '../../formats/go/json.ts'
import { isJsonObject } from '../../formats/go/json-object.ts'
import { parseResponseObject } from '../../platform/network/http-client/response-object.ts'
import type { HttpResponse } from '../../platform/network/network.ts'
import type { SendResult } from '../contract.ts'
import { classifyByStatus, excerpt } from '../http/classify-response.ts'
import type { WebhookConfig } from './schema.ts'

const byStatus = classifyByStatus()

/** The conditions can turn a 2xx into a failure, and any failure into a temporary one. */
export function classifyWebhookResponse(response: HttpResponse, { response: conditions }: WebhookConfig): SendResult {
  const result = byStatus(response)
  if (conditions === undefined) return result
  const document = parseResponseObject(response.body)
  const has = ([path, wanted]: readonly [string, JsonValue]): boolean =>
    [wanted].flat().some((value) => String(value) === String(valueAt(document, path)))
  const isTemporary = Object.entries(conditions.retry.json ?? {}).some(has)
  if (!result.sent) return { ...result, retry: result.retry || isTemporary }
  if (response.body.includes(conditions.successText) && Object.entries(conditions.success.json ?? {}).every(has))
    return result
  const error = `the response with status ${response.status} reports no success: ${excerpt(response.body) || 'it has no body'}`
  return { sent: false, retry: isTemporary, reason: isTemporary ? 'serverError' : 'clientError', error }
}

/** Returns null for a field that is missing, or that is a list or an object itself. */
function valueAt(document: unknown, path: string): unknown {
  let value = document
  for (const key of path.split('.'))
    value = isJsonObject(value) || Array.isArray(value) ? Reflect.get(value, key) : undefined
  return value === undefined || typeof value === 'object' ? null : value
}
