// When an integration no longer counts as failing: on the Status tab, and in the problems behind `tocsin_problem`.

import { expect, test } from 'vitest'
import { receiverRows } from '../../../src/ui/pages/status/receiver-rows.ts'
import { mailReceiver, type Script, withScriptedServices } from '../../support/scripted-services.ts'

const root = '/api/tocsin/v1'
const configOf = (receiver: object, more = {}) => ({
  route: { receiver: 'team' },
  receivers: [{ name: 'team', ...receiver }],
  ...more,
})
const hooks = (...hosts: string[]) => configOf({ webhook_configs: hosts.map((host) => ({ url: `http://${host}` })) })
const slack = (options = {}, global = {}) =>
  configOf({ slack_configs: [{ channel: '#a', ...options }] }, { global: { slack_api_url: 'http://bad', ...global } })

/** Hosts that begin with `bad` refuse the first notification, and so does the mail server. */
async function afterFailure(config: ReturnType<typeof configOf>) {
  const script: Script = {
    http: (url) => (url.includes('//bad') ? { status: 401 } : undefined),
    mail: () => ({ sent: false, retry: false, error: 'no such user' }),
  }
  const server = await withScriptedServices(config, script)
  await server.fire('AlertA')
  await server.until(10)
  // A reload would otherwise send the alert again.
  await server.silence('AlertA', 3600)
  return Object.assign(server, {
    repair: () => delete script.http,
    test: (integration?: string) => server.call('POST', `${root}/receivers/test`, { receiver: 'team', integration }),
    async states() {
      const rows = receiverRows(await server.call('GET', `${root}/receivers`))
      const states = rows
        .toSorted((a, b) => Number(a.integration?.index) - Number(b.integration?.index))
        .map(({ state }) => state)
      const isProblem = (await server.call('GET', '/metrics')).includes('{rule="TocsinNotificationsFailing"} 1')
      expect(isProblem).toBe(states.includes('failing'))
      return states.join()
    },
  })
}

test('a successful test ends the failure of the tested integration', async () => {
  await using server = await afterFailure(hooks('bad1', 'bad2'))
  await server.test()
  expect(await server.states()).toBe('failing,failing')
  server.repair()
  await server.test('webhook[1]')
  expect(await server.states()).toBe('failing,working')
  await server.test()
  expect(await server.states()).toBe('working,working')
})

const mail = (options = {}) => configOf(mailReceiver('team', options))

test.each([
  ['the URL', hooks('bad'), hooks('good'), 'unused'],
  ['the channel', slack(), slack({ channel: '#b' }), 'unused'],
  ['the URL in global', slack(), slack({}, { slack_api_url: 'http://good' }), 'unused'],
  ['the token', slack(), slack({ http_config: { authorization: { credentials: 'new' } } }), 'unused'],
  ['the recipient', mail(), mail({ to: 'other@x' }), 'unused'],
  ['a text', slack(), slack({ title: 'Hello', send_resolved: true }), 'failing'],
  ['the subject', mail(), mail({ headers: { subject: 'Hello' } }), 'failing'],
  ['something else', slack(), slack({}, { resolve_timeout: '1h', smtp_from: 'a@x' }), 'failing'],
  ['the other integration', hooks('bad', 'good'), hooks('bad', 'new'), 'failing,unused'],
  ['the order', hooks('bad', 'good'), hooks('good', 'bad'), 'working,failing'],
  ['the list, which loses the failing one', hooks('bad', 'good'), hooks('good'), 'working'],
  ['the list, which gets a new first one', hooks('bad'), hooks('new', 'bad'), 'unused,failing'],
])('a reload that changes %s', async (_, before, after, states) => {
  await using server = await afterFailure(before)
  expect(await server.states()).toContain('failing')
  await server.reload(after)
  expect(await server.states()).toBe(states)
})

test('a new destination that fails too is failing', async () => {
  await using server = await afterFailure(hooks('bad'))
  await server.reload(hooks('bad2'))
  await server.fire('AlertB')
  await server.until(20)
  expect(await server.states()).toBe('failing')
})

test('a notification that is still refused after a successful test is a failure again', async () => {
  const script: Script = { http: (_, body) => (body.includes('AlertA') ? { status: 500 } : undefined) }
  await using server = await withScriptedServices(hooks('a'), script)
  const state = async () => receiverRows(await server.call('GET', `${root}/receivers`))[0]?.state
  await server.fire('AlertA')
  await server.until(100)
  await server.call('POST', `${root}/receivers/test`, { receiver: 'team' })
  expect(await state()).toBe('working')
  await server.until(200)
  expect(await state()).toBe('failing')
})

test('a receiver is not failing while no route uses it', async () => {
  await using server = await afterFailure(hooks('bad'))
  await server.reload({ route: { receiver: 'none' }, receivers: [...hooks('bad').receivers, { name: 'none' }] })
  expect((await server.states()).split(',').toSorted()).toEqual(['empty', 'unused'])
  await server.reload(hooks('bad'))
  expect(await server.states()).toBe('failing')
})
