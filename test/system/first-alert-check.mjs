// Follows the README in the current folder: runs `npm start` and the webhook, and posts the first alert. Fails unless
// the webhook prints it. It needs no packages, since it is for a fresh clone. The ports 9093 and 5001 must be free.

import { spawn } from 'node:child_process'
import { readFileSync } from 'node:fs'

const [, body] = /api\/v2\/alerts .* -d '(.*)'/.exec(readFileSync('README.md', 'utf8'))
const children = []
setTimeout(() => end(1, 'no alert has arrived within ten minutes'), 600_000)

const server = start('npm', 'start')
const webhook = start('node', 'config/demo/webhook-receiver.mjs')
await printed(server, 'Listening on')
const response = await fetch('http://localhost:9093/api/v2/alerts', {
  method: 'POST',
  headers: { 'content-type': 'application/json' },
  body,
})
if (!response.ok) end(1, `the alert was refused: ${await response.text()}`)
await printed(webhook, 'FIRING Hello')
end(0, 'the first alert has arrived')

function start(program, ...args) {
  // In a process group of its own, so that a signal also reaches what npm has started.
  const child = spawn(program, args, { detached: true, stdio: ['ignore', 'pipe', 'pipe'] })
  for (const stream of [child.stdout, child.stderr]) stream.pipe(process.stdout)
  child.on('exit', (code) => end(1, `${program} ${args.join(' ')} has ended with ${code}`))
  children.push(child)
  return child
}

function printed({ stdout, stderr }, text) {
  return new Promise((resolve) => {
    for (const stream of [stdout, stderr]) stream.on('data', (part) => `${part}`.includes(text) && resolve())
  })
}

function end(code, message) {
  for (const child of children) if (child.exitCode === null && child.signalCode === null) process.kill(-child.pid)
  process.stdout.write(`${message}\n`)
  process.exit(code)
}
