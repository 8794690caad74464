// Classifies the responses of WeChat, which reports failures as error codes in the body of a response with status 200.
// Follows Alertmanager's notify/wechat/wechat.go.

import { parseResponseObject, parseResponseStruct } from '../../platform/network/http-client/response-object.ts'
import type { HttpResponse } from '../../platform/network/network.ts'
import type { SendResult } from '../contract.ts'
import { excerpt, explained, failureReasonOf, retryAfter } from '../http/classify-response.ts'

/**
 * WeChat's error codes for an access token that it no longer accepts: invalid credential, invalid token, and expired
 * token. A token becomes invalid before it expires when another program gets a new one.
 */
const tokenRefused: readonly (number | undefined)[] = [40_001, 40_014, 42_001]

/** WeChat's error codes for: the system is busy, too many calls, and too many at once. */
const temporaryErrors: readonly (number | undefined)[] = [-1, 45_009, 45_033]

/** Returns the access token in a response, whatever the status is, or undefined if the response contains none. */
export function tokenIn(response: HttpResponse): string | undefined {
  const token = parseResponseObject(response.body)?.access_token
  return typeof token === 'string' && token !== '' ? token : undefined
}

/**
 * Classifies the response to a request for an access token. As in Alertmanager, a response without a token is not
 * retried. Unlike in Alertmanager, these are: status 429, a temporary error, and a 5xx without JSON, as from a proxy.
 */
export function classifyTokenResponse(response: HttpResponse): SendResult {
  if (tokenIn(response) !== undefined) return { sent: true }
  const { status, body } = response
  const isJson = parseResponseObject(body) !== undefined
  if (status === 429 || (status >= 500 && !isJson)) return unexpectedStatus(response)
  const problem = isJson
    ? 'no token for this corporation and secret'
    : `the response to gettoken, with status ${status}, is not a JSON object`
  const error = explained(problem, response, errorMessageIn(response))
  return { sent: false, retry: temporaryErrors.includes(errorCodeIn(response)), reason: 'other', error }
}

export function classifyMessageResponse(response: HttpResponse): SendResult {
  const { status } = response
  if (status !== 200) return unexpectedStatus(response)
  const code = errorCodeIn(response)
  if (code === 0) return acceptedWith(response)
  if (code === undefined)
    return { sent: false, retry: true, reason: 'other', error: explained('unexpected response body', response) }
  const error = explained(`error ${code} of WeChat`, response, errorMessageIn(response))
  return { sent: false, retry: tokenRefused.includes(code) || temporaryErrors.includes(code), reason: 'other', error }
}

/** WeChat accepts a message if it can reach one of the recipients, and lists the others. */
function acceptedWith({ body }: HttpResponse): SendResult {
  const members = parseResponseObject(body) ?? {}
  const problems = ['invaliduser', 'invalidparty', 'invalidtag', 'unlicenseduser']
    .filter((key) => typeof members[key] === 'string' && members[key] !== '')
    .map((key) => ({
      reason: 'clientError' as const,
      error: `WeChat has left out recipients: ${key} ${excerpt(String(members[key]))}`,
    }))
  return problems.length === 0 ? { sent: true } : { sent: true, problems }
}

function unexpectedStatus(response: HttpResponse): SendResult {
  const { status } = response
  const error = explained(`unexpected status code ${status}`, response)
  return { sent: false, retry: true, reason: failureReasonOf(status), error, ...retryAfter(response) }
}

/** Returns true if WeChat no longer accepts the access token, so the next attempt needs a new one. */
export function saysTokenRefused(response: HttpResponse): boolean {
  return response.status === 200 && tokenRefused.includes(errorCodeIn(response))
}

/**
 * Returns the error code in a response, or undefined if the body has an unexpected format. As in Go, a missing code is
 * 0.
 */
function errorCodeIn({ body }: HttpResponse): number | undefined {
  const members = parseResponseStruct(body)
  const code = members?.errcode ?? 0
  const message = members?.errmsg ?? ''
  return members !== undefined && Number.isInteger(code) && typeof message === 'string' ? (code as number) : undefined
}

function errorMessageIn({ body }: HttpResponse): string {
  const message = parseResponseObject(body)?.errmsg
  return typeof message === 'string' ? message : ''
}
