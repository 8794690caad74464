// The Jira integration: creates, updates, resolves and reopens one issue for each group. A label identifies the group's
// issue. Follows Alertmanager's notify/jira/jira.go.

import { goJson, type JsonValue } from '../../formats/go/json.ts'
import { isJsonObject } from '../../formats/go/json-object.ts'
import { parseResponseObject } from '../../platform/network/http-client/response-object.ts'
import type { HttpRequest, HttpResponse } from '../../platform/network/network.ts'
import { type Attempt, afterEarlier, defineIntegration, type RequestInput, type SendResult } from '../contract.ts'
import { classifyByStatus, explained } from '../http/classify-response.ts'
import { sendOnce } from '../http/over-http.ts'
import { joinUrl } from '../http/request-url.ts'
import { type Deferred, deferError, unwrapDeferred } from '../rendering/deferred.ts'
import { fieldRenderer } from '../rendering/field-renderer.ts'
import { payloadOf } from '../rendering/payload.ts'
import { jiraGlobals } from './globals.ts'
import { type IssueFields, issueFields, type SearchRequest, searchRequest } from './issue.ts'
import { type JiraConfig, jiraConfig } from './schema.ts'

export const jira = defineIntegration({
  name: 'jira',
  key: 'jira_configs',
  keepsIncidents: true,
  config: jiraConfig,
  service: (config) => [config.apiUrl],
  destination: (config) => [config.project],
  globals: jiraGlobals,
  inherit(config, globals, report) {
    const apiUrl = config.apiUrl ?? globals.jiraApiUrl
    if (apiUrl === undefined)
      report('api_url', 'this jira integration has no url', 'Add api_url here, or jira_api_url to global.')
    return { ...config, apiUrl }
  },
  nestedTemplates: ({ summary, description }) => ({ summary: summary.template, description: description.template }),
  compose,
  send,
})

type Failure = Extract<SendResult, { sent: false }>

type JiraResponse<T> = { readonly value: T | undefined } | Failure

interface FoundIssue {
  readonly key: string
  /** Whether the issue is resolved. Undefined if the response does not contain the issue's status. */
  readonly isDone: boolean | undefined
}

interface JiraMessage {
  readonly isFiring: boolean
  readonly search: SearchRequest
  readonly issue: Deferred<IssueFields>
}

/**
 * The failure of a resolution whose issue a rejected login may hide. It counts as unclear, so that an alert that
 * returns is tried again, and reaches the fallback.
 */
const hiddenIssue: Failure = { ...failure('no issue was found'), reason: 'authError', mayHaveArrived: true }

function compose(input: RequestInput<JiraConfig>): JiraMessage {
  const payload = payloadOf(input)
  const source = { input, config: input.config, payload, render: fieldRenderer(input, payload) }
  return {
    isFiring: payload.status === 'firing',
    search: searchRequest(source),
    issue: deferError(() => issueFields(source)),
  }
}

async function send(attempt: Attempt<JiraConfig>, { isFiring, search, issue }: JiraMessage): Promise<SendResult> {
  const response = await requestJira(attempt, {
    method: 'POST',
    ...search,
    operation: 'search',
    parse: parseFoundIssue,
    ifMissing: (response) => (!isFiring && isLoginRejected(response) ? hiddenIssue : undefined),
  })
  if (!('value' in response)) return response
  const found = response.value
  if (found === undefined && !isFiring) return { sent: true }
  const { ofNewIssue, ofUpdate } = unwrapDeferred(issue)
  const { apiUrl = '' } = attempt.config
  if (found === undefined) {
    const url = joinUrl(apiUrl, 'issue')
    return resultOf(
      await requestJira(attempt, { method: 'POST', url, body: { fields: ofNewIssue }, operation: 'new issue' }),
    )
  }
  // A resolution without its transition is retried at each flush. Each edit would overwrite what people have written.
  const lookedUp = isFiring ? undefined : await findTransition(attempt, found, isFiring)
  if (lookedUp !== undefined && !('value' in lookedUp)) return lookedUp
  const url = joinUrl(apiUrl, `issue/${found.key}`)
  const saved = await requestJira(attempt, { method: 'PUT', url, body: { fields: ofUpdate }, operation: 'issue' })
  if (!('value' in saved)) return saved
  const transition = lookedUp ?? (await findTransition(attempt, found, isFiring))
  if (!('value' in transition) || transition.value === undefined)
    return afterEarlier({ sent: true }, resultOf(transition))
  const body = { transition: { id: transition.value } }
  const applied = await requestJira(attempt, {
    method: 'POST',
    url: transitionsUrl(attempt, found),
    body,
    operation: 'transition',
  })
  return afterEarlier({ sent: true }, resultOf(applied))
}

/**
 * Returns the id of the transition that resolves the issue of a resolved group, or reopens that of a firing group.
 * There is no id if no transition is configured, or if the status of the issue is unknown or already right.
 */
async function findTransition(
  attempt: Attempt<JiraConfig>,
  issue: FoundIssue,
  isFiring: boolean,
): Promise<JiraResponse<string>> {
  const { reopenTransition, resolveTransition } = attempt.config
  const name = isFiring ? reopenTransition : resolveTransition
  if (issue.isDone === undefined || issue.isDone !== isFiring || name === '') return { value: undefined }
  return requestJira(attempt, {
    method: 'GET',
    url: transitionsUrl(attempt, issue),
    operation: 'transitions',
    parse: (body) => parseTransitionId(body, name),
    ifMissing: () => failure(`the issue ${issue.key} has no transition ${name} in its present status`),
  })
}

function transitionsUrl({ config }: Attempt<JiraConfig>, { key }: FoundIssue): string {
  return joinUrl(config.apiUrl ?? '', `issue/${key}/transitions`)
}

function resultOf(response: JiraResponse<unknown>): SendResult {
  return 'value' in response ? { sent: true } : response
}

/**
 * Sends a request to Jira. One that creates an issue is not retried if there is no response, because the search may not
 * find the new issue yet, and a retry would create it twice. All other requests can be repeated.
 */
async function requestJira<T>(
  attempt: Attempt<JiraConfig>,
  options: {
    readonly method: HttpRequest['method']
    readonly url: string
    readonly body?: JsonValue
    /** The name of the request in error messages. */
    readonly operation: 'search' | 'new issue' | 'issue' | 'transitions' | 'transition'
    readonly parse?: (body: string) => T | 'unreadable'
    /** Returns the failure, if it is one, of a response in which `parse` finds nothing. */
    readonly ifMissing?: (response: HttpResponse) => Failure | undefined
  },
): Promise<JiraResponse<T>> {
  const request = {
    method: options.method,
    url: options.url,
    headers: { 'Content-Type': 'application/json', 'Accept-Language': 'en' },
    ...(options.body === undefined ? {} : { body: `${goJson(options.body)}\n` }),
  }
  let value: T | undefined
  const classify = (response: HttpResponse): SendResult => {
    const byStatus = classifyByStatus()(response)
    if (!byStatus.sent) return byStatus
    const parsed = options.parse?.(response.body)
    if (parsed === 'unreadable') return failure(explained('unexpected response body', response))
    value = parsed
    return (parsed === undefined && options.ifMissing?.(response)) || byStatus
  }
  const { result, response } = await sendOnce(attempt, request, { name: 'jira', classify, advise })
  if (result.sent) {
    // A search that has lost its query in a redirect finds any issue, which the next request must not change.
    const [loss] = result.problems ?? []
    return loss === undefined
      ? { value }
      : { ...loss, sent: false, retry: false, error: `${options.operation}: ${loss.error}` }
  }
  const mayHaveCreated = options.operation === 'new issue' && response === undefined
  return { ...result, retry: result.retry && !mayHaveCreated, error: `${options.operation}: ${result.error}` }
}

/**
 * Jira Cloud treats a request with an expired token as a visitor's, and says so only in this header. That alone is no
 * failure, because visitors may write to some projects.
 */
function isLoginRejected({ headers }: HttpResponse): boolean {
  return headers['x-seraph-loginreason']?.includes('AUTHENTICATED_FAILED') === true
}

function advise(response: HttpResponse): string | undefined {
  const advice = [
    response.status === 410 && response.body.includes('search/jql') && 'this is Jira Cloud: set api_type: cloud',
    isLoginRejected(response) && 'Jira has rejected the login: check http_config, whose token may have expired',
  ]
  return advice.filter(Boolean).join('; ') || undefined
}

/**
 * Returns the first issue of a search result, or undefined if the search found none. Returns 'unreadable' if the body
 * has an unexpected format.
 */
function parseFoundIssue(body: string): FoundIssue | undefined | 'unreadable' {
  const result = parseResponseObject(body)
  const issues = result?.issues ?? []
  if (result === undefined || !Array.isArray(issues)) return 'unreadable'
  const issue: unknown = issues[0]
  if (issue === undefined) return undefined
  if (!isJsonObject(issue) || typeof issue.key !== 'string' || issue.key === '') return 'unreadable'
  const status = isJsonObject(issue.fields) && isJsonObject(issue.fields.status) ? issue.fields.status : undefined
  if (status === undefined) return { key: issue.key, isDone: undefined }
  const category = isJsonObject(status.statusCategory) ? status.statusCategory.key : undefined
  return { key: issue.key, isDone: category === 'done' }
}

function parseTransitionId(body: string, name: string): string | undefined | 'unreadable' {
  const result = parseResponseObject(body)
  const transitions = result?.transitions ?? []
  if (result === undefined || !Array.isArray(transitions)) return 'unreadable'
  const transition: unknown = transitions.find((each) => isJsonObject(each) && each.name === name)
  if (transition === undefined) return undefined
  return isJsonObject(transition) && typeof transition.id === 'string' ? transition.id : 'unreadable'
}

function failure(error: string): Failure {
  return { sent: false, retry: false, reason: 'other', error }
}
