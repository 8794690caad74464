// The configuration files of amtool, which contain values for flags.

import { existsSync } from 'node:fs'
import { isAbsolute, join } from 'node:path'
import { isJsonObject } from '../../formats/go/json-object.ts'
import { withLineFeeds } from '../../formats/line-feeds.ts'
import { CommandLineError, type FlagTable } from '../../platform/command-line/command-line.ts'
import { readFileKeepingBytes } from '../../platform/read-text-file.ts'
import { checkEncoding } from '../../platform/schema/check-encoding.ts'
import { ConfigError } from '../../platform/schema/config-error.ts'
import type { CliIo } from './command.ts'

/** An older name of a flag, which amtool still accepts in its files. */
const renamedFlags: Readonly<Record<string, string>> = { comment_required: 'require-comment' }

/**
 * Returns the values that the files contain for `flags`. If several files have the same flag, the first one counts.
 * Throws a CommandLineError if a file or a value is invalid.
 */
export async function readFlagFiles(
  flags: FlagTable,
  environment: CliIo['environment'],
): Promise<ReadonlyMap<string, readonly string[]>> {
  const values = new Map<string, readonly string[]>()
  for (const file of flagFiles(environment)) {
    const written = await readFlags(file)
    for (const [key, value] of Object.entries(written)) {
      const name = renamedFlags[key] ?? key
      if (name !== key && Object.hasOwn(written, name)) continue
      const flag = Object.hasOwn(flags, name) ? flags[name] : undefined
      if (flag === undefined || values.has(name)) continue
      try {
        flag.read([value])
      } catch (error) {
        throw new CommandLineError(`${file}: ${key}: ${(error as Error).message}`)
      }
      values.set(name, [value])
    }
  }
  return values
}

/** The files in the order of their precedence: those of amtool 0.35, and then those of older ones and of Debian's. */
function flagFiles({ HOME, XDG_CONFIG_HOME = '', XDG_CONFIG_DIRS = '' }: CliIo['environment']): ReadonlySet<string> {
  const home = HOME === undefined ? [] : [join(HOME, '.config')]
  // amtool reads only the first of the system's folders.
  const current = [...(isAbsolute(XDG_CONFIG_HOME) ? [XDG_CONFIG_HOME] : home), ...XDG_CONFIG_DIRS.split(':', 1)]
  return new Set([
    ...current.filter(isAbsolute).map((folder) => join(folder, 'amtool/config.yml')),
    ...[...home, '/etc'].flatMap((folder) => [
      join(folder, 'amtool/config.yml'),
      join(folder, 'prometheus/amtool.yml'),
    ]),
  ])
}

async function readFlags(file: string): Promise<Readonly<Record<string, string>>> {
  // As amtool does (cli/config/config.go), this skips a file in a folder that cannot be entered, such as the home of
  // the user before `sudo`.
  if (!existsSync(file)) return {}
  const text = await readFileKeepingBytes(file).catch((error: Error) => {
    throw new CommandLineError(`could not load config file: ${error.message}`)
  })
  if (text === '') return {}
  const { parseAllDocuments } = await import('yaml')
  const { checkSingleDocument } = await import('../../platform/schema/decode-text.ts')
  let parsed: unknown
  try {
    checkEncoding(text, file, { skipsComments: true })
    checkSingleDocument({ text, file })
    // This schema leaves all values as text.
    const [document] = parseAllDocuments(withLineFeeds(text), { schema: 'failsafe' })
    if (document?.errors[0] !== undefined) throw document.errors[0]
    parsed = document?.toJS()
  } catch (error) {
    const place = error instanceof ConfigError ? '' : `${file}: `
    throw new CommandLineError(`could not load config file: ${place}${(error as Error).message}`)
  }
  const flags = parsed || {}
  if (isJsonObject(flags) && Object.values(flags).every((value) => typeof value === 'string')) {
    return flags as Readonly<Record<string, string>> // The line above has checked the values.
  }
  throw new CommandLineError(`could not load config file: ${file}: expected lines such as "output: extended"`)
}
