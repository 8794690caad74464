// No file uses a figurative or rare word where the glossary or plain English has one.

import { globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'

const project = join(import.meta.dirname, '..')
const thisFile = 'test/glossary.test.ts'

/** What not to write, and what to write instead. */
const replacements = {
  'told, tell, tells, telling, tellings': 'receive, notify, report, emit, log, say',
  nobody: 'no one, "no receiver", or name the actor',
  'heir, heirs': 'the group that continues another after a reload',
  'lane, lanes': 'delivery loop',
  'stranger, strangers': 'a group with the key of another route',
  rhythm: 'schedule',
  'set aside, sets aside, setting aside': 'quarantine',
  spoilt: 'corrupt',
  'seals, sealed': 'checksum',
  'what is over, is over, are over': 'resolved, expired, past',
  'breathe, breathes': 'yield to the event loop',
  'twin, twins': 'duplicate route',
  'overtake, overtakes, overtaken, overtaking': 'come before, bypass, replace',
  'in vain': 'needless',
  trifle: 'tolerance',
  'for good': 'permanently',
  'let go': 'release, evict',
  'anew, afresh': 'again',
  'without a word': 'silently',
  'is none of, are none of': 'is not a',
  'does not get through': 'fails, and is retried',
}
const retired = Object.keys(replacements).flatMap((words) => words.split(', '))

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
  .filter((file) => /\.(?:ts|tsx|mjs|sh|css|html|md|ya?ml|json|service)$/.test(file) && file !== thisFile)
  // What a release has written stays as it is.
  .filter((file) => !file.startsWith('test/releases/recorded/'))

test('a word is found', () => {
  expect(linesWith(['glossary'], ['docs/GLOSSARY.md']).length).toBeGreaterThan(0)
})

test('no retired word is used', () => {
  expect(linesWith(retired, texts)).toEqual([])
})
