// Fails if a comment is wider than the code may be. Biome does not check comments. They are wrapped by hand, because a
// program cannot tell a paragraph from a list or a table.

import { globSync, readFileSync } from 'node:fs'

/** As in biome.json and .editorconfig. */
const width = 120

/** A directive for Biome has to stay on one line. */
const comment = /^ *(?:\/\/|\/?\*)(?!.*biome-ignore)/

for (const file of globSync(['{src,test,scripts,config,.ci}/**/*.{ts,tsx,mjs,css}', '*.ts'])) {
  if (file.includes('.gen.')) continue
  for (const [index, line] of readFileSync(file, 'utf8').split('\n').entries()) {
    if (line.length <= width || !comment.test(line)) continue
    console.error(`${file}:${index + 1}: wrap this comment at ${width} columns`)
    process.exitCode = 1
  }
}
