// The metrics by which the shipped rules name the receiver that fails.

import { expect, test } from 'vitest'
import { type Script, withScriptedServices } from '../../support/scripted-services.ts'

const configOf = (...teams: string[]) => ({
  route: { receiver: 'none', routes: teams.map((team) => ({ receiver: team, matchers: [`team=${team}`] })) },
  receivers: [{ name: 'none' }, ...teams.map((name) => ({ name, webhook_configs: [{ url: `http://${name}` }] }))],
})
const failing = (receiver: string) => `tocsin_receiver_failing{receiver="${receiver}",integration="webhook"} 1`

/** The services of db and web refuse a notification, and that of ops accepts one. */
async function afterFailures() {
  const script: Script = { http: (url) => (url.includes('ops') ? undefined : { status: 401 }) }
  const server = await withScriptedServices(configOf('db', 'web', 'ops'), script)
  for (const team of ['db', 'web', 'ops']) await server.fire('AlertA', { team })
  await server.until(10)
  const series = async (name: string) =>
    ((await server.call('GET', '/metrics')) as string).match(new RegExp(`^${name}\\b.*`, 'gm'))?.sort() ?? []
  return Object.assign(server, { script, series })
}

test('each receiver fails until it works again, or is removed', async () => {
  await using server = await afterFailures()
  expect(await server.series('tocsin_receiver_failing')).toEqual([failing('db'), failing('web')])
  server.script.http = (url) => (url.includes('web') ? { status: 401 } : undefined)
  await server.until(310)
  expect(await server.series('tocsin_receiver_failing')).toEqual([failing('web')])
  await server.reload(configOf('db', 'ops'))
  expect(await server.series('tocsin_receiver_failing')).toEqual([])
})

test('a failure counts for ten minutes', async () => {
  await using server = await afterFailures()
  await server.silence('AlertA', 3600)
  await server.until(590)
  expect(await server.series('tocsin_receiver_failing')).toHaveLength(2)
  await server.until(610)
  expect(await server.series('tocsin_receiver_failing')).toEqual([])
})

test('dead letters are counted by receiver, and in total', async () => {
  await using server = await afterFailures()
  await server.fire('AlertB', { team: 'db' })
  await server.until(20)
  expect(await server.series('tocsin_(receiver_)?dead_letters')).toEqual([
    'tocsin_dead_letters 3',
    'tocsin_receiver_dead_letters{receiver="db"} 2',
    'tocsin_receiver_dead_letters{receiver="web"} 1',
  ])
})
