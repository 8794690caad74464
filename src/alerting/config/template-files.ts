// Loads the template files of the configuration in addition to the default templates.

import { basename } from 'node:path'
import { encodingProblem } from '../../formats/byte-order-mark.ts'
import { readFileKeepingBytes } from '../../platform/read-text-file.ts'
import { fileProblem, type Problem } from '../../platform/schema/config-error.ts'
import { defaultTemplates } from '../../platform/template/defaults/default-templates.ts'
import { TemplateError } from '../../platform/template/template-error.ts'
import { type NamedText, TemplateSet } from '../../platform/template/template-set.ts'
import { GlobError, glob } from './glob.ts'
import { faultyName, templateHint } from './template-hints.ts'

/** Parses the default templates, which every configuration contains. */
export function defaultTemplateSet(): TemplateSet {
  return new TemplateSet(defaultTemplates)
}

/** The loaded templates, and the problems of the files and patterns that could not be loaded. */
export interface LoadedTemplates {
  readonly templates: TemplateSet
  /** The files that were read, each named by its path. */
  readonly files: readonly NamedText[]
  /** The problems of files that cannot be read or parsed. */
  readonly problems: readonly Problem[]
  /** One for each file that is not UTF-8, which Alertmanager loads too. */
  readonly hints: readonly Problem[]
  /** The invalid patterns, each with its index in the list of patterns. */
  readonly badPatterns: readonly { readonly index: number; readonly message: string }[]
}

/**
 * Returns the default templates together with the templates in all files that match the patterns. Each file is also a
 * template with the name of the file. A later definition replaces an earlier one of the same name. A pattern without
 * matches is not a problem. Follows FromGlobs in Alertmanager's template/template.go.
 * @param defaults the parsed default templates, which this function does not change
 */
export async function loadTemplateFiles(
  patterns: readonly string[],
  defaults: TemplateSet = defaultTemplateSet(),
): Promise<LoadedTemplates> {
  const templates = defaults.clone()
  const files: NamedText[] = []
  const found: Problem[] = []
  const badPatterns: { index: number; message: string }[] = []
  for (const [index, pattern] of patterns.entries()) {
    try {
      for (const path of await glob(pattern)) found.push(...(await addFile({ templates, files }, path)))
    } catch (error) {
      if (!(error instanceof GlobError)) throw error
      badPatterns.push({ index, message: error.message })
    }
  }
  const { error: problems = [], hint: hints = [] } = Object.groupBy(found, ({ severity }) => severity)
  return { templates, files, problems, hints, badPatterns }
}

async function addFile(
  { templates, files }: { readonly templates: TemplateSet; readonly files: NamedText[] },
  path: string,
): Promise<readonly Problem[]> {
  let text: string
  try {
    text = await readFileKeepingBytes(path)
  } catch (error) {
    const message = `cannot read this template file: ${(error as NodeJS.ErrnoException).message}`
    return [fileProblem(path, message, 'Check its permissions, or change templates.')]
  }
  files.push({ name: path, text })
  const errors = addTemplates(templates, { name: basename(path), text: text.toWellFormed() }, path)
  const problem = encodingProblem(text)
  return problem ? [...errors, { ...fileProblem(path, problem, 'Save the file as UTF-8.'), severity: 'hint' }] : errors
}

/** Adds the templates in the text of the file at `path`. Returns its syntax error, if it has one. */
export function addTemplates(templates: TemplateSet, { name, text }: NamedText, path: string): readonly Problem[] {
  try {
    templates.parse(name, text)
    return []
  } catch (error) {
    if (!(error instanceof TemplateError)) throw error
    return [problemOf(error, path, templates, text)]
  }
}

/**
 * Converts a syntax error to a problem. Removes the position at the start of Go's message, because the problem contains
 * the position separately.
 */
function problemOf({ message, line }: TemplateError, file: string, templates: TemplateSet, text: string): Problem {
  const source = text.split('\n')[line - 1] ?? ''
  const reason = message.replace(/^template: [^:]*:\d+(?::\d+)?: /, '')
  const name = faultyName(reason) ?? ''
  // Go gives only the line of a syntax error. The column is that of the name in the message, if there is one.
  const start = name === '' ? 0 : Math.max(0, source.indexOf(name))
  return {
    severity: 'error',
    file,
    line,
    column: [...source.slice(0, start)].length + 1,
    message: reason,
    hint: templateHint(reason, templates),
    source: { line: source, width: name.length || Math.max(1, source.length) },
  }
}
