// Finds the files that a command line names.

import { readdir, stat } from 'node:fs/promises'
import { join } from 'node:path'
import { CommandLineError } from '../../platform/command-line/command-line.ts'

/**
 * Replaces folders by their YAML files, except hidden ones. Throws a CommandLineError if a path cannot be read. As in
 * amtool, no file is read before all paths have been checked.
 */
export async function findYamlFiles(operands: readonly string[]): Promise<readonly string[]> {
  const files: string[] = []
  for (const path of operands) {
    const refuse = ({ code }: NodeJS.ErrnoException): never => {
      const denied = 'cannot be read: permission denied. Run this command as the user that runs Tocsin'
      throw new CommandLineError(`path '${path}' ${code === 'EACCES' ? denied : 'does not exist'}`)
    }
    const found = await stat(path).catch(refuse)
    if (!found.isDirectory()) {
      files.push(path)
      continue
    }
    const names = (await readdir(path).catch(refuse)).filter((name) => /^[^.].*\.ya?ml$/.test(name)).sort()
    if (names.length === 0) throw new CommandLineError(`there is no .yml or .yaml file in '${path}'`)
    files.push(...names.map((name) => join(path, name)))
  }
  return files
}
