import { expect, test } from 'vitest'
import { ManualClock } from '../../../test/support/manual-clock.ts'
import { scratchDirectory } from '../../../test/support/scratch-directory.ts'
import { WebConfigFile } from './web-config-file.ts'

const users = `basic_auth_users: { ada: $2y$10$${'a'.repeat(53)} }`

test.each([
  [`web: { ${users} }`, 'web.basic_auth_users'],
  [`web: { ${users}, tocsin: { role_bindings: [{ role: admin, users: [ada] }] } }`, 'web.tocsin.role_bindings'],
])('an overlay that is emptied keeps %s', async (text, lost) => {
  await using scratch = await scratchDirectory()
  const overlayFile = await scratch.write('overlay.yml', text)
  const file = new WebConfigFile('', { overlayFile, clock: new ManualClock(0) })
  const { config } = file.load()
  await scratch.write('overlay.yml', '')
  expect(file.load().config).toEqual(config)
  expect(file.problem).toContain(`${overlayFile} has lost ${lost}`)
})

test.each([
  [`{ ${users} }`, '{ basic_auth_users: {} }'],
  [`{ ${users}, tocsin: { role_bindings: [{ role: admin, users: [ada] }] } }`, '{ tocsin: { role_bindings: [] } }'],
])('an overlay with %s can lose its last entry, and still needs a login', async (before, after) => {
  await using scratch = await scratchDirectory()
  const overlayFile = await scratch.write('overlay.yml', `web: ${before}`)
  const file = new WebConfigFile(await scratch.write('web.yml', ''), { overlayFile, clock: new ManualClock(0) })
  await scratch.write('overlay.yml', `web: ${after}`)
  const { basicAuthUsers, needsLogin } = file.load().config
  expect([file.problem, basicAuthUsers.size, needsLogin]).toEqual([undefined, 0, true])
})

test('users can move to the overlay and back', async () => {
  await using scratch = await scratchDirectory()
  const overlayFile = await scratch.write('overlay.yml', '')
  const file = new WebConfigFile(await scratch.write('web.yml', users), { overlayFile, clock: new ManualClock(0) })
  const isSettledAfter = async (name: string, text: string): Promise<boolean> => {
    await scratch.write(name, text)
    expect(file.load().config.basicAuthUsers.size).toBe(1)
    return file.problem === undefined
  }
  expect([await isSettledAfter('web.yml', ''), await isSettledAfter('overlay.yml', `web: { ${users} }`)]).toEqual([
    false,
    true,
  ])
  expect([await isSettledAfter('overlay.yml', ''), await isSettledAfter('web.yml', users)]).toEqual([false, true])
})

test.each([
  ['tocsin: { silence_policy: [{ max_duration: 1h }] }', '', false],
  ['tocsin: { silence_policy: [{ max_duration: 1h }] }', '{}', true],
  ['http_server_config: { http2: false }', '', true],
  [users, '---\n', false],
])('whether %s can become %j is %s', async (before, after, isApplied) => {
  await using scratch = await scratchDirectory()
  const file = new WebConfigFile(await scratch.write('web.yml', before), { clock: new ManualClock(0) })
  const settings = file.load()
  await scratch.write('web.yml', after)
  expect([file.load() !== settings, file.problem === undefined]).toEqual([isApplied, isApplied])
})
