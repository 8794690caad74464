// A mail that its server accepts for one recipient, and refuses for another for now.
// @module-tag bulk

import { expect, test } from 'vitest'
import { mailReceiver, type Script, withScriptedServices } from '../../support/scripted-services.ts'

const configWith = (options: object = {}, route: object = {}) => ({
  route: { receiver: 'r', group_interval: '1m', ...route },
  receivers: [mailReceiver('r', { to: 'a@x, b@x', ...options })],
})

/** AlertA has fired, and b@x has been refused with `state.reply` for ten seconds. */
async function greylisting(options?: object, route?: object) {
  const state: { reply?: string } = { reply: '450 greylisted' }
  const mail: Script['mail'] = ({ to }) => {
    if (state.reply === undefined || !to.includes('b@x')) return undefined
    const error = `RCPT for b@x was refused: ${state.reply}`
    const isPermanent = state.reply.startsWith('5')
    if (to.length === 1) return { sent: false, retry: !isPermanent, error }
    return { sent: true, refusedRecipients: [{ recipient: 'b@x', isPermanent, error }] }
  }
  const server = await withScriptedServices(configWith(options, route), { mail })
  await server.fire('AlertA')
  await server.until(10)
  return Object.assign(server, {
    state,
    /** The accepted mails without their times. */
    mails: () => server.accepted.map((line) => line.replace(/^\d+ /, '')),
    deadLetters: () => server.call('GET', '/api/tocsin/v1/dead-letters'),
  })
}

test.each(['at once', 'after a restart'])('a deferred mail reaches only the deferred recipient, %s', async (when) => {
  await using server = await greylisting()
  if (when === 'after a restart') await server.restart()
  delete server.state.reply
  await server.until(7200)
  expect(server.mails()).toEqual(['a@x AlertA', 'b@x AlertA'])
  expect(await server.deadLetters()).toEqual([])
})

test.each([
  ['450 greylisted', 3670, 'have not got it within an hour: RCPT for b@x was refused: 450 greylisted'],
  ['550 has left', 70, 'RCPT for b@x was refused: 550 has left'],
])(
  'after %s, a deferred mail is a dead letter and in the history, and can be sent again',
  async (reply, second, error) => {
    await using server = await greylisting()
    server.state.reply = reply
    await server.until(second)
    const letters = await server.deadLetters()
    expect(letters).toMatchObject([{ receiver: 'r', error: expect.stringContaining(error) }])
    const { entries } = await server.call('GET', '/api/tocsin/v1/history?kind=notification failed')
    expect(entries).toMatchObject([{ error: expect.stringContaining(error) }])
    delete server.state.reply
    await server.call('POST', '/api/tocsin/v1/dead-letters/resend', { id: letters[0].id })
    expect(server.mails()).toEqual(['a@x AlertA', 'a@x,b@x AlertA'])
    expect(await server.deadLetters()).toEqual([])
  },
)

test('a deferred mail is retried once a minute', async () => {
  await using server = await greylisting()
  await server.until(200)
  expect(server.attempts).toEqual(['0 a@x AlertA', '60 b@x AlertA', '120 b@x AlertA', '180 b@x AlertA'])
})

test('a recipient that is refused permanently has a dead letter, and the explanation says so, also after a restart', async () => {
  const refusedRecipients = [
    { recipient: 'b@x', isPermanent: true, error: 'RCPT for b@x was refused: 552 mailbox full' },
  ]
  await using server = await withScriptedServices(configWith(), { mail: () => ({ sent: true, refusedRecipients }) })
  await server.fire('AlertA')
  await server.until(10)
  await server.restart()
  expect(await server.call('GET', '/api/tocsin/v1/dead-letters')).toMatchObject([
    { error: refusedRecipients[0]?.error },
  ])
  const { outcomes } = await server.call('GET', '/api/tocsin/v1/explain?labels=alertname="AlertA"')
  expect(outcomes[0].text).toMatch(/partly notified at .*b@x was refused: 552/)
})

test('five mails that hang keep their places for a minute', async () => {
  const hanging = Promise.withResolvers<undefined>()
  let begun = 0
  const mail = () => (++begun <= 5 ? hanging.promise : undefined)
  await using server = await withScriptedServices(configWith({}, { group_interval: '5m' }), { mail })
  await server.fire('AlertA AlertB AlertC AlertD AlertE AlertF')
  await server.until(61)
  expect(server.accepted).toEqual(['60 a@x,b@x AlertF'])
  hanging.resolve(undefined)
})

test('a deferred mail counts as sent in part while it is retried, and not as a failing receiver', async () => {
  await using server = await greylisting()
  await server.until(600)
  const receivers = await server.call('GET', '/api/tocsin/v1/receivers')
  expect(receivers).toMatchObject([{ integrations: [{ lastFailed: { isPartial: true } }] }])
})

test('a deferred mail waits while its alert is silenced', async () => {
  await using server = await greylisting()
  await server.silence('AlertA', 600)
  delete server.state.reply
  await server.until(600)
  expect(server.mails()).toEqual(['a@x AlertA'])
  await server.until(700)
  expect(server.mails()).toEqual(['a@x AlertA', 'b@x AlertA'])
})

test('a deferred mail goes to the address that a reload has corrected', async () => {
  await using server = await greylisting()
  await server.reload(configWith({ to: 'a@x, c@x' }))
  await server.until(100)
  expect(server.mails()).toEqual(['a@x AlertA', 'c@x AlertA'])
})

test('a deferred mail reaches its recipient even if the others are no longer in `to`', async () => {
  await using server = await greylisting()
  await server.reload(configWith({ to: 'b@x' }))
  delete server.state.reply
  await server.until(100)
  expect(server.mails()).toEqual(['a@x AlertA', 'b@x AlertA'])
})

test('a deferred mail is a dead letter, and goes to no one else, if a reload has replaced all recipients', async () => {
  await using server = await greylisting()
  await server.reload(configWith({ to: 'boss@x' }))
  await server.until(100)
  expect(server.mails()).toEqual(['a@x AlertA'])
  expect(await server.deadLetters()).toMatchObject([{ error: expect.stringContaining('to has changed') }])
})

test('a deferred mail never reports a resolved alert as firing', async () => {
  await using server = await greylisting({ send_resolved: true })
  await server.resolve('AlertA')
  await server.until(100)
  delete server.state.reply
  await server.until(7200)
  expect(server.mails()).toEqual(['a@x AlertA', 'a@x -AlertA', 'b@x -AlertA'])
  expect(await server.deadLetters()).toEqual([])
})

test('a deferred mail is a dead letter if its alert ends unsent', async () => {
  await using server = await greylisting()
  await server.resolve('AlertA')
  await server.until(100)
  expect(await server.deadLetters()).toMatchObject([{ error: expect.stringContaining('its alerts ended before') }])
})

test('a deferred mail is replaced by a later mail that reaches all recipients', async () => {
  await using server = await greylisting({}, { group_by: ['team'], group_interval: '11s' })
  await server.fire('AlertB')
  await server.until(10.9)
  delete server.state.reply
  await server.until(7200)
  expect(server.mails()).toEqual(['a@x AlertA', 'a@x,b@x AlertA AlertB'])
})
