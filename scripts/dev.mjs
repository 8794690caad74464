// npm run dev: the server, restarted after each change of its sources, and the web page, which Vite serves and updates
// in the browser. Arguments are flags of the server. Ctrl-C ends both.

import { spawn } from 'node:child_process'
import { createServer } from 'vite'

const flags = process.argv.slice(2)
const config =
  flagValue('config.file') === undefined
    ? ['--config.file=config/alertmanager.yml', '--receiver-test.allow=127.0.0.1']
    : []
const server = serverUrl()

const child = spawn(process.execPath, ['--watch', 'src/main.ts', ...config, ...flags], {
  stdio: 'inherit',
})
const page = await createServer({
  configFile: 'vite.config.ts',
  clearScreen: false,
  server: { proxy: { '/api': server, '/-': server } },
})
await page.listen()
console.log(`\n  Web page: ${page.resolvedUrls?.local[0]} (updated after each edit)\n  API:      ${server}\n`)

for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => child.kill(signal))
child.on('exit', async (code) => {
  process.exitCode = code ?? 0
  await page.close()
})

/** Where the server listens, with the prefix of its endpoints. */
function serverUrl() {
  const [, host, port] = /^(.*):(\d+)$/.exec(flagValue('web.listen-address') ?? ':9093') ?? [undefined, '', '9093']
  const prefix = flagValue('web.route-prefix') ?? new URL(flagValue('web.external-url') ?? 'http://localhost/').pathname
  const isAnyAddress = ['', '0.0.0.0', '[::]'].includes(host)
  return `http://${isAnyAddress ? 'localhost' : host}:${port}/${prefix.replace(/^\/+|\/+$/g, '')}`.replace(/\/$/, '')
}

/** The value of a flag, written `--name=value` or `--name value`. */
function flagValue(name) {
  const index = flags.findIndex((flag) => flag === `--${name}` || flag.startsWith(`--${name}=`))
  return index < 0 ? undefined : (/=(.*)/.exec(flags[index])?.[1] ?? flags[index + 1])
}
