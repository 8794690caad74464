// Finds the test files that a command line names.

import { glob, stat } from 'node:fs/promises'
import { basename, join, resolve } from 'node:path'
import { CommandLineError } from '../../../platform/command-line/command-line.ts'
import { readTextFile } from '../../../platform/read-text-file.ts'
import { ConfigError, fileProblem } from '../../../platform/schema/config-error.ts'
import { beginsLikeTest, looksLikeTest } from './looks-like-test.ts'

/** In bytes. A larger file without the name of a YAML file is not read. */
const maxOtherSize = 1024 * 1024

export interface FoundFile {
  readonly file: string
  /** Present if the file is a configuration, or if it looks like a test, but its name keeps it from being run. */
  readonly error?: ConfigError
}

/**
 * Replaces folders and patterns by their test files. Other files, such as the configurations beside them, are left out.
 * Throws a CommandLineError if an operand leads to no file.
 */
export async function findTestFiles(operands: readonly string[]): Promise<readonly FoundFile[]> {
  if (operands.length === 0)
    throw new CommandLineError('expected test files, folders or patterns, such as: tocsin test tests/')
  const files = new Map<string, FoundFile>()
  for (const operand of operands) {
    const found = await expand(operand)
    if (found.length === 0) throw new CommandLineError(`there is no test file at '${operand}'`)
    for (const each of found) {
      const key = resolve(each.file)
      if (!files.has(key) || each.error === undefined) files.set(key, each)
    }
  }
  return [...files.values()]
}

async function expand(operand: string): Promise<readonly FoundFile[]> {
  const isFolder = (await stat(operand).catch(() => undefined))?.isDirectory()
  if (isFolder === false) return [await namedFile(operand)]
  const paths = isFolder
    ? await Array.fromAsync(glob(['**/*', '**/.*'], { cwd: operand }), (path) => join(operand, path))
    : await Array.fromAsync(glob(operand))
  const files: FoundFile[] = []
  for (const file of paths.sort()) {
    if (!isFolder || /^[^.].*\.ya?ml$/.test(basename(file))) {
      if (await mayBeTestFile(file)) files.push({ file })
    } else if (await isMisnamedTest(file)) files.push({ file, error: misnamed(file) })
  }
  return files
}

/** `tocsin test alertmanager.yml` is meant as a check of that configuration. */
async function namedFile(file: string): Promise<FoundFile> {
  // A pipe can be read only once.
  const text = (await stat(file)).isFile() ? await readTextFile(file).catch(() => '') : ''
  if (!/^route:/m.test(text) || looksLikeTest(file, text)) return { file }
  const hint = `Check it with: tocsin check-config ${file}`
  return { file, error: new ConfigError([fileProblem(file, 'this is a configuration, not a test file', hint)]) }
}

/** A file that cannot be read counts, so that it is reported. */
async function mayBeTestFile(path: string): Promise<boolean> {
  try {
    return looksLikeTest(path, await readTextFile(path))
  } catch (error) {
    return (error as NodeJS.ErrnoException).code !== 'EISDIR'
  }
}

async function isMisnamedTest(path: string): Promise<boolean> {
  // Editors leave such copies beside the file.
  if (/[~#]$/.test(path)) return false
  const found = await stat(path).catch(() => undefined)
  if (!found?.isFile() || found.size > maxOtherSize) return false
  return beginsLikeTest(await readTextFile(path).catch(() => ''))
}

function misnamed(file: string): ConfigError {
  const message = 'this looks like a test, but in a folder only non-hidden *.yml and *.yaml files are run'
  const hint = 'Rename it, pass it on the command line, or move it out of the folder.'
  return new ConfigError([fileProblem(file, message, hint)])
}
