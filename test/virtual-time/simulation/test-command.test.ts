// `tocsin test`. Each file in cases/ has its expected output beside it, and may name flags in its first line. `vitest
// -u` writes the outputs.
// @module-tag bulk

import { globSync, mkdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { parse } from 'yaml'
import { scratchDirectory } from '../../support/scratch-directory.ts'
import { runInFolder } from './run-in-folder.ts'

const here = import.meta.dirname
const teams = join(here, 'configs/teams.yml')

test.each(globSync('*.yml', { cwd: join(here, 'cases') }).sort())('%s', async (name) => {
  const file = join(here, 'cases', name)
  const flags = /^# flags: (.*)/.exec(readFileSync(file, 'utf8'))?.[1]?.split(' ') ?? []
  const { code, output } = await runInFolder(here, ['test', ...flags, file])
  await expect(output).toMatchFileSnapshot(file.replace(/yml$/, 'out'))
  expect(code).toBe(name.startsWith('pass-') ? 0 : 1)
  expect(output).not.toContain('very-secret-key')
})

test('folders and patterns stand for their test files, and an invalid one does not stop the others', async () => {
  await using scratch = await scratchDirectory()
  mkdirSync(join(scratch.path, 'db'))
  await scratch.write('alertmanager.yml', readFileSync(teams, 'utf8'))
  await scratch.write('broken.yml', 'tests: [')
  await scratch.write(
    'db/a.yml',
    'config_file: ../alertmanager.yml\ntests: [{ alerts: [{ labels: { a: b } }], expect: [{}] }]',
  )
  const run = (operand: string) => runInFolder(scratch.path, ['test', join(scratch.path, operand)])
  expect(await run('**/a*.yml')).toEqual({ code: 0, output: 'db/a.yml: 1 test, passed\n' })
  expect(await run('.')).toEqual({
    code: 1,
    output: expect.stringMatching(/^db\/a.yml: 1 test, passed\nbroken.yml:1:.*not run\n$/s),
  })
  expect(await run('*.json')).toEqual({ code: 1, output: "tocsin: error: there is no test file at '*.json'\n" })
})

test('--lcov and --junit write their files', async () => {
  await using scratch = await scratchDirectory()
  const lcov = join(scratch.path, 'lcov.info')
  const junit = join(scratch.path, 'junit.xml')
  await runInFolder(here, ['test', `--lcov=${lcov}`, `--junit=${junit}`, join(here, 'cases/pass-partial-coverage.yml')])
  expect(readFileSync(lcov, 'utf8').replaceAll('\n', ' ')).toBe(
    `TN: SF:${teams} DA:2,3 DA:5,3 DA:6,0 DA:7,0 DA:8,0 DA:10,0 DA:12,0 DA:14,0 DA:15,2 DA:16,0 DA:17,0 DA:18,0 LF:12 LH:3 end_of_record `,
  )
  expect(readFileSync(junit, 'utf8')).toContain('tests="1" failures="0"')
})

test('--record writes what is sent, and keeps comments and expectations that are met', async () => {
  await using scratch = await scratchDirectory()
  const head = `config_file: ${teams}
tests:
  # The disk of the database.
  - alerts:
      - { labels: { alertname: Disk, team: db, version: 1.10 }, until: 10m }
    expect:
      - { at: 30s, contains: [ '1.10' ] } # still true
`
  const second = '  - alerts:\n      - labels: { job: node }\n'
  const file = await scratch.write(
    'test.yml',
    `${head}      - { receiver: renamed }\n    expect_none:\n      - receiver: pager\n      - receiver: chat\n${second}`,
  )
  for (let run = 0; run < 2; run++) {
    expect((await runInFolder(here, ['test', '--record', file])).code).toBe(0)
    expect(
      readFileSync(file, 'utf8'),
    ).toBe(`${head}      - { at: 10m30s, receiver: pager, integration: pagerduty, status: resolved, alerts: [ Disk ] }
    expect_none:
      - receiver: chat
    until: 1h10m
    expect_nothing_else: true
${second}    until: 1h
    expect:
      - { at: 30s, receiver: email, integration: email, status: firing, alerts: [ '' ] }
    expect_nothing_else: true
`)
  }
})

test('--record gives each test its own copy of shared expectations', async () => {
  await using scratch = await scratchDirectory()
  const file = await scratch.write(
    'test.yml',
    `config_file: ${teams}
tests:
  - alerts: [{ labels: { alertname: Disk, team: db } }]
    expect: [&mail { receiver: email, contains: [Load] }]
    expect_none: &neither [{ receiver: email }, { receiver: chat }]
  - alerts: [{ labels: { alertname: Load } }]
    expect: [*mail]
    expect_none: *neither
`,
  )
  expect((await runInFolder(here, ['test', '--record', file])).code).toBe(0)
  expect(parse(readFileSync(file, 'utf8')).tests).toMatchObject([
    { expect: [{ receiver: 'pager' }], expect_none: [{ receiver: 'email' }, { receiver: 'chat' }] },
    { expect: [{ receiver: 'email', contains: ['Load'] }], expect_none: [{ receiver: 'chat' }] },
  ])
})
