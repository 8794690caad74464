// The words that docs/GLOSSARY.md retires appear nowhere else.

import { globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'

const project = join(import.meta.dirname, '..')
const glossary = 'docs/GLOSSARY.md'

const retired = readFileSync(join(project, glossary), 'utf8')
  .split('## Retired words')[1]!
  .split('\n')
  .filter((line) => line.startsWith('| ') && !/^\| (?:Not|---) /.test(line))
  .flatMap((line) => line.split('|')[1]!.split(','))
  .map((word) => word.trim())

/** Lines of text files that contain a word, whatever its case. */
function linesWith(words: readonly string[], files: readonly string[]): readonly string[] {
  const pattern = new RegExp(`\\b(?:${words.join('|')})\\b`, 'i')
  return files.flatMap((file) =>
    readFileSync(join(project, file), 'utf8')
      .split('\n')
      .flatMap((line, index) => (pattern.test(line) ? [`${file}:${index + 1}: ${line.trim()}`] : [])),
  )
}

const texts = globSync(['{src,test,docs,config,scripts}/**', '*.md'], { cwd: project })
  .filter((file) => /\.(?:ts|tsx|mjs|sh|css|html|md|ya?ml|json|service)$/.test(file) && file !== glossary)
  // What a release has written stays as it is.
  .filter((file) => !file.startsWith('test/releases/recorded/'))

test('the glossary names retired words', () => {
  expect(retired.length).toBeGreaterThan(20)
  expect(linesWith(['glossary'], ['docs/GLOSSARY.md']).length).toBeGreaterThan(0)
})

test('no retired word is used', () => {
  expect(linesWith(retired, texts)).toEqual([])
})
