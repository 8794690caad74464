// Decodes a configuration that was uploaded to a server. It is not trusted: no file that it names is opened or even
// looked for, and it sees no environment variables.

import { checksOfText, findWarnings } from '../../alerting/config/checks/config-checks.ts'
import { findDeletedMembers } from '../../alerting/config/checks/deleted-members.ts'
import { findRotasWithoutLocation } from '../../alerting/config/checks/missing-locations.ts'
import { type Config, type DecodedConfig, decodeConfig } from '../../alerting/config/config.ts'
import { matchesPattern } from '../../alerting/config/glob.ts'
import { decodePart } from '../../alerting/config/parts/decode-part.ts'
import { mergeParts } from '../../alerting/config/parts/merge-parts.ts'
import { readSnapshot } from '../../alerting/config/parts/part-snapshots.ts'
import { routeTree } from '../../api/tocsin/route-tree.ts'
import type { Instant } from '../../model/time/instant.ts'
import { runSync } from '../../platform/event-loop/chunked.ts'
import { ConfigError, type Problem, summarizeProblem } from '../../platform/schema/config-error.ts'
import type { Decoder } from '../../platform/schema/decode-context.ts'
import type { Field } from '../../platform/schema/field.ts'
import { secretMark } from '../../platform/schema/secret.ts'
import type { ContentNode } from '../../platform/schema/yaml/yaml-node.ts'
import { TemplateSet } from '../../platform/template/template-set.ts'
import type { Upload } from './api/simulation-workers.ts'
import type { WireConfigCheck, WireConfigProblem } from './schema.ts'
import { simulatedSecret } from './simulated-integration.ts'

const maxProblems = 200

/**
 * If the configuration has `templates` or `include`, it gets the templates that the server has loaded. Throws a
 * ConfigError with all problems.
 */
export function decodeUpload({
  text,
  mode,
  expandsEnvironment,
  variables = {},
  loaded,
  overlay,
}: Upload): DecodedConfig {
  const environment = expandsEnvironment ? variables : undefined
  const result = runSync(
    decodeConfig(text, { file: loaded.file, mode, environment, overlay, substitute: replaceSecretMark }),
  )
  const { config, decoded, context } = result
  for (const [index, pattern] of config.templates.entries()) {
    if (loaded.templates.includes(pattern)) continue
    const hint =
      'The templates from the running configuration are used instead. To try other files, use tocsin simulate.'
    context.diagnostics.warn(
      context.positionOfItem(decoded, 'templates', index),
      'the server does not read files for an uploaded configuration',
      hint,
    )
  }
  return config.templates.length + decoded.include.length === 0
    ? result
    : { ...result, config: { ...config, templateSet: new TemplateSet(loaded.sources) } }
}

/**
 * Adds the server's resources, and those of its parts that the upload includes, with the bounds that they have on the
 * server. A part that does not fit the upload is left out with a warning.
 */
export function withPartsInForce(main: DecodedConfig, { snapshot = '' }: Upload): Config {
  const { decoded, context } = main
  const included = readSnapshot(snapshot).parts.filter(
    ({ file }) => file === undefined || decoded.include.some(({ files }) => matchesPattern(file, files)),
  )
  const outcomes = included.flatMap((source) => {
    try {
      const { part } = runSync(decodePart(source, source.text, main))
      return { source: { ...source, problems: [] }, part, problems: [] }
    } catch (error) {
      if (!(error instanceof ConfigError)) throw error
      const reasons = error.problems.map(summarizeProblem).join(' ')
      context.diagnostics.warn(context.positionOf(decoded, 'include'), `${source.name} is left out`, reasons)
      return []
    }
  })
  return outcomes.length === 0 ? main.config : mergeParts(main, outcomes)
}

/** Returns the errors of a configuration, or its warnings and routes. */
export async function checkUpload(upload: Upload, now: Instant): Promise<WireConfigCheck> {
  try {
    const decoded = decodeUpload(upload)
    const { context } = decoded
    const checked = {
      ...decoded,
      now,
      isForStart: false,
      isExpanded: upload.expandsEnvironment,
    }
    const errors = [...findRotasWithoutLocation(checked, 'error'), ...findDeletedMembers(checked, 'error')]
    if (errors.length > 0) throw new ConfigError(errors)
    const routes = routeTree({ config: () => withPartsInForce(decoded, upload) })
    return {
      problems: wireProblems([...context.diagnostics.warnings, ...(await findWarnings(checked, checksOfText))], upload),
      routes,
    }
  } catch (error) {
    if (error instanceof ConfigError) return { problems: wireProblems(error.problems, upload) }
    throw error
  }
}

/** The editor shows only the upload, so a problem in the overlay is put into its first line. */
function wireProblems(problems: readonly Problem[], { overlay }: Upload): readonly WireConfigProblem[] {
  const atStart = ({ severity, file, line, message, hint }: Problem): Problem => ({
    severity,
    file,
    line: 1,
    column: 1,
    message: `in the overlay, ${file}:${line}: ${message}`,
    hint,
  })
  return problems
    .map((problem) => (problem.file === overlay?.file ? atStart(problem) : problem))
    .toSorted((a, b) => a.line - b.line)
    .slice(0, maxProblems)
    .map(({ severity, line, column, source, message, hint }) => ({
      severity: severity === 'error' ? severity : 'warning',
      line,
      column,
      width: source?.width ?? 1,
      message,
      hint,
    }))
}

/**
 * The editor starts with a text that has `<secret>` in place of some values. Replaces it by a valid value of the
 * expected type.
 */
function replaceSecretMark(node: ContentNode, decoder: Decoder<unknown>): ContentNode {
  if (node.kind !== 'scalar' || node.text !== secretMark) return node
  let { shape } = decoder as Partial<Field<unknown>> // Most decoders are fields.
  while (shape?.type === 'optional') shape = shape.field.shape
  if (shape?.type !== 'text') return { ...node, text: 'null', plain: true }
  return { ...node, text: shape.format === 'host-port' ? 'simulated.example:25' : simulatedSecret }
}
