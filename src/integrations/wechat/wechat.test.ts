import { describe, expect, test } from 'vitest'
import {
  type CannedResponse,
  configProblems,
  createFakeVendor,
} from '../../../test/support/integrations/vendor-fixture.ts'
import { hour } from '../../model/time/instant.ts'

// test/compatibility/integrations/wechat.json has requests of Alertmanager, and the responses after which it retries.

const vendor = 'wechat'
const entry = '{api_secret: hush-1, corp_id: c, message: m}'
const api = 'https://qyapi.weixin.qq.com/cgi-bin'
const token = (text: string): CannedResponse => ({ body: JSON.stringify({ errcode: 0, access_token: text }) })
const accepted: CannedResponse = { body: '{"errcode":0,"errmsg":"ok"}' }

describe('the token', () => {
  test('is fetched once, and again after two hours', async () => {
    const { clock, send, requests } = createFakeVendor({ vendor, entry }, [
      token('a'),
      accepted,
      accepted,
      token('b'),
      accepted,
    ])
    for (const wait of [2 * hour, 1, 0]) {
      expect(await send()).toEqual({ sent: true })
      await clock.advance(wait)
    }
    expect(requests.map(({ url }) => url.replace(api, ''))).toEqual([
      '/gettoken?corpid=c&corpsecret=hush-1',
      '/message/send?access_token=a',
      '/message/send?access_token=a',
      '/gettoken?corpid=c&corpsecret=hush-1',
      '/message/send?access_token=b',
    ])
  })

  test.each([40_001, 40_014, 42_001])('is fetched again after the error %d', async (code) => {
    const refused = { body: JSON.stringify({ errcode: code, errmsg: 'invalid' }) }
    const { send, requests } = createFakeVendor({ vendor, entry }, [token('a'), refused, token('b'), accepted])
    expect(await send()).toMatchObject({ sent: false, retry: true, error: `error ${code} of WeChat: invalid` })
    expect(await send()).toEqual({ sent: true })
    expect(requests).toHaveLength(4)
  })

  test('is not shared with other integrations', async () => {
    const first = createFakeVendor({ vendor, entry }, [token('a'), accepted])
    const second = createFakeVendor({ vendor, entry }, [token('b'), accepted])
    await first.send()
    await second.send()
    expect(second.requests).toHaveLength(2)
  })

  test.each<[string, CannedResponse, object]>([
    [
      'a rate limit',
      { status: 429, body: 'slow down', headers: { 'retry-after': '9' } },
      { retry: true, reason: 'rateLimited', error: 'unexpected status code 429: slow down', after: 9000 },
    ],
    [
      'not JSON',
      { body: 'no' },
      { retry: false, error: 'the response to gettoken, with status 200, is not a JSON object: no' },
    ],
    [
      'an error',
      { status: 500, body: '{"errcode":40013,"errmsg":"no hush-1"}' },
      { retry: false, error: 'no token for this corporation and secret: no <redacted>' },
    ],
    [
      'the page of a proxy',
      { status: 503, body: '<html>down</html>' },
      { retry: true, reason: 'serverError', error: 'unexpected status code 503: <html>down</html>' },
    ],
    ...[403, 404].map((status): [string, CannedResponse, object] => [
      `status ${status}`,
      { status, body: 'no' },
      { retry: false, error: expect.stringContaining(`with status ${status}, is not a JSON object`) },
    ]),
    [
      'no response',
      { error: 'Get "<redacted>": gone' },
      { retry: true, error: 'Get "<redacted>": gone', mayHaveArrived: true },
    ],
  ])('cannot be fetched: %s', async (_, response, expected) => {
    const { send, requests } = createFakeVendor({ vendor, entry }, [response])
    expect(await send()).toEqual({ sent: false, reason: 'other', ...expected })
    expect(requests).toHaveLength(1)
  })
})

test.each<[string, CannedResponse, object]>([
  ['201', { status: 201 }, { retry: true, reason: 'other', error: 'unexpected status code 201' }],
  ['429', { status: 429, headers: { 'retry-after': '9' } }, { retry: true, reason: 'rateLimited', after: 9000 }],
  ['403', { status: 403 }, { retry: true, reason: 'authError' }],
  ['not JSON', { body: 'no' }, { retry: true, reason: 'other' }],
  ['a code that is a text', { body: '{"errcode":"0"}' }, { retry: true, reason: 'other' }],
  [
    'an error',
    { body: '{"errcode":40003,"errmsg":"bad tok-1"}' },
    { retry: false, error: 'error 40003 of WeChat: bad <redacted>' },
  ],
])('a response to a message: %s', async (_, response, expected) => {
  const { send } = createFakeVendor({ vendor, entry }, [token('tok-1'), response])
  expect(await send()).toMatchObject({ sent: false, ...expected })
})

test.each([
  ['{corp_id: c}', ['this wechat integration has no secret']],
  ['{api_secret: s}', ['this wechat integration has no corporation']],
  ['{api_secret: s, api_secret_file: f, corp_id: c}', ['only one of api_secret and api_secret_file can be set']],
  ['{api_secret: s, corp_id: c, message_type: image}', ['"image" is not a message type']],
])('%s is invalid', (own, messages) => {
  expect(configProblems({ vendor, entry: own })).toEqual(messages)
})
