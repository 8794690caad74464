// Reads the files and commands of the guides, for the tests that follow them.

import { readFileSync } from 'node:fs'
import { parse, stringify } from 'yaml'
import { codeBlocks } from './markdown.ts'

/** Returns the text of a guide, such as `install`. */
export function readGuide(name: string): string {
  return readFileSync(new URL(`../../docs/guides/${name}.md`, import.meta.url), 'utf8')
}

/** Returns the code blocks of one language. */
export function blocksOf(markdown: string, wanted: string): string[] {
  return codeBlocks(markdown).flatMap(({ language, text }) => (language === wanted ? text : []))
}

/** Returns the reader's configuration after these YAML blocks, each of which adds or replaces sections. */
export function configurationAfter(blocks: readonly string[]): string {
  const edits = blocks.filter((block) => /^(?:global|route|inhibit_rules):/.test(block))
  return stringify(Object.assign({}, ...edits.map((block) => parse(block))))
}
