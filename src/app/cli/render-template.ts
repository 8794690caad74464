// Renders a template with sample data or data from a file.

import { loadTemplateFiles } from '../../alerting/config/template-files.ts'
import { templateHint } from '../../alerting/config/template-hints.ts'
import type { Struct } from '../../formats/go/value/value.ts'
import { errorMessage } from '../../model/error-message.ts'
import { CommandLineError } from '../../platform/command-line/command-line.ts'
import { SystemClock } from '../../platform/event-loop/clock.ts'
import { readTextFile } from '../../platform/read-text-file.ts'
import { describeProblem } from '../../platform/schema/config-error.ts'
import { templateDataFromJson } from '../../platform/template/data-from-json.ts'
import { HtmlTemplates } from '../../platform/template/html/html-templates.ts'
import { sampleData } from '../../platform/template/sample-data.ts'
import { TemplateError } from '../../platform/template/template-error.ts'
import type { TemplateSet } from '../../platform/template/template-set.ts'
import type { CliIo } from './command.ts'

export interface Rendering {
  readonly globs: readonly string[]
  readonly text: string
  readonly type: 'text' | 'html'
  /** The path of the file with the data. '' means the sample data. */
  readonly dataFile: string
}

/**
 * Prints the rendered template. Throws a CommandLineError if the template or the data is invalid. Resolves with the
 * exit code.
 */
export async function renderTemplate({ globs, text, type, dataFile }: Rendering, io: CliIo): Promise<number> {
  const now = new SystemClock().now()
  const templates = await templatesOf(globs, io)
  const data = await dataOf(dataFile, now)
  try {
    const renderer = type === 'html' ? new HtmlTemplates(templates) : undefined
    io.stdout(renderer === undefined ? templates.renderText(text, data, now) : renderer.render(text, data, now))
    return 0
  } catch (error) {
    if (error instanceof TemplateError)
      throw new CommandLineError(`${error.message}\n${templateHint(error.message, templates)}`)
    throw error
  }
}

async function templatesOf(globs: readonly string[], io: CliIo): Promise<TemplateSet> {
  const { templates, problems, hints, badPatterns } = await loadTemplateFiles(globs)
  for (const hint of hints) io.stderr(`${describeProblem(hint)}\n`)
  const messages = [
    ...badPatterns.map(({ index, message }) => `--template.glob=${globs[index]}: ${message}`),
    ...problems.map(describeProblem),
  ]
  if (messages.length > 0) throw new CommandLineError(messages.join('\n'))
  return templates
}

async function dataOf(file: string, now: number): Promise<Struct> {
  if (file === '') return templateDataFromJson(sampleData(now), now)
  const json = await readTextFile(file).catch((error: Error) => {
    throw new CommandLineError(`--template.data: ${error.message}`)
  })
  try {
    return templateDataFromJson(json, now)
  } catch (error) {
    throw new CommandLineError(`--template.data: ${file}: ${errorMessage(error)}`)
  }
}
