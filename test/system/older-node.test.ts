// The built server on the oldest Node.js that is preferred to the packaged one. `npm run test:all` installs it.

import { join } from 'node:path'
import { expect, test } from 'vitest'
import { run } from '../support/processes/child-process.ts'
import { takesAnAlert } from '../support/processes/takes-an-alert.ts'

const project = join(import.meta.dirname, '../..')

test('with Node.js 24.8 on the PATH, the server runs on it, and notifies over TLS', async () => {
  const tocsin = [
    'env',
    '-u',
    'npm_node_execpath',
    `PATH=${project}/.peers/node/bin:/usr/bin:/bin`,
    `${project}/bin/tocsin`,
  ]
  expect((await run([...tocsin, '--version'])).stdout).toContain('24.8.')
  await takesAnAlert(tocsin)
})
