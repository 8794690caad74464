// A mirror of nodejs.org/dist on loopback, with one build of Node.js.

import { execFileSync } from 'node:child_process'
import { hash } from 'node:crypto'
import { cpSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { scratchDirectory } from '../scratch-directory.ts'
import { recordingServer } from './recording-server.ts'

/**
 * The build's licence has the text `from the mirror`.
 * @param program the file that becomes `bin/node`
 * @param edit changes the line of SHASUMS256.txt
 */
export async function nodeMirror(program: string, edit = (line: string) => line) {
  await using scratch = await scratchDirectory()
  const version = process.versions.node
  const name = `node-v${version}-${process.platform}-${process.arch}`
  cpSync(program, join(scratch.path, name, 'bin/node'), { dereference: true })
  writeFileSync(join(scratch.path, name, 'LICENSE'), 'from the mirror')
  const archive = execFileSync('sh', ['-c', `tar -cf - ${name} | gzip -1`], { cwd: scratch.path, maxBuffer: 2 ** 28 })
  const files = {
    [`/v${version}/${name}.tar.gz`]: archive,
    [`/v${version}/SHASUMS256.txt`]: edit(`${hash('sha256', archive)}  ${name}.tar.gz\n`),
  }
  const server = await recordingServer(({ url }, response) => {
    response.writeHead(url in files ? 200 : 404).end(files[url])
  })
  return { url: server.url, [Symbol.asyncDispose]: () => server.close() }
}
