import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { scratchDirectory } from '../../../test/support/scratch-directory.ts'
import { ConfigError } from '../../platform/schema/config-error.ts'
import { parseViews, ViewsFile } from './views-file.ts'

test('parses views', () => {
  const source = `
banner: This is staging
default: Databases
grafana_url: https://grafana.example.org
labels:
  ticket: { link: 'https://tracker.example.org/{value}' }
  env: { colors: { production: red } }
tickets: { '#': 'https://git.example.org/issues/{number}' }
views:
  - { name: Everything }
  - name: Databases
    matchers: ['{team="db",severity=~"critical|warning"}']
    receiver: team-.*
    states: [active, silenced]
    group_by: [cluster]
    order: newest
    columns: [instance]
    hidden_labels: [pod]
    density: compact
`
  expect(parseViews(source, 'views.yml')).toEqual({
    banner: 'This is staging',
    default: 'Databases',
    grafanaUrl: 'https://grafana.example.org',
    labels: { ticket: { link: 'https://tracker.example.org/{value}' }, env: { colors: { production: 'red' } } },
    tickets: { '#': 'https://git.example.org/issues/{number}' },
    views: [
      { name: 'Everything', matchers: [] },
      {
        name: 'Databases',
        matchers: ['severity=~"critical|warning"', 'team="db"'],
        receiver: 'team-.*',
        states: ['active', 'silenced'],
        groupBy: ['cluster'],
        order: 'newest',
        columns: ['instance'],
        hidden: ['pod'],
        density: 'compact',
      },
    ],
  })
})

test.each([
  ['views: [{ matchers: [a="b"] }]', '1:9', 'a view has no name'],
  ['views: [{ name: a, filter: x }]', '1:20', /filter/],
  ['views:\n  - { name: a, matchers: [a=~"("] }', '2:27', /missing closing \)/],
  ['views:\n  - { name: a, states: [firing] }', '2:25', '"firing" is not a state'],
  ['views:\n  - { name: a, order: best }', '2:23', '"best" is not a sort order'],
  ['views: [{ name: a }, { name: a }]', '1:8', 'two views have the name "a"'],
  ['grafana_url: grafana', '1:14', 'not an HTTP URL'],
  ['labels: { a: { link: "javascript:{value}" } }', '1:22', 'not an HTTP URL with {value}'],
  ['labels: { a: { colors: { b: pink } } }', '1:29', '"pink" is not a colour'],
  ['tickets: { OPS-: https://tracker.example.org }', '1:10', 'the link of "OPS-" is not'],
  ['views: [{ name: a }]\ndefault: b', '2:10', 'there is no view "b"'],
])('%s', (source, place, message) => {
  const problems = problemsOf(() => parseViews(source, 'views.yml'))
  expect(problems.map(({ line, column }) => `${line}:${column}`)).toEqual([place])
  expect(problems[0]?.message).toMatch(message)
  expect(problems[0]?.hint).toMatch(/./)
})

function problemsOf(parse: () => unknown) {
  try {
    parse()
  } catch (error) {
    if (error instanceof ConfigError) return error.problems
    throw error
  }
  return []
}

test('reads the file again when it has changed, and keeps the last valid views', async () => {
  await using scratch = await scratchDirectory()
  const errors: unknown[] = []
  const path = await scratch.write('views.yml', 'views: [{ name: first }]')
  const file = new ViewsFile(path, (error) => errors.push(error))
  const names = (): readonly string[] => file.read().views.map(({ name }) => name)
  expect(names()).toEqual(['first'])
  await scratch.write('views.yml', 'views: [{ name: second one }]')
  expect(names()).toEqual(['second one'])
  await scratch.write('views.yml', 'views: nothing')
  expect([names(), names()]).toEqual([['second one'], ['second one']])
  expect(errors).toHaveLength(1)
})

test('a file that does not exist is reported, and does not prevent the start', () => {
  const errors: unknown[] = []
  expect(new ViewsFile('/nonexistent/views.yml', (error) => errors.push(error)).read()).toEqual({ views: [] })
  expect(errors).toHaveLength(1)
})

test.each([
  ['a comment is ignored', 'Berlin', [{ name: 'Berlin' }], []],
  ['a value is reported', 'Köln', [], [{ problems: [{ line: 2, column: 18, message: 'this file is not UTF-8' }] }]],
])('Windows-1252 in %s', async (_, name, views, expected) => {
  await using scratch = await scratchDirectory()
  const path = join(scratch.path, 'views.yml')
  await writeFile(path, `# Büros\r\nviews: [{ name: ${name} }] # für alle\r\n`, 'latin1')
  const errors: unknown[] = []
  expect(new ViewsFile(path, (error) => errors.push(error)).read()).toMatchObject({ views })
  expect(errors).toMatchObject(expected)
})
