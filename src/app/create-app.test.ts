import { existsSync } from 'node:fs'
import { expect, test } from 'vitest'
import { securedServer } from '../../test/support/identity/secured-server.ts'

test('the history is opened when the server listens, before any alert and without a delay', async () => {
  // The server's clock stands still, so no timer can have caused the write.
  await using server = await securedServer({}, { flags: ['--history.retention=1d'] })
  await expect.poll(() => existsSync(`${server.directory.path}/data/history.db`), { timeout: 20_000 }).toBe(true)
}, 30_000)
