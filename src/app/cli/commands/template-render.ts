// `template render`: renders a template.

import { CommandLineError } from '../../../platform/command-line/command-line.ts'
import { choice, text, textIfGiven, texts } from '../../../platform/command-line/flag-kinds.ts'
import { defineCommand } from '../command.ts'
import { jsonLine } from '../output/output-format.ts'

export const templateRender = defineCommand({
  name: 'render',
  summary: 'Render a template.',
  details: `  tocsin template render --template.glob='templates/*.tmpl' --template.text='{{ template "my.title" . }}'`,
  flags: {
    'template.glob': texts({
      placeholder: 'PATTERN',
      help: 'Template files to load in addition to the default templates. Repeatable.',
    }),
    'template.text': textIfGiven({
      placeholder: 'TEMPLATE',
      help: 'The template to render. Required.',
    }),
    'template.type': choice({
      default: 'text',
      noun: 'type',
      choices: ['html', 'text'],
      help: 'How to render it: text or html.',
    }),
    'template.data': text({
      placeholder: 'PATH',
      help: 'JSON data file, in webhook body format. Defaults to two sample alerts.',
    }),
  },
  run: async ({ flags, io, asksForJson }) => {
    if (flags['template.text'] === undefined)
      throw new CommandLineError("required flag(s) '--template.text' not provided")
    const { renderTemplate } = await import('../render-template.ts')
    return renderTemplate(
      {
        globs: flags['template.glob'],
        text: flags['template.text'],
        type: flags['template.type'],
        dataFile: flags['template.data'],
      },
      asksForJson ? { ...io, stdout: (rendered) => io.stdout(jsonLine({ text: rendered })) } : io,
    )
  },
})
