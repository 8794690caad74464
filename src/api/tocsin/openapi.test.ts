// The OpenAPI document that a running server serves.

import { expect, test } from 'vitest'
import { apiFixture } from '../../../test/support/api-fixture.ts'

test('the document has every path', async () => {
  const { server } = apiFixture({ options: { routePrefix: '/am' } })
  const response = await server.inject({ url: '/am/api/tocsin/v1/openapi.json' })
  expect(response.statusCode).toBe(200)
  expect(response.headers['content-type']).toBe('application/json')
  const { openapi, paths } = response.json<{ readonly openapi: string; readonly paths: object }>()
  expect(openapi).toBe('3.1.0')
  const expected = server.routes
    .filter(({ path }) => /^\/api\/(?!v1)/.test(path))
    .map(({ path }) => path.replace(/:(\w+)/, '{$1}'))
  expect(expected).toContain('/api/v2/silence/{silenceID}')
  expect(Object.keys(paths)).toEqual(expect.arrayContaining(expected))
})

test('the document defines every schema that it refers to', async () => {
  const { body } = await apiFixture().server.inject({ url: '/api/tocsin/v1/openapi.json' })
  const { components } = JSON.parse(body) as { readonly components: { readonly schemas: object } }
  const references = new Set(Array.from(body.matchAll(/#\/components\/schemas\/(\w+)/g), ([, name]) => name))
  expect(references.size).toBeGreaterThan(20)
  expect(Object.keys(components.schemas)).toEqual(expect.arrayContaining([...references, 'Logout', 'Recurrence']))
})
