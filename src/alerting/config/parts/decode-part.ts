// Decodes the text of a part, and checks it against its bounds and the main file. Reads no files.

import { dirname } from 'node:path'
import type { Chunked } from '../../../platform/event-loop/chunked.ts'
import { ConfigError } from '../../../platform/schema/config-error.ts'
import { DecodeContext } from '../../../platform/schema/decode-context.ts'
import { DecodingAborted } from '../../../platform/schema/diagnostics.ts'
import { SourceText } from '../../../platform/schema/source-text.ts'
import { readYamlChunked, type YamlDocument } from '../../../platform/schema/yaml/yaml-reader.ts'
import { checkReferences } from '../check-references.ts'
import type { CompleteFile, DecodedConfig } from '../config.ts'
import { EnvironmentVariables } from '../environment-variables.ts'
import { createKeyHint } from '../mistakes/key-hints.ts'
import { inheritGlobals } from '../schema/receiver-schema.ts'
import { boundedGlobals } from './bounded-globals.ts'
import { checkBounds } from './check-bounds.ts'
import { checkSize, limitMatchers, limitParsing } from './check-size.ts'
import { type Bounds, type Definition, type Part, type PartIdentity, visibleEnvironment } from './part.ts'
import { rulesOfPart } from './part-rules.ts'
import { type PartFile, partFile } from './part-schema.ts'

/** The checks of a part end after this many errors, or warnings. */
export const maxProblems = 20

/** A part without its templates, and its decode context for checks that report positions. */
export interface DecodedPart {
  readonly part: Part
  readonly decoded: PartFile
  readonly context: DecodeContext
}

/** Decodes a part with the options of the main file. Throws a ConfigError with its problems. */
export function* decodePart(identity: PartIdentity, text: string, main: DecodedConfig): Chunked<DecodedPart> {
  const { name, file, bounds } = identity
  const { mode, substitute } = main.options
  const environment = visibleEnvironment(identity, main.options.environment)
  const variables = environment && new EnvironmentVariables(environment)
  const parsing = readYamlChunked(text, variables?.expand)
  const document = yield* bounds === undefined ? parsing : limitParsing(parsing)
  yield 'long'
  const source = new SourceText(file ?? name, text)
  source.setComments(document.comments)
  const context = new DecodeContext({
    source,
    mode,
    substitute: bounds === undefined ? substitute : limitMatchers(substitute),
    maxProblems,
    directory: dirname(source.file),
    keyHint: createKeyHint(),
    maskMessage: variables?.mask,
  })
  const problems = [...document.problems, ...(variables?.missing ?? [])]
  const result = unlessAborted(() => {
    const decoded = decodeDocument({ ...document, problems }, bounds, context)
    return decoded && { decoded, receivers: resolveReferences(decoded, { main: main.complete, bounds, context }) }
  })
  if (result === undefined || context.diagnostics.problemCount > 0) throw new ConfigError(context.diagnostics.problems)
  yield 'long'
  const { decoded, receivers } = result
  const define = (kind: Definition['kind'], items: readonly { readonly name: string }[]) =>
    items.map((item) => ({ kind, name: item.name, line: context.lineOf(item) }))
  const part: Part = {
    ...rulesOfPart(identity, decoded, context),
    name,
    bounds,
    text,
    textWithoutSecrets: source.withoutSecrets(),
    variables,
    receivers,
    templates: [],
    definitions: [...define('receiver', decoded.receivers), ...define('time interval', decoded.timeIntervals)],
    warnings: context.diagnostics.warnings,
  }
  return { part, decoded, context }
}

function decodeDocument(
  { root, problems }: YamlDocument,
  bounds: Bounds | undefined,
  context: DecodeContext,
): PartFile | undefined {
  for (const problem of problems) context.diagnostics.report(problem, problem.message, problem.hint)
  if (problems.length > 0) return undefined
  if (root === undefined) return partFile.zero
  const limit = bounds && checkSize(root)
  if (limit !== undefined) {
    context.diagnostics.report(
      { range: root.range },
      `this part has more than ${limit}`,
      'Split it into several parts.',
    )
    return undefined
  }
  const decoded = context.decodeRoot(partFile, root)
  if (decoded !== undefined && bounds !== undefined) checkBounds(decoded, bounds, context)
  return decoded
}

/** Checks the names to which a part refers, and returns its receivers with the keys that they inherit. */
function resolveReferences(
  part: PartFile,
  {
    main,
    bounds,
    context,
  }: { readonly main: CompleteFile; readonly bounds: Bounds | undefined; readonly context: DecodeContext },
): Part['receivers'] {
  const visible = {
    ...main,
    route: { ...main.route, routes: part.routes },
    receivers: [...main.receivers, ...part.receivers],
    timeIntervals: [...main.timeIntervals, ...part.timeIntervals],
  }
  checkReferences(visible, context)
  const restrict = bounds && ((entry: object) => boundedGlobals(entry, main.global, context))
  return part.receivers.map((receiver) => inheritGlobals(receiver, main.global, { context, inUse: true, restrict }))
}

function unlessAborted<T>(decode: () => T): T | undefined {
  try {
    return decode()
  } catch (error) {
    if (error instanceof DecodingAborted) return undefined
    throw error
  }
}
