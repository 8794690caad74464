// Generates docs/reference/templates.gen.md. The results of the examples are rendered.

import { deepEqual, equal } from 'node:assert/strict'
import { templateFunctions } from '../../src/platform/template/functions/template-functions.ts'
import { runCommand } from '../../test/support/run-command.ts'
import { markdownTable } from './markdown-table.ts'
import { dataMeanings, functionMeanings } from './template-meanings.ts'

const introduction = `<!-- Written by \`npm run generate\`. The texts are in scripts/generate/template-meanings.ts. -->
# Templates

The data and [functions](#functions) available in a receiver's templates. The syntax is that of [Go templates](https://pkg.go.dev/text/template), as in Alertmanager.
[Writing messages](../guides/writing-messages.md) has recipes. This command tries a template with sample alerts:

\`\`\`sh
tocsin template render --template.text='{{ .Status | toUpper }}:{{ range .Alerts }} {{ .Labels.alertname }}{{ end }}'
\`\`\`

At the start of a template, the dot is [the notification](#the-notification). Inside \`range .Alerts\`, the dot is [an alert](#an-alert).
A \`|\` passes a value to a function as its last argument.
`

/** The page, in Markdown. Rejects if a name has no meaning, or if an example fails. */
export async function templateReference(functions: Iterable<string> = templateFunctions().keys()): Promise<string> {
  const data = dataMeanings.flatMap(({ title, type, meanings }) => {
    const fields = type.fields?.filter(({ isExported }) => isExported).map(({ name }) => name) ?? []
    const rows = Object.entries(meanings).map(([name, meaning]) => [`\`.${name}\``, meaning])
    assertDescribed(
      [...fields, ...type.methods.keys()].map((name) => `.${name}`),
      rows,
    )
    return [`## ${title}`, '', ...markdownTable(['Name', 'Meaning'], rows), '']
  })
  const rows: string[][] = []
  for (const [name, [meaning, example]] of Object.entries(functionMeanings))
    rows.push([`\`${name}\``, meaning, ...(example === undefined ? ['', ''] : await exampleCells(`{{ ${example} }}`))])
  assertDescribed([...functions], rows)
  return [
    introduction,
    ...data,
    '## Functions',
    '',
    ...markdownTable(['Function', 'Meaning', 'Example', 'Result'], rows),
    '',
  ].join('\n')
}

function assertDescribed(names: readonly string[], rows: readonly (readonly string[])[]): void {
  const described = new Set(rows.filter(([, meaning]) => meaning).map(([name]) => name))
  const wrong = [...described.symmetricDifference(new Set(names.map((name) => `\`${name}\``)))]
  deepEqual(wrong, [], `${wrong.join(', ')} has no meaning in template-meanings.ts, or is not in the code`)
}

async function exampleCells(template: string): Promise<readonly string[]> {
  const { code, stdout, stderr } = await runCommand(['template', 'render', `--template.text=${template}`])
  equal(code, 0, stderr)
  return [`\`${template}\``, `\`${stdout}\``]
}
