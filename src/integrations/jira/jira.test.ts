import { describe, expect, test } from 'vitest'
import { deliveredAlert, deliveryOf, resolvedAt } from '../../../test/support/delivery.ts'
import { attemptWith, readEntry } from '../../../test/support/integrations/vendor-entry.ts'
import type { HttpFailure, HttpRequest, HttpResponse } from '../../platform/network/network.ts'
import { jira } from './jira.ts'

const required = 'api_url: "http://h/rest/api/2", project: P, issue_type: T'

test.each([
  ['{api_url: "http://h", issue_type: t}', ['1: this jira integration has no project']],
  ['{api_url: "http://h", project: p}', ['1: this jira integration has no issue type']],
  ['{project: p, issue_type: t}', ['api_url: this jira integration has no url']],
  [`{${required}, api_type: server}`, ['71: "server" is not a type of a Jira API']],
  [`{${required}, api_type: }`, ['61: this jira integration has no api_type']],
  [`{${required}, summary: {text: x}}`, ['71: unknown key "text" in summary']],
])('problems of %s', (yaml, problems) => {
  expect(readEntry(jira, yaml).problems).toEqual(problems)
})

type Response = HttpFailure | number | object

/** Sends a notification. A fake Jira answers each request with the next of `responses`. Returns the requests. */
async function send(more: string, responses: readonly Response[], { resolved = false, headers = {} } = {}) {
  const { config, problems } = readEntry(jira, `{${required}${more === '' ? '' : `, ${more}`}}`)
  expect(problems).toEqual([])
  const requests: string[] = []
  const request = async ({ method, url, body }: HttpRequest): Promise<HttpResponse | HttpFailure> => {
    const response = responses[requests.length] ?? {}
    requests.push(`${method} ${url.replace('http://h/rest/api/2/', '')} ${String(body ?? '').trim()}`)
    if (typeof response === 'number') return { status: response, headers, body: 'no' }
    return 'error' in response || 'status' in response
      ? (response as HttpFailure | HttpResponse)
      : { status: 200, headers, body: JSON.stringify(response) }
  }
  const delivery = deliveryOf([deliveredAlert({ alertname: 'A' }, resolved ? { endsAt: resolvedAt } : {})])
  const attempt = attemptWith(config, { delivery, request })
  const result = await jira.createSend()(attempt, await jira.compose(attempt))
  return { requests, result }
}

const open = { issues: [{ key: 'P-1', fields: { status: { statusCategory: { key: 'new' } } } }] }
const done = { issues: [{ key: 'P-1', fields: { status: { statusCategory: { key: 'done' } } } }] }
const transitionOptions = 'resolve_transition: Close, reopen_transition: Reopen, reopen_duration: 1h'
const transitions = {
  transitions: [
    { id: '5', name: 'Close' },
    { id: '6', name: 'Reopen' },
  ],
}

describe('an issue', () => {
  test.each<[string, string, Response[], boolean, string[]]>([
    ['new', '', [{ issues: [] }], false, ['POST search', 'POST issue']],
    ['existing', '', [open], false, ['POST search', 'PUT issue/P-1']],
    [
      'resolved',
      transitionOptions,
      [open, transitions],
      true,
      ['POST search', 'GET issue/P-1/transitions', 'PUT issue/P-1', 'POST issue/P-1/transitions'],
    ],
    [
      'reopened',
      transitionOptions,
      [done, {}, transitions],
      false,
      ['POST search', 'PUT issue/P-1', 'GET issue/P-1/transitions', 'POST issue/P-1/transitions'],
    ],
    ['already resolved', transitionOptions, [done], true, ['POST search', 'PUT issue/P-1']],
    ['never created', transitionOptions, [{ issues: [] }], true, ['POST search']],
  ])('%s', async (_, more, responses, resolved, expected) => {
    const { requests, result } = await send(more, responses, { resolved })
    expect(requests.map((each) => each.split(' ').slice(0, 2).join(' '))).toEqual(expected)
    expect(result).toEqual({ sent: true })
  })

  test('the transition is found by its name', async () => {
    expect((await send(transitionOptions, [open, transitions], { resolved: true })).requests[3]).toContain(
      '{"transition":{"id":"5"}}',
    )
    expect((await send(transitionOptions, [done, {}, transitions])).requests[3]).toContain('{"transition":{"id":"6"}}')
  })
})

describe.each<[string, Response]>([
  ['a new issue', { issues: [] }],
  ['an update', open],
])('the fields of %s', (_, found) => {
  test.each<[string, object]>([
    [
      String.raw`labels: ["Disk full", " a \t b\n", ok]`,
      { labels: [expect.stringMatching(/^ALERT\{/), 'Disk_full', 'a_b', 'ok'] },
    ],
    [String.raw`summary: "Disk full\r\n  on db-1\n"`, { summary: 'Disk full on db-1' }],
    ['summary: " Disk  full "', { summary: ' Disk  full ' }],
    [String.raw`description: "a b\nc"`, { description: 'a b\nc' }],
    [String.raw`fields: {labels: ["a b"], summary: "a\nb"}`, { labels: ['a b'], summary: 'a\nb' }],
  ])('with %s', async (more, expected) => {
    const [, request = ''] = (await send(more, [found])).requests
    expect(JSON.parse(request.slice(request.indexOf('{'))).fields).toMatchObject(expected)
  })
})

test.each<[string, string, Response[], object]>([
  [
    'a refused search',
    '',
    [400],
    { retry: false, reason: 'clientError', error: 'search: unexpected status code 400: no' },
  ],
  ['a rate-limited search', '', [429], { retry: true, reason: 'rateLimited' }],
  [
    'a failed creation',
    '',
    [{}, 500],
    { retry: true, reason: 'serverError', error: 'new issue: unexpected status code 500: no' },
  ],
  ['no response to the search', '', [{ error: 'closed' }], { retry: true, reason: 'other', error: 'search: closed' }],
  ['no response to an update', '', [done, { error: 'closed' }], { retry: true, error: 'issue: closed' }],
  ['no response to the creation', '', [{}, { error: 'closed' }], { retry: false, error: 'new issue: closed' }],
  [
    'an unexpected response',
    '',
    [{ issues: 'x' }],
    { retry: false, error: 'search: unexpected response body: {"issues":"x"}' },
  ],
  ['an issue without a key', '', [{ issues: [{}] }], { retry: false }],
  ['unexpected transitions', transitionOptions, [done, {}, { transitions: [{ name: 'Reopen' }] }], { retry: false }],
  [
    'an unavailable transition',
    transitionOptions,
    [done, {}, {}],
    { error: 'transitions: the issue P-1 has no transition Reopen in its present status' },
  ],
])('%s', async (_, more, responses, expected) => {
  expect((await send(more, responses)).result).toMatchObject({ sent: false, ...expected })
})

test.each<[string, Response[], boolean]>([
  ['its update fails', [open, transitions, 500], false],
  ['it is updated, and its transition fails', [open, transitions, {}, 500], true],
])('the resolution of an issue may have arrived if %s: %j, %s', async (_, responses, expected) => {
  const { result } = await send(transitionOptions, responses, { resolved: true })
  expect([result.sent, 'mayHaveArrived' in result]).toEqual([false, expected])
})

test('a resolution whose transition is missing does not edit the issue', async () => {
  const { requests, result } = await send(transitionOptions, [open, { transitions: [] }], { resolved: true })
  expect(requests.map((each) => each.split(' ')[0])).toEqual(['POST', 'GET'])
  expect(result).toMatchObject({ sent: false, error: expect.stringContaining('has no transition Close') })
  expect(result).not.toHaveProperty('mayHaveArrived')
})

describe('with an expired token', () => {
  const headers = { 'x-seraph-loginreason': 'AUTHENTICATED_FAILED' }
  const advice = 'Jira has rejected the login: check http_config, whose token may have expired'

  test('a resolution that finds no issue fails, with an unclear outcome', async () => {
    expect((await send('', [{ issues: [] }], { resolved: true, headers })).result).toEqual({
      sent: false,
      retry: false,
      reason: 'authError',
      mayHaveArrived: true,
      error: `search: no issue was found; ${advice}`,
    })
  })

  test.each<[string, Response[]]>([
    ['the search', [401]],
    ['the creation', [{ issues: [] }, 400]],
    ['the update', [done, 404]],
    ['the list of transitions', [done, {}, { transitions: [] }]],
  ])('the failure of %s names the login', async (_, responses) => {
    const { result } = await send(transitionOptions, responses, { headers })
    expect(result).toMatchObject({ sent: false, error: expect.stringContaining(advice) })
  })

  test.each<[string, Response[], boolean]>([
    ['create', [{ issues: [] }], false],
    ['resolve', [open, transitions], true],
  ])('a project that is open to visitors lets Tocsin %s an issue', async (_, responses, resolved) => {
    expect((await send(transitionOptions, responses, { resolved, headers })).result).toEqual({ sent: true })
  })
})

test('an issue that was closed by hand is no failure while the token works', async () => {
  const headers = { 'x-seraph-loginreason': 'OK' }
  expect((await send(transitionOptions, [{ issues: [] }], { resolved: true, headers })).result).toEqual({ sent: true })
})

test.each([
  ['The requested API has been removed. Please migrate to the /rest/api/3/search/jql API.', /set api_type: cloud$/],
  ['Gone', /the path is wrong/],
])('the advice for a 410 that says "%s"', async (body, advice) => {
  const { result } = await send('', [{ status: 410, headers: {}, body }])
  expect(result).toMatchObject({ sent: false, error: expect.stringMatching(advice) })
})
