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
