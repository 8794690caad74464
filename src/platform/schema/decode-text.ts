// Reads and decodes a small configuration file, such as that of --web.config.file.

import { readFileSync } from 'node:fs'
import { dirname } from 'node:path'
import { decodeKeepingBytes, decodeKeepingMark } from '../../formats/byte-order-mark.ts'
import { checkEncoding } from './check-encoding.ts'
import { ConfigError, fileProblem, summarizeProblem } from './config-error.ts'
import { DecodeContext } from './decode-context.ts'
import { Diagnostics } from './diagnostics.ts'
import type { Field } from './field.ts'
import { SourceText } from './source-text.ts'
import { findSecondDocument } from './yaml/second-document.ts'
import { readYaml } from './yaml/yaml-reader.ts'

/** Receives a warning about a file, as one line with its position. */
export type Warn = (warning: string) => void

/** The text of a YAML file. */
export interface YamlSource {
  readonly text: string
  readonly file: string
  /** For a file that Alertmanager reads, too. A second document is then a warning, and not an error. */
  readonly warn?: Warn | undefined
  /** True for a kind of file that has no secrets. Errors then quote its lines as they are. */
  readonly isPublic?: boolean
}

/**
 * Decodes the text of a YAML file. An empty text counts as an empty mapping.
 * @throws a ConfigError that lists all problems
 */
export function decodeText<T>(field: Field<T>, source: YamlSource): T {
  return decodeWithContext(field, source).value
}

/** Like `decodeText`, but also returns the context, which knows the positions of the decoded objects. */
export function decodeWithContext<T>(
  field: Field<T>,
  source: YamlSource,
): { readonly value: T; readonly context: DecodeContext } {
  const { text, file } = source
  checkSingleDocument(source)
  const context = new DecodeContext({
    source: new SourceText(file, text, source),
    mode: 'fallback',
    directory: dirname(file),
  })
  const { root, problems } = readYaml(text)
  for (const problem of problems) context.diagnostics.report(problem, problem.message, problem.hint)
  if (problems.length > 0) throw new ConfigError(context.diagnostics.problems)
  if (root === undefined) return decodeWithContext(field, { text: '{}', file })
  const config = context.decodeRoot(field, root)
  if (config === undefined || context.diagnostics.problemCount > 0) throw new ConfigError(context.diagnostics.problems)
  return { value: config, context }
}

/** Reports a second document in a text: to `warn` if there is one, and otherwise by throwing a ConfigError. */
export function checkSingleDocument(source: YamlSource): void {
  const { text, file, warn } = source
  const second = findSecondDocument(text)
  if (second === undefined) return
  const problem = new Diagnostics(new SourceText(file, text, source)).locate(
    warn === undefined ? 'error' : 'warning',
    second,
  )
  if (warn === undefined) throw new ConfigError([problem])
  warn(summarizeProblem(problem))
}

/**
 * Returns the text of a configuration file, which may be in UTF-16.
 * @param flag the flag that names the file, for the error message
 * @throws a ConfigError if the file cannot be read, or if a key or a value is in another encoding
 */
export function readConfigText(file: string, flag: string): string {
  const bytes = readBytes(file, flag)
  checkEncoding(decodeKeepingBytes(bytes), file, { skipsComments: true })
  return decodeKeepingMark(bytes, { fatal: false })
}

function readBytes(file: string, flag: string): Buffer {
  try {
    return readFileSync(file)
  } catch (error) {
    const message = `cannot read this file: ${(error as Error).message}`
    const hint = `Check ${flag} and its permissions.`
    throw new ConfigError([fileProblem(file, message, hint)])
  }
}
