// Persists the last good version of each part. Parts contain secrets, so they are not in the databases, where deleted
// rows linger and which are copied for troubleshooting. Each is a file that only the server's user can read.

import { hash } from 'node:crypto'
import { mkdir, readdir, readFile, rename, rm, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import { syncDirectory } from '../../../platform/optional-file-calls.ts'
import type { Problem } from '../../../platform/schema/config-error.ts'
import { newerFormatError } from '../../../platform/storage/storage-error.ts'
import { type PartVersion, problemIn } from './part.ts'

/** The version of the files' format. A file without the field `format` has version 1. */
const formatVersion = 1

export class LastGoodVersions {
  readonly #directory: string
  #versions = new Map<string, PartVersion>()
  /** The content of each file, by its name. Undefined for a damaged or incomplete file. */
  readonly #onDisk = new Map<string, PartVersion | undefined>()
  /** About the files that could not be read. They are reported once. */
  readonly #warnings: Problem[] = []

  /**
   * Reads the versions in a folder, which need not exist. The next `replace` warns of damaged files.
   * @throws StorageError if a later version of Tocsin has written a file
   */
  static async open(directory: string): Promise<LastGoodVersions> {
    const opened = new LastGoodVersions(directory)
    for (const file of await readdir(directory).catch(() => [])) {
      const path = join(directory, file)
      const version = decode(await readFile(path, 'utf8').catch(() => ''), path)
      opened.#onDisk.set(file, version)
      if (version !== undefined && file === digest(version.name)) opened.#versions.set(version.name, version)
      // A kill may leave a file behind that was not complete yet.
      else if (!file.endsWith('.new')) opened.#warnings.push(warningOfDamage(path))
    }
    return opened
  }

  private constructor(directory: string) {
    this.#directory = directory
  }

  /** The versions by the names of their parts. */
  get versions(): ReadonlyMap<string, PartVersion> {
    return this.#versions
  }

  /**
   * Replaces all versions. If they cannot be written, resolves with a warning. They stay in memory then, and the next
   * call tries again.
   */
  async replace(versions: readonly PartVersion[]): Promise<readonly Problem[]> {
    this.#versions = new Map(
      versions.map(({ name, text, templates, definitions }) => [name, { name, text, templates, definitions }]),
    )
    try {
      await this.#persist()
      return this.#warnings.splice(0)
    } catch (error) {
      const message = `cannot save the last good versions of the parts: ${(error as Error).message}`
      return [{ ...problemIn(this.#directory, message, 'Check the disk, and reload.'), severity: 'warning' }]
    }
  }

  async #persist(): Promise<void> {
    const wanted = new Map([...this.#versions].map(([name, version]) => [digest(name), version]))
    if (isDeepStrictEqual(wanted, this.#onDisk)) return
    await mkdir(this.#directory, { recursive: true, mode: 0o700 })
    for (const file of new Set([...this.#onDisk.keys(), ...wanted.keys()])) {
      const path = join(this.#directory, file)
      const version = wanted.get(file)
      if (version === undefined) {
        await rm(path, { force: true })
        this.#onDisk.delete(file)
      } else if (!isDeepStrictEqual(version, this.#onDisk.get(file))) {
        await writeFile(`${path}.new`, encode(version), { mode: 0o600, flush: true })
        await rename(`${path}.new`, path)
        this.#onDisk.set(file, version)
      }
    }
    await syncDirectory(this.#directory)
  }
}

function warningOfDamage(path: string): Problem {
  const message = 'the last good version of a part could not be read, and was discarded'
  return {
    ...problemIn(path, message, 'Check the disk. If the part is currently invalid, no version of it is in effect.'),
    severity: 'warning',
  }
}

function encode(version: PartVersion): string {
  const json = JSON.stringify({ format: formatVersion, ...version })
  return `${digest(json)}\n${json}\n`
}

function decode(content: string, path: string): PartVersion | undefined {
  const [checksum, json = ''] = content.split('\n')
  if (checksum !== digest(json)) return undefined
  const { format = 1, ...version } = JSON.parse(json)
  if (format > formatVersion) throw newerFormatError(path, { format, supported: formatVersion })
  return version
}

function digest(text: string): string {
  return hash('sha256', text)
}
