import { hash } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { scratchDirectory } from '../../../../test/support/scratch-directory.ts'
import { LastGoodVersions } from './last-good-versions.ts'

const version = { name: 'conf.d/db.yml', text: 'receivers: []', templates: [], definitions: [] }
const fileName = hash('sha256', version.name)

function fileOf(content: object): string {
  const json = JSON.stringify(content)
  return `${hash('sha256', json)}\n${json}\n`
}

test('a file states its format, and one that does not has the first', async () => {
  await using scratch = await scratchDirectory()
  const path = await scratch.write(fileName, fileOf(version))
  const lastGood = await LastGoodVersions.open(scratch.path)
  expect([...lastGood.versions.values()]).toEqual([version])
  await lastGood.replace([{ ...version, text: '' }])
  expect(readFileSync(path, 'utf8')).toBe(fileOf({ format: 1, ...version, text: '' }))
})

test('a file of a later format is refused by its name', async () => {
  await using scratch = await scratchDirectory()
  const path = await scratch.write(fileName, fileOf({ format: 2 }))
  await expect(LastGoodVersions.open(scratch.path)).rejects.toThrow(`${path} has version 2`)
})

test('a damaged file causes one warning, and an unfinished one none', async () => {
  await using scratch = await scratchDirectory()
  const file = await scratch.write(fileName, 'garbage')
  await scratch.write(`${fileName}.new`, '')
  const lastGood = await LastGoodVersions.open(scratch.path)
  expect(await lastGood.replace([])).toMatchObject([{ file, severity: 'warning' }])
  expect(await lastGood.replace([])).toEqual([])
})
