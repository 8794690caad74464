// `check-config` by a user who may not enter the folder of a password file or a configuration.
// @module-tag root

import { chmodSync, mkdirSync } from 'node:fs'
import { dirname } from 'node:path'
import { expect, test } from 'vitest'
import { serverCommand } from '../support/processes/alert-router.ts'
import { run } from '../support/processes/child-process.ts'
import { scratchDirectory } from '../support/scratch-directory.ts'

// Without capabilities, root is bound by permissions too, and can still read the clone.
const user = ['setpriv', '--bounding-set=-all', '--inh-caps=-all']

test.each(['000', '400'])('a folder with the mode %s gets a hint, and --strict passes', async (mode) => {
  await using scratch = await scratchDirectory()
  mkdirSync(`${scratch.path}/secrets`)
  const password = await scratch.write('secrets/password', 'secret')
  chmodSync(dirname(password), mode)
  const text = `global: { smtp_auth_password_file: ${password} }\nroute: { receiver: a }\nreceivers: [{ name: a }]`
  const check = ['check-config', '--strict', await scratch.write('alertmanager.yml', text)]
  const { code, stdout, stderr } = await run([...user, ...serverCommand, ...check])
  expect(stdout + stderr).toContain(`hint: this user cannot check the file ${password}`)
  expect(code).toBe(0)
})

test.each(['etc', 'etc/alertmanager.yml'])('%s is reported as unreadable, not as missing', async (path) => {
  await using scratch = await scratchDirectory()
  mkdirSync(`${scratch.path}/etc`, { mode: 0 })
  const { code, stderr } = await run([...user, ...serverCommand, 'check-config', path], { cwd: scratch.path })
  expect([code, stderr]).toEqual([1, expect.stringContaining(`path '${path}' cannot be read: permission denied`)])
})
