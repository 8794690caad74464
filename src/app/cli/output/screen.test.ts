import { expect, test } from 'vitest'
import { Screen } from './screen.ts'
import { styled } from './terminal.ts'

const screen = new Screen(20, false)

test.each([
  ['  one two three four five six', '  one two three four|    five six'],
  ['see https://example.org/a/long/path now', 'see|  https://example.org/a/long/path|  now'],
  ['it has path="a b c d e" too', 'it has|  path="a b c d e"|  too'],
  ['run `tocsin ack query` now', 'run|  `tocsin ack query`|  now'],
  ['sent at 2027-01-04 03:06:38 CET', 'sent at|  2027-01-04 03:06:38 CET'],
  ['磁盘空间不足请尽快清，理旧的日志', '磁盘空间不足请尽快|  清，理旧的日志'],
  ['请看https://wiki/运维手册和说明，然后重启', '请看|  https://wiki/运维手册和说明|  ，然后重启'],
  ['机房=北京第一数据中心二号楼', '机房=北京第一数据中心二号楼'],
  ['one\nline\x1b[2J', 'one line [2J'],
  [`${styled('bold', 'twenty')} columns wide!`, `${styled('bold', 'twenty')} columns wide!`],
])('%j is wrapped', (text, expected) => {
  expect(screen.wrap(text).replaceAll('\n', '|')).toBe(expected)
})

test('a table aligns Chinese by its columns, and is refused if it is too wide', () => {
  expect(
    screen.table(
      ['Name', 'N'],
      [
        ['数据库', '1'],
        ['db', ''],
      ],
    ),
  ).toEqual([styled('bold', 'Name    N'), '数据库  1', 'db'])
  expect(screen.table(['Name', 'N'], [['数据库数据库数据库', '1']])).toBeUndefined()
})

test('a table with one long cell is refused before its rows are padded', () => {
  // Padded, these rows would exceed the maximum length of a string.
  const rows = [['x'.repeat(1_000_000), '1'], ...Array.from({ length: 1000 }, () => ['db', '1'])]
  expect(screen.table(['Name', 'N'], rows)).toBeUndefined()
})

test('a table may fill the screen, and the padding at the end of a line does not count', () => {
  const rows = [
    ['fifteen letters', '1', ''],
    ['db', '', ''],
  ]
  expect(screen.table(['Name', 'Two', ''], rows)?.slice(1)).toEqual(['fifteen letters  1', 'db'])
  expect(screen.table(['Name', 'Four', ''], rows)).toBeUndefined()
})
