// Decodes a main file together with its overlay.

import type { Chunked } from '../../../platform/event-loop/chunked.ts'
import type { DecodeContext } from '../../../platform/schema/decode-context.ts'
import { checkSingleDocument } from '../../../platform/schema/decode-text.ts'
import type { SourceText } from '../../../platform/schema/source-text.ts'
import type { YamlNode } from '../../../platform/schema/yaml/yaml-node.ts'
import { readYamlChunked } from '../../../platform/schema/yaml/yaml-reader.ts'
import { isNull } from '../../../platform/schema/yaml/yaml-scalar.ts'
import type { EnvironmentVariables } from '../environment-variables.ts'
import { type ConfigFile, configFile } from '../schema/config-schema.ts'
import { applyRouteEntries } from './apply-route-entries.ts'
import { mergeOverlay } from './merge-overlay.ts'
import { overlayFile } from './overlay-schema.ts'

/**
 * Returns the main file with the keys of the overlay, or undefined if decoding was aborted. Reports problems to the
 * context, but throws a ConfigError for a second document in the overlay.
 */
export function* decodeWithOverlay(
  main: YamlNode,
  source: SourceText,
  { context, variables }: { readonly context: DecodeContext; readonly variables: EnvironmentVariables | undefined },
): Chunked<ConfigFile | undefined> {
  const { diagnostics } = context
  checkSingleDocument(source)
  const offset = diagnostics.addSource(source)
  const { root, problems, comments } = yield* readYamlChunked(source.text, variables?.expand, offset)
  source.setComments(comments)
  for (const problem of problems) diagnostics.report(problem, problem.message, problem.hint)
  if (problems.length === 0 && isEmpty(root)) {
    const hint = 'It adds no fallbacks, logins or other keys. If it should, check how the file is written.'
    diagnostics.warn({ range: { start: offset, end: offset + 1 } }, 'the overlay is empty', hint)
  }
  if (root === undefined) return context.decodeRoot(configFile, main)
  // The overlay is also decoded alone, which finds the mistakes and the secrets in what is not merged.
  const overlay = context.decodeRoot(overlayFile, root)
  if (overlay === undefined) return undefined
  const web = overlay.web?.range
  if (
    variables !== undefined &&
    web !== undefined &&
    /^[^#]*\$\{\w/m.test(source.text.slice(web.start - offset, web.end - offset))
  ) {
    const hint = 'Use a key that points to a file, such as client_secret_file.'
    diagnostics.report(context.positionOfKey(overlay, 'web'), 'environment variables are not expanded in web', hint)
  }
  const file = context.decodeRoot(configFile, mergeOverlay(main, root, diagnostics))
  return file && applyRouteEntries(file, overlay.routes, context)
}

function isEmpty(root: YamlNode | undefined): boolean {
  if (root === undefined) return true
  return root.kind === 'mapping' ? root.entries.length === 0 : root.kind === 'scalar' && isNull(root)
}
