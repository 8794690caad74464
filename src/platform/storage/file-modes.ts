// Keeps other users of the machine away from Tocsin's files in the data directory. The rights of the owner and the
// group never change, because Kubernetes grants access to a volume through its group. A stricter umask for the whole
// process would be simpler, but would also lock log shippers out of the event recorder's files.

import { chmodSync, closeSync, constants, existsSync, lstatSync, openSync, readdirSync, realpathSync } from 'node:fs'
import { join } from 'node:path'

/** The mode of a new file, before the umask applies. */
export const dataFileMode = 0o660

/** SQLite's default mode, without the rights of others. */
const databaseMode = 0o640

const othersRights = 0o007

/** The directory may also hold files of Alertmanager or of other programs, whose users must keep their access. */
const ownFile =
  /^(?:(?:silences|alerts|history|promised|hot)\.db(?:-wal|-shm|-journal|-log\.\d+|\.corrupt-.+)?|boot-id)$/
const ownDirectories: readonly string[] = ['config-parts', 'refresh-tokens']

/**
 * Takes the rights of other users away from Tocsin's files in a directory. Returns the paths for which that has failed,
 * for example because they have another owner.
 */
export function restrictDataFiles(directory: string): readonly string[] {
  return namesIn(directory).flatMap((name) => {
    const path = join(directory, name)
    if (ownFile.test(name)) return restrict(path) ? [] : [path]
    if (!ownDirectories.includes(name)) return []
    return [path, ...namesIn(path).map((inner) => join(path, inner))].filter((each) => !restrict(each))
  })
}

/**
 * Creates or restricts the file of a database before SQLite opens it. SQLite has no setting for the mode of a database,
 * but copies that mode to new journals and write-ahead logs.
 */
export function restrictDatabase(path: string): void {
  try {
    // An existing file must not be opened, because closing it would release this process's locks on it.
    if (!existsSync(path)) closeSync(openSync(path, constants.O_WRONLY | constants.O_CREAT, databaseMode))
    // SQLite follows a link, and puts its other files beside the target.
    const target = realpathSync(path)
    for (const suffix of ['', '-wal', '-shm', '-journal']) restrict(target + suffix)
  } catch {
    // SQLite cannot open the file either, and its error gets the advice.
  }
}

/** Returns false if other users keep a right. Links and devices stay as they are, because others may use them too. */
function restrict(path: string): boolean {
  try {
    const stats = lstatSync(path, { throwIfNoEntry: false })
    if ((stats?.isFile() || stats?.isDirectory()) && (stats.mode & othersRights) !== 0)
      chmodSync(path, stats.mode & 0o7777 & ~othersRights)
    return true
  } catch {
    return false
  }
}

function namesIn(directory: string): readonly string[] {
  try {
    return readdirSync(directory)
  } catch {
    return []
  }
}
