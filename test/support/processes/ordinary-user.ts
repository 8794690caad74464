// Permissions do not restrict root, but tests often run as root.

import { chownSync, readdirSync } from 'node:fs'
import { join } from 'node:path'

/** The id of a user and of a group without any rights, on most systems. */
export const unprivileged = 65_534

/**
 * If this process runs as root, makes it run as an ordinary user until the returned object is disposed of.
 * @param directory will belong to that user, with the files in it
 */
export function becomeOrdinaryUser(directory: string): Disposable {
  if (process.getuid?.() !== 0) return { [Symbol.dispose]: () => {} }
  for (const path of [directory, ...readdirSync(directory).map((name) => join(directory, name))]) {
    chownSync(path, unprivileged, unprivileged)
  }
  process.seteuid?.(unprivileged)
  return { [Symbol.dispose]: () => process.seteuid?.(0) }
}
