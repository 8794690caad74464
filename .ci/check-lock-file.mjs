// Checks that the committed package-lock.json installs without a compiler. better-sqlite3 ships its binaries, and says
// so with `"gypfile": false`. npm omits that key from lock files, and some versions of npm then run node-gyp. The
// working copy is not checked, because each `npm install` removes the key there.

import { execFileSync } from 'node:child_process'

const entry = 'node_modules/better-sqlite3'
const { packages } = JSON.parse(execFileSync('git', ['show', 'HEAD:package-lock.json'], { maxBuffer: 2 ** 26 }))

if (packages[entry].gypfile !== false) {
  console.error(`package-lock.json: add "gypfile": false to "${entry}", and commit it. See docs/CONTRIBUTING.md.`)
  process.exitCode = 1
}
