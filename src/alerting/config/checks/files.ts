// Finds files that the configuration refers to and that cannot be read. Tocsin reads most of them when it notifies, so
// without this check the mistake would become known with the first alert.

import { constants } from 'node:fs'
import { access, realpath, stat } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import type { FileReference } from '../../../platform/schema/decode-context.ts'
import type { Finding } from '../../../platform/schema/diagnostics.ts'
import { glob } from '../glob.ts'
import type { CheckedConfig } from './config-check.ts'

const missing = 'there is no such file'
const denied = 'permission denied'
const directory = 'it is a directory'

/** Finds unreadable files. `check-config` skips folders that it cannot open, because it may run on another machine. */
export async function* checkFiles(checked: CheckedConfig): AsyncGenerator<Finding> {
  for (const file of checked.context.files) {
    const stats = await stat(file.path).catch(() => undefined)
    const reason = stats?.isDirectory() ? directory : await whyUnreadable(file.path)
    if (reason !== undefined && !(await isSkipped(file, checked))) yield await describeUnreadable(file, reason)
  }
}

/** Yields hints for the files that `checkFiles` skips, if they seem to belong to this machine. */
export async function* checkSkippedFiles(checked: CheckedConfig): AsyncGenerator<Finding> {
  for (const file of checked.context.files) {
    if (!(await isSkipped(file, checked))) continue
    const reason = await whyUnreadable(file.path)
    if (reason === missing && (await isBesideConfig(file))) yield await describeUnreadable(file, reason)
    if (reason !== denied) continue
    yield {
      range: file.range,
      message: `this user cannot check ${nameOf(file)}: ${denied} for its folder`,
      hint: 'To check it, run this command as the user that runs Tocsin.',
    }
  }
}

async function isSkipped({ path }: FileReference, { isForStart }: CheckedConfig): Promise<boolean> {
  return !isForStart && (await whyUnreadable(dirname(path), constants.R_OK | constants.X_OK)) !== undefined
}

async function describeUnreadable(file: FileReference, reason: string): Promise<Finding> {
  const hidden = file.isMasked
    ? ' The value is hidden, because it may be the secret itself: start the path with ./ or / to see it.'
    : ''
  return {
    range: file.range,
    message: `cannot read ${nameOf(file)}: ${reason}`,
    hint: `Notifications that need it will fail. ${await adviceFor(file, reason)}${hidden}`,
  }
}

async function adviceFor(file: FileReference, reason: string): Promise<string> {
  if (reason === directory)
    return 'Check the path. Docker creates a directory if the file that it should mount is missing.'
  if (file.configFolder === undefined) return 'Check the path and its permissions.'
  // The working directory may have been deleted since the start, which must not fail a reload.
  const [start, folder] = await Promise.all(
    ['.', file.configFolder].map((path) => realpath(path).catch(() => 'deleted')),
  )
  const rule = `This path is relative to the working directory (${start}), as in Alertmanager.`
  if (reason !== missing) return `${rule} Check its permissions.`
  return (await isBesideConfig(file))
    ? `${rule} The file is next to the configuration, so use an absolute path starting with ${folder}.`
    : `${rule} The file is not next to the configuration either.`
}

async function isBesideConfig({ path, configFolder }: FileReference): Promise<boolean> {
  return configFolder !== undefined && (await whyUnreadable(join(configFolder, path), constants.F_OK)) === undefined
}

function nameOf({ path, isMasked }: FileReference): string {
  return isMasked ? 'the file' : `the file ${path}`
}

async function whyUnreadable(path: string, mode = constants.R_OK): Promise<string | undefined> {
  try {
    await access(path, mode)
    return undefined
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException
    if (code === 'ENOENT') return missing
    return code === 'EACCES' ? denied : String(code)
  }
}

/** Returns the patterns that match no file. */
export async function findUnmatched(patterns: readonly string[]): Promise<readonly string[]> {
  const unmatched: string[] = []
  for (const pattern of patterns) if (pattern !== '' && (await glob(pattern)).length === 0) unmatched.push(pattern)
  return unmatched
}

export async function* checkTemplatePatterns(checked: CheckedConfig): AsyncGenerator<Finding> {
  const { config, decoded, context, isForStart, unmatchedPatterns = [] } = checked
  for (const [index, pattern] of config.templates.entries()) {
    if (!unmatchedPatterns.includes(pattern)) continue
    if (!isForStart && (await glob(dirname(pattern))).length === 0) continue
    yield {
      range: context.positionOfItem(decoded, 'templates', index).range,
      message: `no file matches ${pattern}`,
      hint: 'Paths are relative to the folder containing the configuration file. Matching subfolders with ** is not supported.',
    }
  }
}
