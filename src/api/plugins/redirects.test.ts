import { Client } from 'undici'
import { describe, expect, test } from 'vitest'
import { apiFixture } from '../../../test/support/api-fixture.ts'

const methods = ['GET', 'HEAD', 'POST', 'PUT', 'PATCH', 'DELETE'] as const

describe.each([
  ['an empty segment', '', '//api/v2/alerts?a=b', '/api/v2/alerts?a=b'],
  ['a dot', '', '/api/v2/./alerts', '/api/v2/alerts'],
  ['two dots', '', '/api/v2/silences/../alerts', '/api/v2/alerts'],
  ['the root of the API', '', '/api/v2', '/api/v2/'],
  ["Tocsin's own API", '', '/api//tocsin/v1/routes', '/api/tocsin/v1/routes'],
  ['an empty segment after the prefix', '/am', '/am//api/v2/alerts', '/am/api/v2/alerts'],
])('a path with %s', (_, routePrefix, path, location) => {
  test.each(methods)('is redirected without a change of %s', async (method) => {
    const { server } = apiFixture({ options: { routePrefix } })
    const origin = await server.listen({ host: '127.0.0.1', port: 0 })
    // `inject` and `fetch` would clean the path themselves.
    const client = new Client(origin)
    const { statusCode, headers } = await client.request({ method, path })
    await client.destroy()
    await server.close()
    expect([statusCode, headers.location]).toEqual([method === 'GET' || method === 'HEAD' ? 301 : 307, location])
  })
})

describe.each(['/-/reload/', '/-/RELOAD', '/-/healthy/', '/'])('%s', (url) => {
  test.each(methods.slice(2))('never turns %s into a GET', async (method) => {
    const { server } = apiFixture({ options: { routePrefix: url === '/' ? '/am' : '' } })
    const { statusCode } = await server.inject({ method, url })
    expect(statusCode).toBeOneOf(method === 'POST' && /reload/i.test(url) ? [307] : [404, 405])
  })
})
