// Checks configuration files, and prints their mistakes or a summary of their contents. The text output has the same
// format as amtool's.

import type { Config } from '../../alerting/config/config.ts'
import { type LoadOptions, loadConfigText } from '../../alerting/config/load-config.ts'
import { readText } from '../../alerting/config/read-text.ts'
import { parseViews } from '../../api/page/views-file.ts'
import { errorMessage } from '../../model/error-message.ts'
import type { MatcherMode } from '../../model/matchers/matcher-parser.ts'
import { CommandLineError } from '../../platform/command-line/command-line.ts'
import { SystemClock } from '../../platform/event-loop/clock.ts'
import { ConfigError, describeProblem, fileProblem, type Problem } from '../../platform/schema/config-error.ts'
import { nameFileFlags } from '../name-file-flags.ts'
import { overlayOptions } from '../overlay-options.ts'
import type { CliIo } from './command.ts'
import { findYamlFiles } from './find-yaml-files.ts'
import { isViewsFile, isWebConfig, recognizeFile } from './recognize-file.ts'

/** The result of checking one file. */
interface CheckedFile {
  readonly name: string
  readonly isValid: boolean
  /** Undefined if the file has errors, or is of another kind. */
  readonly config?: Config
  /** What a valid file of another kind has, such as `web config`. */
  readonly content?: string
  /** The errors of an invalid file, or the warnings of a valid one. */
  readonly problems: readonly Problem[]
}

export interface CheckOptions {
  /** Files, and folders whose YAML files are checked. If there are none, standard input is checked. */
  readonly paths: readonly string[]
  readonly mode: MatcherMode
  /** Whether to print a list of all problems as JSON. */
  readonly isJson: boolean
  /** Whether warnings are failures. */
  readonly isStrict: boolean
  /** Whether to replace `${NAME}` by environment variables. */
  readonly expandsEnvironment: boolean
  /** The overlay of each file, or ''. */
  readonly overlayFile: string
}

/**
 * Resolves with the exit code. With text output, throws a CommandLineError that states the reason instead of returning
 * 1.
 */
export async function checkConfigFiles(
  { paths, mode, isJson, isStrict, expandsEnvironment, overlayFile }: CheckOptions,
  io: CliIo,
): Promise<number> {
  const environment = expandsEnvironment ? io.environment : undefined
  const options: LoadOptions = {
    mode,
    clock: new SystemClock(),
    purpose: 'check',
    hasHints: true,
    environment,
    ...overlayOptions({ overlayFile }),
  }
  const checked: CheckedFile[] = []
  const files = await findYamlFiles(paths)
  for await (const file of checkAll(files, io, options)) {
    checked.push(file)
    if (!isJson) print(file, io)
  }
  if (isJson) io.stdout(`${JSON.stringify(checked.flatMap(({ problems }) => problems).map(plain), undefined, 2)}\n`)
  else if (files.some((file) => !paths.includes(file))) io.stdout(`${summarize(checked)}\n`)
  return verdict(checked, { isStrict, isJson })
}

/** Checks the files one after the other, or standard input if there are none. */
async function* checkAll(files: readonly string[], io: CliIo, options: LoadOptions): AsyncGenerator<CheckedFile> {
  if (files.length > 0) {
    for (const file of files) yield await check(file, readText(file), options)
    return
  }
  const input = await io.readStdin()
  if (input === undefined) throw new CommandLineError('Failed to read from standard input')
  if (!input.isWellFormed()) throw new CommandLineError('standard input is not UTF-8: save the file as UTF-8')
  yield await check('/dev/stdin', Promise.resolve(input), options)
}

async function check(name: string, text: Promise<string>, options: LoadOptions): Promise<CheckedFile> {
  try {
    const config = await loadConfigText(await text, name, options)
    const web = config.overlay && (await import('../../api/web/web-overlay.ts')).parseWebSection(config.overlay)
    return { name, isValid: true, config, problems: [...config.warnings, ...(web?.warnings ?? [])] }
  } catch (error) {
    if (!(error instanceof ConfigError)) throw error
    const content = await text.catch(() => '')
    if (isWebConfig(content)) return checkWebConfig(name, content)
    if (isViewsFile(content)) return checkViews(name, content)
    const other = recognizeFile(name, content)
    const problems = other ? [other] : nameFileFlags(error.problems, { 'config.overlay': options.overlayFile })
    return { name, isValid: false, problems }
  }
}

/** Checks a file for --web.config.file, and the certificates that it names. */
async function checkWebConfig(name: string, text: string): Promise<CheckedFile> {
  const { parseWebConfig } = await import('../../api/web/web-config.ts')
  const { tlsOptions } = await import('../../api/web/tls.ts')
  try {
    const { tlsServerConfig, warnings } = parseWebConfig(text, name)
    if (tlsServerConfig.enabled) tlsOptions(tlsServerConfig)
    return { name, isValid: true, content: 'web config', problems: warnings }
  } catch (error) {
    const hint = 'Check tls_server_config and the files it refers to.'
    const problems = error instanceof ConfigError ? error.problems : [fileProblem(name, errorMessage(error), hint)]
    return { name, isValid: false, problems }
  }
}

/** Checks a file for --web.views-file. */
function checkViews(name: string, text: string): CheckedFile {
  try {
    return { name, isValid: true, content: count(parseViews(text, name).views.length, 'view'), problems: [] }
  } catch (error) {
    if (!(error instanceof ConfigError)) throw error
    return { name, isValid: false, problems: error.problems }
  }
}

/** Prints a summary of the configuration and its warnings, or all its errors. */
function print({ name, isValid, config, content, problems }: CheckedFile, io: CliIo): void {
  if (!isValid) {
    io.stdout(`Checking '${name}'  FAILED:\n${new ConfigError(problems).withLines()}\n\n`)
    return
  }
  io.stdout(`Checking '${name}'  SUCCESS\n${config ? describe(config) : `Found:\n - ${content}\n`}\n`)
  for (const warning of problems) io.stderr(`${describeProblem(warning)}\n`)
}

function describe({ inhibitRules, receivers, templates, parts, overlay }: Config): string {
  const lines = [
    'Found:',
    ' - global config',
    ' - route',
    ` - ${inhibitRules.length} inhibit rules`,
    ` - ${receivers.length} receivers`,
    ` - ${templates.length} templates`,
    ...(templates.length > 0 ? ['  SUCCESS'] : []),
    ...(overlay === undefined ? [] : [` - overlay ${overlay.file}`]),
    ...parts.map(({ source }) => ` - part ${source.name}`),
  ]
  return `${lines.join('\n')}\n`
}

/**
 * The form of a problem in JSON. Lines and columns count from 1. `length` is the number of characters that the problem
 * is about.
 */
function plain({ severity, file, line, column, message, hint, source }: Problem): object {
  return { severity, file, line, column, length: source?.width ?? 1, message, hint }
}

function summarize(checked: readonly CheckedFile[]): string {
  const invalid = checked.filter(({ isValid }) => !isValid).length
  const warnings = countWarnings(checked)
  return `${count(checked.length, 'file')}: ${checked.length - invalid} valid, ${invalid} with errors, ${count(warnings, 'warning')}`
}

function countWarnings(checked: readonly CheckedFile[]): number {
  return checked
    .flatMap(({ isValid, problems }) => (isValid ? problems : []))
    .filter(({ severity }) => severity === 'warning').length
}

function count(number: number, what: string): string {
  return `${number} ${what}${number === 1 ? '' : 's'}`
}

/** Returns the exit code. With text output, throws an error that states the reason instead of returning 1. */
function verdict(
  checked: readonly CheckedFile[],
  { isStrict, isJson }: { isStrict: boolean; isJson: boolean },
): number {
  const invalid = checked.filter(({ isValid }) => !isValid).length
  const warnings = isStrict ? countWarnings(checked) : 0
  if (invalid + warnings === 0) return 0
  if (isJson) return 1
  throw new CommandLineError(
    invalid > 0
      ? `failed to validate ${invalid} file(s)`
      : `found ${count(warnings, 'warning')}, which --strict does not allow`,
  )
}
