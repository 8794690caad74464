// Tests the running demo of docker-compose.yml, and removes it. Fails with what was missing.
//
//   docker compose up -d --build && node test/system/compose-check.ts
//
// With the profiles `ha` and `ha-engine`, it also tests that the three Tocsins notify as one.
//
// It uses the published ports (TOCSIN_PORT and so on, see docker-compose.yml) and Docker (DOCKER_HOST). It needs no
// packages, only a Node.js that runs TypeScript (22.18 or newer), such as the one that `npm ci` installs.

import { execFileSync } from 'node:child_process'
import { checkDemo, fail, json, layoutChecks, pass, step } from './demo-checks.ts'

const port = (variable: string, otherwise: number): number => Number(process.env[variable] ?? otherwise)
const tocsin = `http://127.0.0.1:${port('TOCSIN_PORT', 9093)}`
const prometheus = `http://127.0.0.1:${port('PROMETHEUS_PORT', 9090)}`
const mailpit = `http://127.0.0.1:${port('MAILPIT_PORT', 8025)}`
const webhook = `http://127.0.0.1:${port('WEBHOOK_PORT', 5001)}`

await step('all services run, and Tocsin is healthy', 60_000, async () => {
  const states = docker(
    'ps',
    '--filter',
    `label=com.docker.compose.project=${projectName()}`,
    '--format',
    '{{.Names}} {{.Status}}',
  )
  const containers = states.split('\n')
  if (containers.length < 4) return `at least four containers, there are: ${states}`
  const broken = containers.filter((state) => !/ Up /.test(state) || /\((unhealthy|health: starting)\)/.test(state))
  if (broken.length > 0) return `healthy containers: ${broken}`
  for (const url of [`${tocsin}/-/ready`, `${prometheus}/-/ready`, `${mailpit}/api/v1/messages`, webhook]) {
    if (!(await fetch(url)).ok) return `${url} to answer`
  }
  return undefined
})

await step("the image has Alertmanager's layout, and serves the page", 1000, async () => {
  const [container = ''] = docker('ps', '-q', '--filter', 'ancestor=tocsin:local').split('\n')
  const checks = [
    '/bin/alertmanager --version',
    '/bin/amtool --version',
    'grep -c BEGIN /etc/ssl/certs/ca-certificates.crt',
  ]
  docker('run', '--rm', '--entrypoint=sh', 'tocsin:local', '-c', checks.join(' && '))
  for (const { user, command } of layoutChecks)
    docker('run', '--rm', `--user=${user}`, '--entrypoint=sh', 'tocsin:local', '-c', command)
  docker('exec', container, 'wget', '--quiet', '--tries=1', '--spider', 'http://localhost:9093/-/healthy')
  return (await (await fetch(tocsin)).text()).includes('<script') ? undefined : 'the page'
})

const tocsins = docker('ps', '-q', '--filter', 'ancestor=tocsin:local').split('\n').length
if (tocsins > 1) {
  await step(`the ${tocsins} Tocsins are members of one cluster`, 30_000, async () => {
    const { cluster } = await json<{ cluster: { readonly peers: readonly unknown[] } }>(`${tocsin}/api/v2/status`)
    if (cluster.peers.length !== tocsins) return `${tocsins} members: ${JSON.stringify(cluster)}`
    const metrics = await (await fetch(`${tocsin}/metrics`)).text()
    return /^tocsin_(engine_up 0|cluster_degraded 1)$/m.test(metrics) ? 'the members to reach each other' : undefined
  })
}

await checkDemo({
  tocsin,
  webhook,
  async mailSubjects() {
    const { messages } = await json<{ messages: readonly { readonly Subject: string }[] }>(`${mailpit}/api/v1/messages`)
    return messages.map(({ Subject }) => Subject)
  },
})

const project = projectName()
const stopping = performance.now()
docker(
  'stop',
  docker(
    'ps',
    '-q',
    '--filter',
    `label=com.docker.compose.project=${project}`,
    '--filter',
    'label=com.docker.compose.service=tocsin',
  ),
)
const stopTime = Math.round(performance.now() - stopping)
const exit = docker(
  'ps',
  '-a',
  '--filter',
  `label=com.docker.compose.project=${project}`,
  '--filter',
  'label=com.docker.compose.service=tocsin',
  '--format',
  '{{.Status}}',
)
if (!exit.startsWith('Exited (0)')) fail('the signal to stop arrives', `exit code 0: ${exit}`)
pass(`the signal to stop arrives: exit code 0 after ${stopTime} ms`)

compose('down', '-v', '--remove-orphans')
for (const what of [
  ['ps', '-aq'],
  ['volume', 'ls', '-q'],
  ['network', 'ls', '-q'],
]) {
  const left = docker(...what, '--filter', `label=com.docker.compose.project=${project}`)
  if (left !== '') fail('down leaves nothing', `no ${what[0]}: ${left}`)
}
pass('down leaves nothing')

/** The project name of the running demo: the folder's name, or that of `-p`. */
function projectName(): string {
  const label = '{{.Label "com.docker.compose.project"}}'
  const names = docker('ps', '--filter', 'ancestor=tocsin:local', '--format', label)
  return names.split('\n')[0] ?? ''
}

function docker(...args: readonly string[]): string {
  return execFileSync('docker', args, { encoding: 'utf8' }).trim()
}

/** Runs Compose v2 if it is installed, otherwise v1. */
function compose(...args: readonly string[]): void {
  const isV2 = commandWorks('docker', ['compose', 'version'])
  const [command, ...before] = isV2 ? ['docker', 'compose'] : ['docker-compose']
  execFileSync(command as string, [...before, '-p', project, ...args], { stdio: 'ignore' })
}

function commandWorks(command: string, args: readonly string[]): boolean {
  try {
    execFileSync(command, args, { stdio: 'ignore' })
    return true
  } catch {
    return false
  }
}
