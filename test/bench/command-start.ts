// Measures commands from exec to exit, in turn with a Node.js that does nothing.
//
//   npm run build && node test/bench/command-start.ts [rounds]

import { mkdir } from 'node:fs/promises'
import { join } from 'node:path'
import { nodeExecutable, startRouter } from '../support/processes/alert-router.ts'
import { run } from '../support/processes/child-process.ts'
import { scratchDirectory } from '../support/scratch-directory.ts'

await using scratch = await scratchDirectory()
const configFile = await scratch.write('alertmanager.yml', 'route: {receiver: a}\nreceivers: [{name: a}]')
await using router = await startRouter('tocsin', { configFile, directory: scratch.path })
await mkdir(`${scratch.path}/home/.config/amtool`, { recursive: true })
await scratch.write('home/.config/amtool/config.yml', `alertmanager.url: ${router.url}`)
const tocsin = join(import.meta.dirname, '../../bin/tocsin')
const query = [tocsin, 'silence', 'query']
const cases = [
  { name: 'Node.js alone', command: [nodeExecutable, await scratch.write('empty.cjs', '')] },
  { name: 'version', command: [tocsin, 'version'] },
  { name: 'silence query', command: [...query, `--alertmanager.url=${router.url}`] },
  { name: 'silence query, with config.yml', command: query, env: { HOME: `${scratch.path}/home` } },
  { name: 'check-config', command: [tocsin, 'check-config', configFile] },
].map((each) => ({ ...each, times: [] as number[] }))

for (let round = 0; round < Number(process.argv[2] ?? 15); round++) {
  for (const { command, env = {}, times } of cases) {
    const start = performance.now()
    const { code, stderr } = await run(command, { env })
    if (code !== 0) throw new Error(stderr)
    times.push(performance.now() - start)
  }
}
for (const { name, times } of cases)
  process.stdout.write(`${name}: median ${times.sort((a, b) => a - b)[times.length >> 1]?.toFixed(0)} ms\n`)
