// Finds the test files that a command line names.

import { glob, readFile, stat } from 'node:fs/promises'
import { join } from 'node:path'
import { CommandLineError } from '../../../platform/command-line/command-line.ts'

/**
 * Replaces folders and patterns by their test files. Other YAML files, such as the configurations beside them, are left out. Throws a
 * CommandLineError if an operand leads to no file.
 */
export async function findTestFiles(operands: readonly string[]): Promise<readonly string[]> {
  if (operands.length === 0)
    throw new CommandLineError('expected test files, folders or patterns, such as: tocsin test tests/')
  const files: string[] = []
  for (const operand of operands) {
    const found = await expand(operand)
    if (found.length === 0) throw new CommandLineError(`there is no test file at '${operand}'`)
    files.push(...found)
  }
  return [...new Set(files)]
}

async function expand(operand: string): Promise<readonly string[]> {
  const isFolder = (await stat(operand).catch(() => undefined))?.isDirectory()
  if (isFolder === false) return [operand]
  const paths = isFolder
    ? await Array.fromAsync(glob('**/*.{yml,yaml}', { cwd: operand }), (path) => join(operand, path))
    : await Array.fromAsync(glob(operand))
  const files: string[] = []
  for (const path of paths.sort()) if (await mayBeTestFile(path)) files.push(path)
  return files
}

/** Does not parse the file, because a test file with a mistake must be reported and not skipped. promtool's tests have `rule_files`. */
async function mayBeTestFile(path: string): Promise<boolean> {
  try {
    const text = await readFile(path, 'utf8')
    return /^(?:config_file|tests) *:|(?:\{\s*|")config_file"?:/m.test(text) && !/^rule_files:/m.test(text)
  } catch (error) {
    return (error as NodeJS.ErrnoException).code !== 'EISDIR'
  }
}
