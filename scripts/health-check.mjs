// The health check of the container image. Exits with 0 if the server responds at its `--web.listen-address`.
//
// Any response shows that the server works: with a password it is a 401, and with TLS it says that the client should
// have used HTTPS. The check therefore needs no credentials and no certificate.

import { readdirSync, readFileSync } from 'node:fs'
import { resolve } from 'node:path'

const flag = '--web.listen-address'

const url = process.env.HEALTHCHECK_URL ?? `http://${serverAddress()}/-/healthy`
// `fetch` refuses some ports, such as 10080.
const { get } = await import(url.startsWith('https:') ? 'node:https' : 'node:http')
get(url, () => process.exit(0)).on('error', ({ code }) => {
  console.error(`The server does not respond: ${code}`)
  process.exit(1)
})

/** Returns the first address that a process of the container was given, or else the default. */
function serverAddress() {
  const pids = readdirSync('/proc').filter((name) => /^\d+$/.test(name))
  const words = pids.sort((a, b) => a - b).flatMap(serverArguments)
  const index = words.findIndex((word) => word === flag || word.startsWith(`${flag}=`))
  const address = index < 0 ? ':9093' : words[index].slice(flag.length + 1) || words[index + 1]
  return address.replace(/^(?:0\.0\.0\.0|\[::\])?:/, '127.0.0.1:')
}

/** Returns the arguments of a process, with the lines of each `@FILE`. Returns none if the process is no Tocsin. */
function serverArguments(pid) {
  try {
    const words = readFileSync(`/proc/${pid}/cmdline`, 'utf8').split('\0')
    if (!words.some((word) => word.endsWith('dist/main.js'))) return []
    const linesOf = (file) => readFileSync(resolve(`/proc/${pid}/cwd`, file), 'utf8').split(/\r?\n/)
    return words.flatMap((word) => (word.startsWith('@') ? linesOf(word.slice(1)) : word))
  } catch {
    return [] // The process has just ended.
  }
}
