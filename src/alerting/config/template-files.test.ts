import { describe, expect, test } from 'vitest'
import { ManualClock } from '../../../test/support/manual-clock.ts'
import { scratchDirectory } from '../../../test/support/scratch-directory.ts'
import { ConfigError } from '../../platform/schema/config-error.ts'
import { loadConfig } from './load-config.ts'

const clock = new ManualClock()

const base = 'route: {receiver: a}\nreceivers: [{name: a}]\n'

async function load(templates: string, files: Readonly<Record<string, string>>) {
  await using scratch = await scratchDirectory()
  for (const [name, text] of Object.entries(files)) await scratch.write(name, text)
  const file = await scratch.write('am.yml', `${base}templates: ${templates}\n`)
  try {
    const { templateSet, warnings } = await loadConfig(file, { clock, mode: 'fallback' })
    return { render: (text: string) => templateSet.renderText(text, undefined, 0), warnings, report: '' }
  } catch (error) {
    if (!(error instanceof ConfigError)) throw error
    return { render: () => '', warnings: [], report: error.withLines().replaceAll(scratch.path, 'DIR') }
  }
}

describe('template files', () => {
  test('are found relative to the configuration, and can be used by file name', async () => {
    const { render } = await load("['*.tmpl']", { 'a.tmpl': '{{ define "x" }}first{{ end }}whole' })
    expect(render('{{ template "x" }} {{ template "a.tmpl" }}')).toBe('first whole')
  })

  test('replace earlier definitions, including the default templates', async () => {
    const { render } = await load("['a.tmpl', 'b.tmpl']", {
      'a.tmpl': '{{ define "x" }}first{{ end }}{{ define "__alertmanager" }}Ours{{ end }}',
      'b.tmpl': '{{ define "x" }}second{{ end }}',
    })
    expect(render('{{ template "x" }} {{ template "__alertmanager" . }}')).toBe('second Ours')
  })

  test('a pattern without matches is no problem', async () => {
    expect((await load("['none-*.tmpl']", {})).report).toBe('')
  })

  test('all syntax errors are reported with their positions', async () => {
    const { report } = await load("['*.tmpl', '[']", {
      'a.tmpl': 'fine\n{{ define "x" }}\n{{ .Foo | nope }}{{ end }}',
      'b.tmpl': '{{ if }}',
    })
    expect(report).toContain('/am.yml:3:23: syntax error in pattern')
    expect(report).toContain('DIR/a.tmpl:3:11: function "nope" not defined\n  3 | {{ .Foo | nope }}{{ end }}\n')
    expect(report).toContain('DIR/b.tmpl:1:1: missing value for if')
  })
})
