// A receiver works again while its groups are backing off.

import { expect, test } from 'vitest'
import { type Script, withScriptedServices } from '../../support/scripted-services.ts'

const hook = (url: string) => [{ name: 'a', webhook_configs: [{ url }] }]

test('an alert that fires for 12 s after an outage reaches each receiver with the next flush', async () => {
  const names = Array.from({ length: 12 }, (_, index) => `r${index}`)
  const script: Script = { http: () => ({ status: 503 }) }
  const routes = names.map((receiver) => ({ receiver, continue: true }))
  await using server = await withScriptedServices(
    {
      route: { receiver: 'r0', group_by: ['team'], group_interval: '10s', routes },
      receivers: names.map((name) => ({ name, webhook_configs: [{ url: `http://${name}/` }] })),
    },
    script,
  )
  await server.fire('AlertOld')
  await server.until(45)
  script.http = () => undefined
  await server.fire('AlertNew')
  await server.until(51)
  expect(server.accepted.filter((line) => line.includes('AlertNew')).toSorted()).toEqual(
    names.map((name) => `50 ${name}/ AlertNew AlertOld`).toSorted(),
  )
})

test('a reload that corrects the URL sends at once', async () => {
  const route = { receiver: 'a' }
  await using server = await withScriptedServices(
    { route, receivers: hook('http://wrong/') },
    { http: (url) => (url.includes('wrong') ? { status: 503 } : undefined) },
  )
  await server.fire('AlertA AlertB')
  await server.until(200)
  await server.reload({ route, receivers: hook('http://right/') })
  await server.until(200.5)
  expect(server.accepted.toSorted()).toEqual(['200 right/ AlertA', '200 right/ AlertB'])
})

test.each([
  ['at once', 100, 100],
  ['when the attempt has run for ten seconds', 3, 10],
])('a reload that corrects a hanging URL sends %s', async (_, reloadedAt, sentAt) => {
  const route = { receiver: 'a' }
  await using server = await withScriptedServices(
    { route, receivers: hook('http://wrong/') },
    { http: (url) => (url.includes('wrong') ? 'hang' : undefined) },
  )
  await server.fire('AlertA')
  await server.until(reloadedAt)
  await server.reload({ route, receivers: hook('http://wrong/') })
  await server.reload({ route, receivers: hook('http://right/') })
  await server.until(400)
  expect(server.attempts).toEqual(['0 wrong/ AlertA', `${sentAt} right/ AlertA`])
})

test.each(['http://slow/', 'http://slow/{{ .Status }}'])('a reload that keeps %s lets its attempt run', async (url) => {
  const config = { route: { receiver: 'a' }, receivers: hook(url) }
  await using server = await withScriptedServices(config, { http: () => 'hang' })
  await server.fire('AlertA')
  await server.until(100)
  await server.reload(config)
  await server.until(200)
  expect(server.attempts).toHaveLength(1)
})

test('each flush during an outage adds at most one attempt', async () => {
  await using server = await withScriptedServices(
    { route: { receiver: 'a', group_interval: '10s' }, receivers: hook('http://one/') },
    { http: () => ({ status: 503 }) },
  )
  await server.fire('AlertA')
  await server.until(99)
  const before = server.attempts.length
  await server.until(199)
  expect(server.attempts.slice(before).map((line) => Number.parseInt(line, 10))).toEqual(
    Array.from({ length: 10 }, (_, index) => 100 + 10 * index),
  )
})
