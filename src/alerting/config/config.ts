// The type of the parsed configuration, and the functions that parse it from the text of a file.

import { dirname } from 'node:path'
import type { MatcherMode } from '../../model/matchers/matcher-parser.ts'
import type { Rota } from '../../model/rota.ts'
import type { Duration } from '../../model/time/instant.ts'
import type { Chunked } from '../../platform/event-loop/chunked.ts'
import { ConfigError, type Problem } from '../../platform/schema/config-error.ts'
import { DecodeContext, type Substitute } from '../../platform/schema/decode-context.ts'
import type { Secret } from '../../platform/schema/secret.ts'
import { SourceText } from '../../platform/schema/source-text.ts'
import { findSecondDocument } from '../../platform/schema/yaml/second-document.ts'
import type { YamlNode } from '../../platform/schema/yaml/yaml-node.ts'
import { readYamlChunked, type YamlDocument } from '../../platform/schema/yaml/yaml-reader.ts'
import { writeYaml } from '../../platform/schema/yaml/yaml-writer.ts'
import type { NamedText, TemplateSet } from '../../platform/template/template-set.ts'
import type { RouteConfig } from '../routing/route-schema.ts'
import { type AlertRules, alertRulesOf } from './alert-rules.ts'
import { checkReferences } from './check-references.ts'
import { configHash } from './config-hash.ts'
import { type Environment, EnvironmentVariables } from './environment-variables.ts'
import { explainErrors } from './mistakes/explain-errors.ts'
import { createKeyHint } from './mistakes/key-hints.ts'
import { decodeWithOverlay } from './overlay/decode-overlay.ts'
import type { PartOutcome } from './parts/part.ts'
import { receiversInUse } from './receiver-references.ts'
import { type ConfigFile, configFile } from './schema/config-schema.ts'
import type { EventRecorderConfig } from './schema/event-recorder-schema.ts'
import { defaultGlobalConfig, type GlobalConfig } from './schema/global-schema.ts'
import type { HeartbeatConfig, OutboundHeartbeatConfig } from './schema/heartbeat-schema.ts'
import { inheritGlobals, normalizeGlobals, type ReceiverConfig, receiverConfigOf } from './schema/receiver-schema.ts'
import { rotasAmong } from './schema/rota-schema.ts'
import type { TracingConfig } from './schema/tracing-schema.ts'
import type { UpkeepConfig } from './schema/upkeep-schema.ts'
import { defaultTemplateSet } from './template-files.ts'

/** A valid configuration, which never changes. A reload creates a new one. */
export interface Config extends AlertRules, UpkeepConfig {
  /** The path as given on the command line. */
  readonly file: string
  /** The file's text. */
  readonly text: string
  /**
   * Returns the file's text without comments, and with `<secret>` in place of each secret. All lines keep their
   * numbers.
   */
  readonly textWithoutSecrets: () => string
  /** The file of --config.overlay. The other properties contain its keys. */
  readonly overlay: (FileText & Pick<Config, 'textWithoutSecrets'>) | undefined
  /** The value of the metric alertmanager_config_hash. */
  readonly hash: number
  /**
   * Returns the configuration as Alertmanager prints it, with defaults and without secrets. /api/v2/status returns this
   * text as `config.original`.
   */
  readonly original: () => string
  /** The values of the expanded environment variables. They can be in any key, and no output may show them. */
  readonly expandedValues: readonly Secret[]
  readonly global: GlobalConfig
  /** The glob patterns of the template files. */
  readonly templates: readonly string[]
  /** The default templates. loadConfig adds the templates in the files that match `templates`. */
  readonly templateSet: TemplateSet
  /** Those files by their paths, if loadConfig has read them. `templateSet` knows only their base names. */
  readonly templateFiles?: readonly NamedText[]
  readonly receivers: readonly ReceiverConfig[]
  /** The receivers that are rotas, by name. */
  readonly rotas: ReadonlyMap<string, Rota>
  /** The names of the receivers that can be notified. The others are ignored, as in Alertmanager (app/reloader.go). */
  readonly receiversInUse: ReadonlySet<string>
  /** How long an acknowledgement lasts if its author chooses no end. Undefined means until the alert resolves. */
  readonly acknowledgementDuration: Duration | undefined
  readonly heartbeats: readonly HeartbeatConfig[]
  readonly outboundHeartbeat: OutboundHeartbeatConfig | undefined
  readonly tracing: TracingConfig
  readonly eventRecorder: EventRecorderConfig
  /**
   * Warnings about what will fail or have no effect. decodeConfig finds fewer than loadConfig, because it reads no
   * other files.
   */
  readonly warnings: readonly Problem[]
  /**
   * The included files and resources. The other properties contain what is in force of them. decodeConfig finds none.
   */
  readonly parts: readonly PartOutcome[]
}

export interface FileText {
  readonly file: string
  readonly text: string
}

export interface ParseOptions {
  /** The path of the file, for error messages and for resolving relative paths in the file. */
  readonly file: string
  readonly mode: MatcherMode
  /** The default templates, if they have been parsed already. */
  readonly defaultTemplates?: TemplateSet
  /** The environment variables that replace `${NAME}` in values. If undefined, `${NAME}` stays as it is. */
  readonly environment?: Environment | undefined
  /** A second file with keys that only Tocsin knows. */
  readonly overlay?: FileText | undefined
  /** Replaces values before they are decoded. */
  readonly substitute?: Substitute
}

/** A configuration with its decode context, for checks that report positions. */
export interface DecodedConfig {
  readonly config: Config
  /** The decoded file. `context` knows the positions of its objects. */
  readonly decoded: ConfigFile
  readonly context: DecodeContext
  readonly complete: CompleteFile
  readonly options: ParseOptions
  readonly variables: EnvironmentVariables | undefined
}

/** A valid file with the defaults of `global`, and with the keys that its receivers inherit. */
export type CompleteFile = ConfigFile & { readonly global: GlobalConfig; readonly route: RouteConfig }

/**
 * Parses a configuration without reading other files, in chunks, because a thousand routes take a tenth of a second.
 * Throws a ConfigError with all problems.
 */
export function* decodeConfig(text: string, options: ParseOptions): Chunked<DecodedConfig> {
  const { file, mode, defaultTemplates: templateSet = defaultTemplateSet() } = options
  const variables = options.environment && new EnvironmentVariables(options.environment)
  const document = yield* readYamlChunked(text, variables?.expand)
  yield 'long'
  const source = new SourceText(file, text)
  source.setComments(document.comments)
  const context = new DecodeContext({
    source,
    mode,
    directory: dirname(file),
    keyHint: createKeyHint(),
    maskMessage: variables?.mask,
    substitute: options.substitute,
  })
  const second = findSecondDocument(text)
  if (second !== undefined) {
    context.diagnostics.warn(second, second.message, second.hint)
    // Only decoding finds the secrets of a text, so any of the rest may be one. The blank after the marker has to stay.
    source.mask({ start: second.range.end + 1, end: text.length })
  }
  const root = rootOf(document, context)
  const overlay = options.overlay && new SourceText(options.overlay.file, options.overlay.text)
  const decoded =
    root &&
    (overlay ? yield* decodeWithOverlay(root, overlay, { context, variables }) : context.decodeRoot(configFile, root))
  if (decoded !== undefined) checkReferences(decoded, context)
  yield 'long'
  const inherited = decoded && withInherited(decoded, context)
  const missing = variables?.missing ?? []
  if (
    decoded === undefined ||
    inherited?.route === undefined ||
    context.diagnostics.problemCount + missing.length > 0
  ) {
    explainErrors({ text: source.text, isYaml: document.root !== undefined, variables }, context.diagnostics)
    throw new ConfigError(context.diagnostics.problems)
  }
  const complete = { ...inherited, route: inherited.route }
  const { global, route, outboundHeartbeat: outbound } = complete
  const config: Config = Object.freeze({
    file,
    text,
    overlay: overlay && {
      file: overlay.file,
      text: overlay.text,
      textWithoutSecrets: once(() => overlay.withoutSecrets()),
    },
    templateSet,
    expandedValues: variables?.secrets ?? [],
    original: once(() => printConfig(complete, [variables])),
    textWithoutSecrets: once(() => source.withoutSecrets()),
    warnings: context.diagnostics.warnings,
    parts: [],
    hash: configHash(text + (overlay?.text ?? '')),
    global,
    templates: complete.templates,
    ...alertRulesOf(complete, { route, lineOf: (value) => context.lineOf(value) }),
    receivers: complete.receivers.map(receiverConfigOf),
    rotas: rotasAmong(complete.receivers),
    receiversInUse: receiversInUse(complete),
    acknowledgementDuration: complete.acknowledgementDefaults?.duration || undefined,
    heartbeats: complete.heartbeats,
    outboundHeartbeat: outbound && { ...outbound, httpConfig: outbound.httpConfig ?? global.httpConfig },
    silenceDefaults: complete.silenceDefaults,
    silenceEvents: complete.silenceEvents,
    tracing: complete.tracing,
    eventRecorder: complete.eventRecorder,
  })
  return { config, decoded, context, complete, options, variables }
}

/** Prints a configuration as Alertmanager does, without the values of the variables that were expanded in its files. */
export function printConfig(file: CompleteFile, expanded: readonly (EnvironmentVariables | undefined)[]): string {
  const yaml = configFile.encode(file)
  const variables = expanded.filter((each) => each !== undefined)
  return writeYaml(variables.length === 0 ? yaml : EnvironmentVariables.union(variables).maskYaml(yaml))
}

/** Reports why a document has no root. */
function rootOf({ root, problems }: YamlDocument, context: DecodeContext): YamlNode | undefined {
  for (const problem of problems) context.diagnostics.report(problem, problem.message, problem.hint)
  if (problems.length > 0) return undefined
  if (root === undefined) {
    context.diagnostics.report(
      { range: { start: 0, end: 1 } },
      'the file is empty',
      'Add at least a route and a receiver.',
    )
  }
  return root
}

/** Returns the file with the defaults of `global`, and with the keys that its receivers inherit from `global`. */
function withInherited(decoded: ConfigFile, context: DecodeContext): ConfigFile & { readonly global: GlobalConfig } {
  const global = decoded.global ?? defaultGlobalConfig
  const inUse = receiversInUse(decoded)
  const receivers = decoded.receivers.map((receiver) =>
    inheritGlobals(receiver, global, { context, inUse: inUse.has(receiver.name) }),
  )
  return { ...decoded, global: normalizeGlobals(global, decoded.receivers), receivers }
}

/**
 * Returns a function that calls `make` only once, when its result is first needed. Printing a configuration takes as
 * long as parsing it, and is rarely needed.
 */
export function once(make: () => string): () => string {
  let made: string | undefined
  return () => {
    made ??= make()
    return made
  }
}
