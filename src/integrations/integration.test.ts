import { describe, expect, test } from 'vitest'
import { attempt, deliveredAlert, deliveryOf } from '../../test/support/delivery.ts'
import { bareContext } from '../../test/support/integrations/bare-context.ts'
import { ManualClock, settle } from '../../test/support/manual-clock.ts'
import { takeReportedBugs } from '../../test/support/reported-bugs.ts'
import type {
  HttpFailure,
  HttpRequest,
  HttpRequestOptions,
  HttpResponse,
  Network,
} from '../platform/network/network.ts'
import { initialValues } from '../platform/schema/fields/object.ts'
import { Secret } from '../platform/schema/secret.ts'
import { buildIntegration } from './integration.ts'
import { integrations } from './registry.ts'
import { webhookConfig } from './webhook/schema.ts'

const delivery = deliveryOf([deliveredAlert({ alertname: 'A' })])
const url = 'http://hook.test/secret-path'
const clock = new ManualClock()

function build(
  respond: (request: HttpRequest, options: HttpRequestOptions) => Promise<HttpResponse | HttpFailure>,
  given: object = {},
) {
  const seen: HttpRequestOptions[] = []
  const released: object[] = []
  const network: Network = {
    request: (request, options) => {
      seen.push(options)
      return respond(request, options)
    },
    release: async (owner) => {
      released.push(owner)
    },
  }
  const original = initialValues(webhookConfig.members)
  const config = { ...original, original, payload: undefined, url: new Secret(url), ...given }
  const integration = buildIntegration(
    { name: 'webhook', index: 3, sendResolved: false, config },
    { ...bareContext, externalURL: 'http://am', clock, network },
  )
  return { integration, seen, released }
}

const forever = new AbortController().signal

describe('an attempt', () => {
  test.each([
    ['a success', { status: 200, headers: {}, body: '' }, { sent: true }],
    [
      'a refusal',
      { status: 400, headers: {}, body: `no ${url}, no hunter2`, secrets: ['hunter2'] },
      {
        sent: false,
        retry: false,
        reason: 'clientError',
        error: 'unexpected status code 400: no <redacted>, no <redacted>',
      },
    ],
    [
      'a server error',
      { status: 503, headers: {}, body: '' },
      { sent: false, retry: true, reason: 'serverError', error: 'unexpected status code 503' },
    ],
    [
      'no response',
      { error: 'Post "<redacted>": gone' },
      { sent: false, retry: true, reason: 'other', error: 'Post "<redacted>": gone', mayHaveArrived: true },
    ],
    [
      'no connection',
      { error: 'Post "<redacted>": refused', isUnsent: true as const },
      { sent: false, retry: true, reason: 'other', error: 'Post "<redacted>": refused' },
    ],
  ])('with %s', async (_, outcome, result) => {
    const { integration } = build(async () => outcome)
    expect(await attempt(integration, delivery, forever)).toEqual(result)
  })

  test.each([
    ['a deadline', new DOMException('over', 'TimeoutError'), 'contextDeadlineExceeded'],
    ['a shutdown', new Error('stop'), 'contextCanceled'],
    ['a shutdown without a reason', undefined, 'contextCanceled'],
  ])('that is aborted by %s', async (_, cause, reason) => {
    const { integration } = build(async () => ({ error: 'aborted' }))
    expect(await integration.send(delivery, AbortSignal.abort(cause))).toMatchObject({
      sent: false,
      retry: true,
      reason,
    })
  })

  test('that takes longer than its timeout', async () => {
    const { integration, seen } = build(
      (_, { signal }) =>
        new Promise((resolve) => signal.addEventListener('abort', () => resolve({ error: 'Post "<redacted>": late' }))),
      { timeout: 1500 },
    )
    const result = attempt(integration, delivery, forever)
    await settle()
    await clock.advance(1499)
    expect(seen[0]?.signal.aborted).toBe(false)
    await clock.advance(1)
    expect(await result).toEqual({
      sent: false,
      retry: true,
      reason: 'other',
      error: 'Post "<redacted>": late: configured webhook timeout reached (1.5s)',
      mayHaveArrived: true,
    })
  })

  test('within its timeout leaves no timer behind', async () => {
    const { integration } = build(async () => ({ status: 200, headers: {}, body: '' }), { timeout: 1500 })
    await integration.send(delivery, forever)
    expect(clock.pending).toBe(0)
  })

  test('with an unreadable url_file: a failure, not an exception', async () => {
    const { integration, seen } = build(async () => ({ error: '' }), { url: undefined, urlFile: '/nowhere/url' })
    expect(await attempt(integration, delivery, forever)).toEqual({
      sent: false,
      retry: false,
      reason: 'other',
      error: expect.stringMatching(/^read url_file: ENOENT.*\/nowhere\/url/),
    })
    expect(seen).toEqual([])
  })

  test('with NaN in its body fails, and is no bug', async () => {
    const { integration } = build(() => expect.unreachable(), { body: { value: Number.NaN } })
    expect(await attempt(integration, delivery, forever)).toMatchObject({ error: 'json: unsupported value: NaN' })
    expect(takeReportedBugs()).toEqual([])
  })

  test('over a network that throws: a failure, not an exception', async () => {
    const { integration } = build(() => Promise.reject(new Error('a bug')))
    expect(await attempt(integration, delivery, forever)).toEqual({
      sent: false,
      retry: false,
      reason: 'other',
      error: 'a bug',
    })
    expect(takeReportedBugs()).toMatchObject([{ where: 'delivery' }])
  })
})

describe('an integration', () => {
  test('has the name of its entry, and its own connections', async () => {
    const { integration, seen, released } = build(async () => ({ status: 200, headers: {}, body: '' }))
    expect(integration).toMatchObject({ name: 'webhook', index: 3, sendResolved: false })
    await integration.send(delivery, forever)
    await integration.send(delivery, forever)
    expect(seen[0]?.owner).toBe(seen[1]?.owner)
    await integration.close()
    expect(released).toEqual([seen[0]?.owner])
  })

  test('that does not exist cannot be built', () => {
    const context = { externalURL: '', clock, network: { request: async () => ({ error: '' }) } }
    expect(() =>
      buildIntegration(
        { name: 'pigeon', index: 0, sendResolved: true, config: { sendResolved: true } },
        { ...bareContext, ...context },
      ),
    ).toThrow('there is no integration pigeon')
  })

  test('with unusable certificates cannot be built', () => {
    const network: Network = {
      request: async () => ({ error: '' }),
      check: () => {
        throw new Error('unable to read CA cert')
      },
    }
    const context = { externalURL: '', clock, network }
    expect(() =>
      buildIntegration(
        { name: 'webhook', index: 0, sendResolved: true, config: { sendResolved: true } },
        { ...bareContext, ...context },
      ),
    ).toThrow('unable to read CA cert')
  })
})

test('names and keys are unique', () => {
  expect(new Set(integrations.map(({ name }) => name)).size).toBe(integrations.length)
  expect(new Set(integrations.map(({ key }) => key)).size).toBe(integrations.length)
})
