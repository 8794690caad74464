// Requests every route with every method, over each protocol, with each kind of credentials.

import { hashSync } from 'bcryptjs'
import { expect, test } from 'vitest'
import { securedServer } from '../../support/identity/secured-server.ts'
import { methods, protocols } from '../../support/servers/status-clients.ts'

/**
 * The expected status of each method, in the order of `methods`. The requests have no body, no silence has the
 * requested id, and the history is disabled.
 */
const statuses: Readonly<Record<string, readonly number[]>> = {
  '/': [200, 405, 405, 405, 405, 405, 200],
  '/metrics': [200, 405, 405, 405, 405, 405, 200],
  '/-/healthy': [200, 200, 405, 405, 405, 405, 200],
  '/-/ready': [200, 200, 405, 405, 405, 405, 200],
  '/-/reload': [405, 405, 200, 405, 405, 405, 200],
  '/api/v1/status': [410, 405, 405, 405, 405, 405, 200],
  '/api/v1/receivers': [410, 405, 405, 405, 405, 405, 200],
  '/api/v1/alerts': [410, 405, 410, 405, 405, 405, 200],
  '/api/v1/silences': [410, 405, 410, 405, 405, 405, 200],
  '/api/v1/silence/:silenceID': [410, 405, 405, 410, 405, 405, 200],
  '/api/v2/alerts': [200, 405, 422, 405, 405, 405, 405],
  '/api/v2/alerts/groups': [200, 405, 405, 405, 405, 405, 405],
  '/api/v2/receivers': [200, 405, 405, 405, 405, 405, 405],
  '/api/v2/silence/:silenceID': [404, 405, 405, 404, 405, 405, 405],
  '/api/v2/silences': [200, 405, 422, 405, 405, 405, 405],
  '/api/v2/status': [200, 405, 405, 405, 405, 405, 405],
  '/api/tocsin/v1/groups': [200, 405, 405, 405, 405, 405, 200],
  '/api/tocsin/v1/identity': [200, 405, 405, 405, 405, 405, 200],
  '/api/tocsin/v1/receivers': [200, 405, 405, 405, 405, 405, 200],
  '/api/tocsin/v1/receivers/test': [405, 405, 415, 405, 405, 405, 200],
  '/api/tocsin/v1/acknowledgements': [200, 405, 415, 400, 405, 405, 200],
  '/api/tocsin/v1/escalations': [200, 405, 415, 405, 405, 405, 200],
  '/api/tocsin/v1/escalations/group': [400, 405, 405, 405, 405, 405, 200],
  '/api/tocsin/v1/escalations/resolved': [400, 405, 405, 405, 405, 405, 200],
  '/api/tocsin/v1/shifts': [200, 405, 405, 405, 405, 405, 200],
  '/api/tocsin/v1/handovers': [200, 405, 405, 405, 405, 405, 200],
  '/api/tocsin/v1/silence/:id/latest': [404, 405, 405, 405, 405, 405, 200],
  '/api/tocsin/v1/overrides': [200, 405, 415, 400, 405, 405, 200],
  '/api/tocsin/v1/dead-letters': [200, 405, 405, 404, 405, 405, 200],
  '/api/tocsin/v1/dead-letters/resend': [405, 405, 415, 405, 405, 405, 200],
  '/api/tocsin/v1/routes': [200, 405, 405, 405, 405, 405, 200],
  '/api/tocsin/v1/operation': [200, 405, 405, 405, 405, 405, 200],
  '/api/tocsin/v1/backup': [200, 405, 405, 405, 405, 405, 200],
  '/api/tocsin/v1/views': [200, 405, 405, 405, 405, 405, 200],
  '/api/tocsin/v1/history': [404, 405, 405, 405, 405, 405, 200],
  '/api/tocsin/v1/history/payload': [404, 405, 405, 405, 405, 405, 200],
  '/api/tocsin/v1/history/summary': [404, 405, 405, 405, 405, 405, 200],
  '/api/tocsin/v1/history/timeline': [404, 405, 405, 405, 405, 405, 200],
  '/api/tocsin/v1/history/alerts': [404, 405, 405, 405, 405, 405, 200],
  '/api/tocsin/v1/history/labels': [404, 405, 405, 405, 405, 405, 200],
  // The status is 400 because the request has neither the parameter `labels` nor `fingerprint`.
  '/api/tocsin/v1/explain': [400, 405, 405, 405, 405, 405, 200],
  '/api/tocsin/v1/schedules': [200, 405, 415, 405, 405, 405, 200],
  '/api/tocsin/v1/schedules/occurrences': [200, 405, 405, 405, 405, 405, 200],
  '/api/tocsin/v1/schedules/preview': [400, 405, 405, 405, 405, 405, 200],
  '/api/tocsin/v1/schedules/skip': [405, 405, 415, 405, 405, 405, 200],
  '/api/tocsin/v1/schedule/:id': [404, 405, 405, 404, 405, 405, 200],
  '/api/tocsin/v1/report': [404, 405, 405, 405, 405, 405, 200],
  '/api/tocsin/v1/simulation': [405, 405, 415, 405, 405, 405, 200],
  '/api/tocsin/v1/receivers/preview': [422, 405, 415, 405, 405, 405, 200],
  '/api/tocsin/v1/simulation/check': [405, 405, 415, 405, 405, 405, 200],
  '/api/tocsin/v1/simulation/config': [200, 405, 405, 405, 405, 405, 200],
  '/api/tocsin/v1/simulation/schema.json': [200, 405, 405, 405, 405, 405, 200],
  '/api/tocsin/v1/live': [200, 405, 405, 405, 405, 405, 200],
  '/api/tocsin/v1/openapi.json': [200, 405, 405, 405, 405, 405, 200],
  '/unknown': [404, 404, 404, 404, 404, 404, 404],
  '/api/v2/unknown': [404, 404, 404, 404, 404, 404, 404],
}

test('the table has every route', async () => {
  await using server = await securedServer({})
  expect(new Set(Object.keys(statuses))).toEqual(
    new Set([...server.routes.map(({ path }) => path), '/unknown', '/api/v2/unknown']),
  )
})

const users = `basic_auth_users: {alice: ${hashSync('secret', 4)}}\nbasic_auth_excluded_paths: [/-/healthy]\n`
const credentials = {
  none: undefined,
  wrong: `Basic ${btoa('alice:wrong')}`,
  unknown: `Basic ${btoa('bob:secret')}`,
  right: `Basic ${btoa('alice:secret')}`,
}

for (const [name, { isTls, open }] of Object.entries(protocols))
  test(`every route over ${name}`, async () => {
    await using server = await securedServer(
      (isTls ? 'tls_server_config: {cert_file: server.crt, key_file: server.key}\n' : '') + users,
    )
    using send = open(server.port)
    for (const [route, expected] of Object.entries(statuses)) {
      const path = route.replace(/:\w+/, '00000000-0000-4000-8000-000000000000')
      for (const [kind, authorization] of Object.entries(credentials)) {
        const found: number[] = []
        for (const method of methods)
          found.push(await send({ method, path, headers: authorization === undefined ? {} : { authorization } }))
        const isAllowed = kind === 'right' || path === '/-/healthy'
        expect([route, kind, ...found]).toEqual([route, kind, ...(isAllowed ? expected : expected.map(() => 401))])
      }
    }
  })
