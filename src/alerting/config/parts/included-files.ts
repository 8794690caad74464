// Finds and reads the files that `include` names.

import { realpath, stat } from 'node:fs/promises'
import { dirname, join, relative, resolve } from 'node:path'
import { ConfigError, type Problem } from '../../../platform/schema/config-error.ts'
import type { DecodedConfig } from '../config.ts'
import { GlobError, globVisible, matchesPattern } from '../glob.ts'
import { readText } from '../read-text.ts'
import type { Include } from '../schema/include-schema.ts'
import { isInside } from './check-bounds.ts'
import { maxPartSize } from './check-size.ts'
import { type Bounds, type PartSource, problemIn } from './part.ts'

export interface IncludedFiles {
  /** In the order of the entries, and of the paths within each entry. */
  readonly sources: readonly PartSource[]
  /** Warnings about `include` itself. */
  readonly warnings: readonly Problem[]
}

/** An entry of `include`, and the files that it matches. */
interface Entry {
  readonly include: Include
  readonly files: readonly string[]
}

const unmountedHint =
  'Mount the volume, and reload. To remove the last part from a folder, leave an empty file in its place, or remove the entry from include.'

/**
 * Reads the parts of the main file. Throws a ConfigError if a pattern is invalid.
 * @param known the names of the parts that have a last good version
 */
export async function readIncludedFiles(
  { config, decoded, context }: DecodedConfig,
  known: readonly string[],
): Promise<IncludedFiles> {
  const folder = dirname(config.file)
  const mainFile = await realPathOf(config.file)
  const overlayFile = config.overlay && (await realPathOf(config.overlay.file))
  const warning = (index: number, message: string, hint: string): Problem => {
    const { range } = context.positionOfItem(decoded, 'include', index)
    return context.diagnostics.locate('warning', { range, message, hint })
  }
  const entries: Entry[] = []
  for (const [index, include] of decoded.include.entries()) {
    const files = await globVisible(include.files).catch((error: unknown) => {
      if (!(error instanceof GlobError)) throw error
      throw new ConfigError([
        { ...warning(index, error.message, 'Use a file name or a pattern with * and ?.'), severity: 'error' },
      ])
    })
    entries.push({ include, files })
  }
  const filled = new Set(
    [config.file, config.overlay?.file ?? config.file, ...entries.flatMap(({ files }) => files)].map((file) =>
      resolve(dirname(file)),
    ),
  )
  const orphans = known.map((name) => join(folder, name)).filter((file) => !filled.has(resolve(dirname(file))))
  const sources = new Map<string, PartSource>()
  const warnings: Problem[] = []
  for (const [index, { include, files }] of entries.entries()) {
    const unmounted = await findUnmounted({ include, files }, orphans)
    if (unmounted.length > 0) {
      const folders = new Set(unmounted.map((file) => dirname(file)))
      const message = `there is no part in ${[...folders].join(', ')}, so the last good versions remain in effect`
      warnings.push(warning(index, message, unmountedHint))
    } else if (files.length === 0) {
      const hint = 'Paths are relative to the folder containing this file.'
      warnings.push(warning(index, `no file matches ${include.files}`, hint))
    }
    for (const file of [...files, ...unmounted].sort(byPath)) {
      const name = relative(folder, file)
      if ([mainFile, overlayFile].includes(await realPathOf(file)))
        warnings.push(
          warning(
            index,
            `this file includes itself as ${name}`,
            'It is read only once. Move the parts to a separate folder.',
          ),
        )
      // If several entries match a file, one without bounds must not lift the bounds of another.
      else if (sources.get(name)?.bounds === undefined) {
        const describe = unmounted.includes(file) ? unmountedSource : readSource
        sources.set(name, await describe({ name, file }, include))
      }
    }
  }
  return { sources: [...sources.values()], warnings }
}

/**
 * Reads a part or a template. Throws a ConfigError if that fails, or if the file of a bounded part is too large or not
 * below `folder`.
 */
export async function readPartFile(file: string, folder: string | undefined): Promise<string> {
  const refuse = (message: string, hint: string) => new ConfigError([problemIn(file, message, hint)])
  // readText explains why a file cannot be found.
  const found = await stat(file).catch(() => undefined)
  // Reading a named pipe might never end.
  if (found?.isFile() === false) throw refuse('this is not a regular file', 'Use a pattern that matches only files.')
  if (found !== undefined && folder !== undefined) {
    if (!isInside(await realPathOf(file), await realPathOf(folder)))
      throw refuse(`this link leads out of ${folder}`, 'Replace it with a file.')
    if (found.size > maxPartSize)
      throw refuse(`this file has more than ${maxPartSize} bytes`, 'Split it into several parts.')
  }
  return readText(file)
}

/** Resolves symbolic links. Returns the path itself if there is no such file. */
export function realPathOf(path: string): Promise<string> {
  return realpath(path).catch(() => path)
}

/**
 * Returns the parts of an entry whose volume may not be mounted. Such a folder is empty, or missing together with all
 * that the pattern matches.
 * @param orphans the files with a last good version whose folders have neither a part nor the main file now
 */
async function findUnmounted({ include, files }: Entry, orphans: readonly string[]): Promise<readonly string[]> {
  const unmounted: string[] = []
  for (const file of orphans) {
    if (!matchesPattern(file, include.files)) continue
    if (files.length === 0 || (await stat(dirname(file)).catch(() => undefined)) !== undefined) unmounted.push(file)
  }
  return unmounted
}

function unmountedSource(
  { name, file }: { readonly name: string; readonly file: string },
  include: Include,
): PartSource {
  const problem = problemIn(file, 'cannot read this file: its folder is missing or has no part', unmountedHint)
  return { name, file, bounds: boundsOf(include), text: undefined, problems: [problem] }
}

/** Compares folder by folder, which is the order of `globVisible`. */
function byPath(a: string, b: string): number {
  const first = resolve(a).replaceAll('/', '\0')
  const second = resolve(b).replaceAll('/', '\0')
  return Number(first > second) - Number(first < second)
}

/** Returns the folder before the first wildcard. */
function folderOf(pattern: string): string {
  return dirname(pattern.replace(/[*?[].*/s, '*'))
}

async function readSource(
  { name, file }: { readonly name: string; readonly file: string },
  include: Include,
): Promise<PartSource> {
  const bounds = boundsOf(include)
  try {
    return { name, file, bounds, text: await readPartFile(file, bounds && folderOf(include.files)), problems: [] }
  } catch (error) {
    if (!(error instanceof ConfigError)) throw error
    return { name, file, bounds, text: undefined, problems: error.problems }
  }
}

function boundsOf({ files: _, ...bounds }: Include): Bounds | undefined {
  return Object.values(bounds).some(({ length }) => length > 0) ? bounds : undefined
}
