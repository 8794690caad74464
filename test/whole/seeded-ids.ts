// Ids decide which member sends a notice, and the order of records. Seeding them makes a cluster repeat itself.

import crypto from 'node:crypto'
import { syncBuiltinESMExports } from 'node:module'

/** Replaces `randomUUID` in all modules until the result is disposed of. Only one scenario may run at a time. */
export function seededIds(): Disposable {
  const { randomUUID } = crypto
  let count = 0
  const use = (replacement: typeof randomUUID): void => {
    crypto.randomUUID = replacement
    syncBuiltinESMExports()
  }
  use(() => crypto.hash('md5', `${count++}`).replace(/(.{8})(.{4}).(.{3}).(.{3})/, '$1-$2-4$3-8$4-') as crypto.UUID)
  return { [Symbol.dispose]: () => use(randomUUID) }
}
