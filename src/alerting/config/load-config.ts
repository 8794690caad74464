// Loads the configuration file, and the template and certificate files that it refers to.

import { existsSync } from 'node:fs'
import { readdir } from 'node:fs/promises'
import type { MatcherMode } from '../../model/matchers/matcher-parser.ts'
import { runChunked } from '../../platform/event-loop/chunked.ts'
import type { Clock } from '../../platform/event-loop/clock.ts'
import { ConfigError, type Problem } from '../../platform/schema/config-error.ts'
import type { CheckedConfig } from './checks/config-check.ts'
import { findWarnings } from './checks/config-checks.ts'
import { findDeletedMembers } from './checks/deleted-members.ts'
import { findUnmatched } from './checks/files.ts'
import { checkHttpClients } from './checks/http-clients.ts'
import { findRotasWithoutLocation } from './checks/missing-locations.ts'
import { type Config, type DecodedConfig, decodeConfig, type FileText } from './config.ts'
import type { Environment } from './environment-variables.ts'
import type { Inspect } from './parts/load-part.ts'
import type { LastGoodVersions, ListResources, PartsLoader } from './parts/parts-loader.ts'
import { readText } from './read-text.ts'
import { defaultTemplateSet, type LoadedTemplates, loadTemplateFiles } from './template-files.ts'

export interface LoadOptions {
  readonly mode: MatcherMode
  /**
   * With 'start', the default, certificates that are invalid or missing are errors, because Alertmanager would not
   * start. With 'check', they are warnings, because `amtool check-config` ignores them. Any other missing file causes a
   * warning, but with 'check' only if its folder exists. Otherwise, the file is probably on another machine.
   * 'reload' is like 'start', except that only a start accepts a rota whose time zone is ambiguous, or that lacks a
   * member's receiver before its rotation has ended.
   */
  readonly purpose?: 'start' | 'reload' | 'check'
  /** Whether the warnings also have hints. */
  readonly hasHints?: boolean
  readonly clock: Clock
  /** The environment variables that replace `${NAME}` in values. If undefined, `${NAME}` stays as it is. */
  readonly environment?: Environment | undefined
  /** The value of --config.overlay, or ''. */
  readonly overlayFile?: string
  /** True if an `overlayFile` that does not exist counts as none. */
  readonly isOverlayOptional?: boolean
  /** Rejects with a ConfigError if the section `web` of the overlay is invalid. Its schema belongs to the API. */
  readonly checkWebSection?: (overlay: FileText) => Promise<unknown>
}

/** Returns undefined without an overlay. Throws a ConfigError if it cannot be read. */
export async function readOverlay(file = '', isOptional = false): Promise<FileText | undefined> {
  return file === '' || (isOptional && !existsSync(file)) ? undefined : { file, text: await readText(file) }
}

/**
 * Loads a configuration file and its parts. Throws a ConfigError with the problems of any of them, also if the file
 * cannot be read.
 */
export async function loadConfig(file: string, options: LoadOptions): Promise<Config> {
  return loadConfigText(await readText(file), file, options)
}

/** Like loadConfig, but for a text that has been read. `file` is the path of the text, or another name for it. */
export async function loadConfigText(text: string, file: string, options: LoadOptions): Promise<Config> {
  const overlay = await readOverlay(options.overlayFile, options.isOverlayOptional)
  const main = await checkFiles(await runChunked(decodeConfig(text, { ...options, file, overlay })), options)
  return withValidParts(main, inspector(options))
}

export interface ReloadOptions extends Omit<LoadOptions, 'purpose'> {
  /** The folder for the last good versions of the parts. Without it, an invalid part is left out. */
  readonly partsDirectory?: string
  /** Returns the source of the parts that are not files, if there is one. */
  readonly resources?: () => ListResources | undefined
}

/** What a load reads again. With `resources`, the files count as they were at the last successful load. */
export type LoadScope = 'all' | 'resources'

/**
 * Returns a function that loads the configuration for a server, and that can be called again for a reload. An invalid
 * part is not an error: see `Config.parts`. If the text of the main file has not changed, a reload skips parsing it,
 * which takes most of the time.
 */
export function configLoader(file: string, options: ReloadOptions): (scope?: LoadScope) => Promise<Config> {
  const { partsDirectory } = options
  const loadMain = mainFileLoader(file)
  let lastGood: LastGoodVersions | undefined
  let parts: PartsLoader | undefined
  let purpose: NonNullable<LoadOptions['purpose']> = 'start'
  return async (scope) => {
    if (scope === 'resources' && parts !== undefined) return parts.load()
    const current = { ...options, purpose }
    const main = await loadMain(current)
    purpose = 'reload'
    const resources = options.resources?.()
    const hasParts = main.decoded.include.length > 0 || resources !== undefined || parts !== undefined
    // The versions of an earlier process are deleted even without `include`. They would otherwise come back with it.
    if (!hasParts && !(await hasFiles(partsDirectory))) return main.config
    const module = await import('./parts/parts-loader.ts')
    if (partsDirectory !== undefined) lastGood ??= await module.LastGoodVersions.open(partsDirectory)
    const next = new module.PartsLoader({ main, inspect: inspector(current), lastGood, resources })
    const config = await next.load()
    parts = next
    return config
  }
}

async function hasFiles(folder: string | undefined): Promise<boolean> {
  return folder !== undefined && (await readdir(folder).catch(() => [])).length > 0
}

function mainFileLoader(file: string): (options: LoadOptions) => Promise<DecodedConfig> {
  const defaultTemplates = defaultTemplateSet()
  let last: DecodedConfig | undefined
  return async (options) => {
    const text = await readText(file)
    const overlay = await readOverlay(options.overlayFile, options.isOverlayOptional)
    const unchanged = last?.config.text === text && last.config.overlay?.text === overlay?.text ? last : undefined
    const decoded = unchanged ?? (await runChunked(decodeConfig(text, { ...options, file, defaultTemplates, overlay })))
    // checkFiles may add problems to the context of `decoded`, so `decoded` is reused only if the checks pass.
    last = undefined
    const checked = await checkFiles(decoded, options)
    last = decoded
    return checked
  }
}

/** Adds the included files to a configuration. Throws a ConfigError with the problems of all of them. */
export async function withValidParts(main: DecodedConfig, inspect: Inspect = async () => []): Promise<Config> {
  if (main.decoded.include.length === 0) return main.config
  const module = await import('./parts/parts-loader.ts')
  const config = await new module.PartsLoader({ main, inspect }).load()
  const problems = config.parts.flatMap((part) => part.problems)
  if (problems.length > 0) throw new ConfigError(problems)
  return config
}

/**
 * Loads a configuration, its parts and its templates, but does not look at certificates and files with secrets. Throws
 * a ConfigError with all problems.
 */
export async function loadWithoutCredentials(
  file: string,
  { mode, environment, overlayFile, clock }: Pick<LoadOptions, 'mode' | 'environment' | 'overlayFile' | 'clock'>,
): Promise<DecodedConfig> {
  const text = await readText(file)
  const overlay = await readOverlay(overlayFile)
  const loaded = await runChunked(decodeConfig(text, { file, mode, environment, overlay }))
  const { templates: templateSet, problems } = await loadTemplates(loaded)
  const inspect = async (decoded: DecodedConfig) => findDeletedMembers({ ...decoded, now: clock.now() }, 'error')
  const errors = [...loaded.context.diagnostics.problems, ...(await inspect(loaded)), ...problems]
  if (errors.length > 0) throw new ConfigError(errors)
  return { ...loaded, config: await withValidParts({ ...loaded, config: { ...loaded.config, templateSet } }, inspect) }
}

/** Returns the templates, and the problems in their files. Reports invalid patterns to the context. */
async function loadTemplates({ config, decoded, context }: DecodedConfig): Promise<LoadedTemplates> {
  const loaded = await loadTemplateFiles(config.templates, config.templateSet)
  for (const { index, message } of loaded.badPatterns) {
    const at = context.positionOfItem(decoded, 'templates', index)
    context.diagnostics.report(at, message, 'Use a file name or a pattern with * and ?.')
  }
  return loaded
}

/** Loads the template files, and checks the certificate files. Throws a ConfigError with all problems. */
async function checkFiles(main: DecodedConfig, options: LoadOptions): Promise<DecodedConfig> {
  const { diagnostics } = main.context
  const { templates: templateSet, files: templateFiles, problems, hints } = await loadTemplates(main)
  const config = { ...main.config, templateSet, templateFiles }
  const byPurpose = await findProblemsByPurpose(main, options, 'refuse to start')
  const errors = [...diagnostics.problems, ...byPurpose.filter(isError), ...problems]
  if (errors.length > 0) throw new ConfigError(errors)
  if (config.overlay !== undefined) await options.checkWebSection?.(config.overlay)
  const found = await findWarnings(await toCheck({ ...main, config }, options))
  const warnings = [...diagnostics.warnings, ...combine(byPurpose, found)].sort(byPosition).concat(hints)
  return { ...main, config: Object.freeze({ ...config, warnings }) }
}

/** Returns the function that makes the same checks for a part. */
function inspector(options: LoadOptions): Inspect {
  return async (part, limits) =>
    combine(
      await findProblemsByPurpose(part, options, 'refuse this part'),
      await findWarnings({ ...(await toCheck(part, options)), ...limits }),
    )
}

/**
 * Returns the problems that are errors for some purposes, and warnings for others.
 * @param refusal what a server does about an unusable certificate. A mere warning has to say that.
 */
async function findProblemsByPurpose(
  decoded: DecodedConfig,
  { purpose = 'start', clock }: LoadOptions,
  refusal: string,
): Promise<readonly Problem[]> {
  const { diagnostics } = decoded.context
  const ofClients = (await checkHttpClients(decoded)).map((finding) =>
    purpose === 'check'
      ? diagnostics.locate('warning', {
          ...finding,
          message: `${finding.message}, so a server on this machine would ${refusal}`,
        })
      : diagnostics.locate('error', finding),
  )
  const ofRotas = [findRotasWithoutLocation, findDeletedMembers].flatMap((find) =>
    find({ ...decoded, now: clock.now() }, purpose === 'start' ? 'warning' : 'error'),
  )
  return [...ofClients, ...ofRotas]
}

async function toCheck(
  decoded: DecodedConfig,
  { clock, purpose, environment, hasHints = false }: LoadOptions,
): Promise<CheckedConfig> {
  return {
    ...decoded,
    now: clock.now(),
    hasHints,
    unmatchedPatterns: await findUnmatched(decoded.config.templates),
    isForStart: purpose !== 'check',
    isExpanded: environment !== undefined,
  }
}

/** A certificate that cannot be read is found by two checks. Only the problem of checkHttpClients is kept. */
function combine(problems: readonly Problem[], warnings: readonly Problem[]): readonly Problem[] {
  const others = warnings.filter((warning) =>
    problems.every((problem) => warning.file !== problem.file || byPosition(warning, problem) !== 0),
  )
  return [...problems, ...others]
}

function isError({ severity }: Problem): boolean {
  return severity === 'error'
}

function byPosition(a: Problem, b: Problem): number {
  return a.line - b.line || a.column - b.column
}
