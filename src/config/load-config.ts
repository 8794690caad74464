// Loads the configuration file, and the template and certificate files that it refers to.

import { readFile } from 'node:fs/promises'
import { runChunked } from '../event-loop/chunked.ts'
import type { Clock } from '../event-loop/clock.ts'
import type { MatcherMode } from '../model/matchers/matcher-parser.ts'
import type { Duration } from '../model/time/instant.ts'
import { ConfigError, type Problem } from '../schema/config-error.ts'
import type { TemplateSet } from '../template/template-set.ts'
import { findWarnings } from './checks/config-checks.ts'
import { checkHttpClients } from './checks/http-clients.ts'
import { type Config, type DecodedConfig, decodeConfig } from './config.ts'
import type { Environment } from './environment-variables.ts'
import { defaultTemplateSet, loadTemplateFiles } from './template-files.ts'

export interface LoadOptions {
  readonly mode: MatcherMode
  /**
   * With 'start', the default, certificates that are invalid or missing are errors, because Alertmanager would not start. With 'check',
   * they are warnings, because `amtool check-config` ignores them. Any other missing file causes a warning, but with 'check' only if its
   * folder exists. Otherwise, the file is probably on another machine.
   */
  readonly purpose?: 'start' | 'check'
  /** How long the notification log remembers notifications. If given, longer repeat intervals cause a warning. */
  readonly retention?: Duration
  readonly clock: Clock
  /** The environment variables that replace `${NAME}` in values. If undefined, `${NAME}` stays as it is. */
  readonly environment?: Environment | undefined
}

/** Loads a configuration file. Throws a ConfigError with all problems, also if the file cannot be read. */
export async function loadConfig(file: string, options: LoadOptions): Promise<Config> {
  return configLoader(file, options)()
}

/** Like loadConfig, but for a text that has already been read. `file` is the path of the text, or another name for it. */
export async function loadConfigText(text: string, file: string, options: LoadOptions): Promise<Config> {
  const defaultTemplates = defaultTemplateSet()
  const decoded = await runChunked(decodeConfig(text, { ...options, file, defaultTemplates }))
  return checkFiles(decoded, { ...options, defaultTemplates })
}

/**
 * Returns a function that loads the configuration file like loadConfig, and that can be called again for a reload. If
 * the text of the file has not changed, a reload skips parsing, which takes most of the time. It only reads the
 * template and certificate files again.
 */
export function configLoader(file: string, options: LoadOptions): () => Promise<Config> {
  const defaultTemplates = defaultTemplateSet()
  const parseOptions = { ...options, file, defaultTemplates }
  let last: DecodedConfig | undefined
  return async () => {
    const text = await readText(file)
    const decoded = last?.config.text === text ? last : await runChunked(decodeConfig(text, parseOptions))
    // checkFiles may add problems to the context of `decoded`, so `decoded` is reused only if the checks pass.
    last = undefined
    const config = await checkFiles(decoded, { ...options, defaultTemplates })
    last = decoded
    return config
  }
}

/** Loads a configuration and its templates, but does not look at certificates and files with secrets. Throws a ConfigError with all problems. */
export async function loadWithoutCredentials(
  file: string,
  { mode, environment }: Pick<LoadOptions, 'mode' | 'environment'>,
): Promise<DecodedConfig> {
  const loaded = await runChunked(decodeConfig(await readText(file), { file, mode, environment }))
  const { templateSet, problems } = await loadTemplates(loaded, loaded.config.templateSet)
  const errors = [...loaded.context.diagnostics.problems, ...problems]
  if (errors.length > 0) throw new ConfigError(errors)
  return { ...loaded, config: { ...loaded.config, templateSet } }
}

/** Returns the templates, and the problems in their files. Reports invalid patterns to the context. */
async function loadTemplates(
  { config, decoded, context }: DecodedConfig,
  defaults: TemplateSet,
): Promise<{ readonly templateSet: TemplateSet; readonly problems: readonly Problem[] }> {
  const { templates } = config
  const { templates: templateSet, problems, badPatterns } = await loadTemplateFiles(templates, defaults)
  for (const { index, message } of badPatterns) {
    const at = context.positionOfItem(decoded, 'templates', index)
    context.diagnostics.report(at, message, 'Use a file name or a pattern with * and ?.')
  }
  return { templateSet, problems }
}

/** Loads the template files, and checks the certificate files. Throws a ConfigError with all problems. */
async function checkFiles(
  { config, decoded, context }: DecodedConfig,
  options: LoadOptions & { readonly defaultTemplates: TemplateSet },
): Promise<Config> {
  const { templateSet, problems } = await loadTemplates({ config, decoded, context }, options.defaultTemplates)
  const isForStart = options.purpose !== 'check'
  const severity = isForStart ? 'error' : 'warning'
  const clientProblems = (await checkHttpClients({ config, decoded, context })).map((finding) =>
    context.diagnostics.locate(severity, finding),
  )
  const errors = [...context.diagnostics.problems, ...clientProblems.filter(isError), ...problems]
  if (errors.length > 0) throw new ConfigError(errors)
  const { clock, retention } = options
  const isExpanded = options.environment !== undefined
  const found = await findWarnings({
    config,
    decoded,
    context,
    templateSet,
    now: clock.now(),
    retention,
    isForStart,
    isExpanded,
  })
  // A certificate that cannot be read is found by two checks. Only the warning of checkHttpClients is kept.
  const others = found.filter((warning) => clientProblems.every((problem) => byPosition(warning, problem) !== 0))
  const warnings = [...context.diagnostics.warnings, ...clientProblems, ...others].sort(byPosition)
  return Object.freeze({ ...config, templateSet, warnings })
}

function isError({ severity }: Problem): boolean {
  return severity === 'error'
}

function byPosition(a: Problem, b: Problem): number {
  return a.line - b.line || a.column - b.column
}

async function readText(file: string): Promise<string> {
  const bytes = await readFile(file).catch((error: NodeJS.ErrnoException) => {
    throw new ConfigError([
      {
        severity: 'error',
        file,
        line: 1,
        column: 1,
        message: `cannot read this file: ${error.message}`,
        hint: 'Check the path and its permissions.',
      },
    ])
  })
  try {
    return new TextDecoder(encodingOf(bytes), { fatal: true, ignoreBOM: true }).decode(bytes)
  } catch {
    throw new ConfigError([
      { severity: 'error', file, line: 1, column: 1, message: 'this file is not UTF-8', hint: 'Save it as UTF-8.' },
    ])
  }
}

/** Returns the encoding that the byte order mark indicates. YAML files can also be in UTF-16. */
function encodingOf(bytes: Uint8Array): string {
  if (bytes[0] === 0xff && bytes[1] === 0xfe) return 'utf-16le'
  if (bytes[0] === 0xfe && bytes[1] === 0xff) return 'utf-16be'
  return 'utf-8'
}
