// The built server on the oldest Node.js 26 that conda-forge has. `npm run test:all` installs it.

import { join } from 'node:path'
import { expect, test } from 'vitest'
import { run } from '../support/processes/child-process.ts'
import { takesAnAlert } from '../support/processes/takes-an-alert.ts'

const project = join(import.meta.dirname, '../..')

test('with Node.js 26.1 on the PATH, the server runs on it, and notifies over TLS', async () => {
  const tocsin = ['env', `PATH=${project}/.peers/node-26.1/bin:/usr/bin:/bin`, `${project}/bin/tocsin`]
  expect((await run([...tocsin, '--version'])).stdout).toContain('26.1.')
  await takesAnAlert(tocsin)
})
