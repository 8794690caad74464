// What the documents promise: their links lead somewhere, their configurations load, and the commands that they name
// exist.

import { existsSync, globSync, readdirSync, readFileSync } from 'node:fs'
import { dirname, join, relative } from 'node:path'
import { describe, expect, test } from 'vitest'
import { parseAllDocuments } from 'yaml'
import { loadConfigText } from '../src/alerting/config/load-config.ts'
import type { CliIo } from '../src/app/cli/command.ts'
import { runCli } from '../src/app/cli/run-cli.ts'
import { serverFlags } from '../src/app/options/flag-table.ts'
import type { Flag } from '../src/platform/command-line/command-line.ts'
import { summarizeProblem } from '../src/platform/schema/config-error.ts'
import { ManualClock } from './support/manual-clock.ts'
import { anchors, codeBlocks, inlineCode, linkTargets } from './support/markdown.ts'
import { parseConfig } from './support/parse-config.ts'

const project = join(import.meta.dirname, '..')
const documents = ['README.md', 'README.zh-CN.md', 'CHANGELOG.md', ...globSync('docs/**/*.md', { cwd: project }).sort()]
const npmCommands = [
  'pack',
  'install',
  'audit',
  'ci',
  ...Object.keys(JSON.parse(readFileSync(join(project, 'package.json'), 'utf8')).scripts),
]
const flagNames = new Set(
  Object.entries<Flag<unknown>>(serverFlags).flatMap(([name, { aliases = [] }]) => [name, ...aliases]),
)
const silent: CliIo = {
  stdout: () => {},
  stderr: () => {},
  environment: {},
  readStdin: async () => undefined,
  serve: async () => 1,
}
/** Loads a configuration as `check-config` does. Throws an error if it is invalid. */
async function warningsOf(text: string, file: string): Promise<readonly string[]> {
  const options = { mode: 'fallback', clock: new ManualClock(), purpose: 'check', hasHints: true } as const
  return (await loadConfigText(text, file, options)).warnings.map(summarizeProblem)
}

const read = (path: string): string => readFileSync(join(project, path), 'utf8')

describe.each(documents)('%s', (path) => {
  const text = read(path)

  test('has no link that leads nowhere', () => {
    const own = linkTargets(text).filter((target) => !/^\w+:/.test(target))
    expect(own.filter((target) => !leadsSomewhere(path, target))).toEqual([])
  })

  test('names no file that is gone', () => {
    const paths = inlineCode(text).filter((code) => /^(?:src|test|config|docs|scripts|\.ci)\/[\w./-]+$/.test(code))
    expect(paths.filter((named) => !existsSync(join(project, named)))).toEqual([])
  })

  test('shows configurations that load without warnings', async () => {
    // That guide's blocks need each other and further files. Its own test checks them together, with --strict.
    for (const { language, text: block, line } of path.endsWith('first-configuration.md') ? [] : codeBlocks(text)) {
      if (language !== 'yaml' || !/^(?:global|route|receivers|inhibit_rules|time_intervals):/.test(block)) continue
      expect(await warningsOf(completed(block), `${path}:${line}`)).toEqual([])
    }
  })

  test('names commands that exist', async () => {
    for (const line of commandLines(text)) {
      const npm = /\bnpm (?:run )?(?:--\w+ )*([a-z][a-z-]*)/.exec(line)?.[1]
      if (npm !== undefined) expect(npmCommands, line).toContain(npm)
      const file = /\bnode ((?:src|test|config|scripts|\.ci)\/\S+)/.exec(line)?.[1]
      if (file !== undefined) expect(existsSync(join(project, file)), line).toBe(true)
      // After `docker compose exec`, the word is the name of the service.
      const ours = /(?:^|[\s'])(?<!exec )tocsin (?!tocsin)([a-z][a-z-]*)/.exec(line)?.[1]
      if (ours !== undefined) expect(await runCli(['help', ours], silent), line).toBe(0)
    }
  })

  test('names flags that exist', () => {
    const sections = 'config|storage|data|silences|alerts|dispatch|web|cluster|log'
    const flags = text
      .replace(/`prometheus --.*?`/g, '')
      .matchAll(new RegExp(`(?<![\\w-])--((?:${sections})\\.[a-z.-]*[a-z])`, 'g'))
    expect([...flags].map(([, name = '']) => name).filter((name) => !flagNames.has(name))).toEqual([])
  })
})

test('each release in the changelog begins with its gains, and says whether the previous one can read its data', () => {
  const [, ...releases] = read('CHANGELOG.md').split(/^## .*\n\n/m)
  expect(releases.length).toBeGreaterThan(5)
  for (const release of releases) expect(release).toMatch(/^### What you gain\n.*\nVersion \S+ can(?:not)? read this/s)
})

test.each(readdirSync(join(project, 'test/releases/recorded')))('the changelog names the commit of %s', (release) => {
  expect(read('CHANGELOG.md')).toMatch(new RegExp(release.replace('-', ' .*')))
})

test('images and tarballs are named with the version of package.json', () => {
  const { version } = JSON.parse(read('package.json')) as { readonly version: string }
  const places = [...documents, ...globSync('config/**/*.{yml,yaml,service}', { cwd: project })]
  const named = places.flatMap((path) =>
    [...read(path).matchAll(/\b(?:tocsin[:_-]|tag: )(\d+\.\d+\.\d+)/g)].map(([, found]) => ({ path, found })),
  )
  expect(named.length).toBeGreaterThan(0)
  expect(named.filter(({ found }) => found !== version)).toEqual([])
})

describe('configurations that come with the project', () => {
  test.each(globSync(['config/**/alertmanager.yml', 'config/examples/*.yml'], { cwd: project }).sort())(
    '%s loads',
    async (path) => {
      expect(await warningsOf(read(path), path)).toEqual([])
    },
  )

  test('config/kubernetes/tocsin.yaml has one that loads', () => {
    const [configMap] = parseAllDocuments(read('config/kubernetes/tocsin.yaml'))
    const text = String(configMap?.getIn(['data', 'alertmanager.yml']))
    expect(parseConfig(text, { file: 'alertmanager.yml', mode: 'fallback' }).receivers).toHaveLength(1)
  })

  test('config/kubernetes/tocsin.yaml says how to reload, and requests the memory of an ordinary day', () => {
    const manifest = read('config/kubernetes/tocsin.yaml')
    const peak = /resident memory at its peak \| (\d+)/.exec(read('docs/performance.md'))?.[1]
    expect(Number(/requests: .*memory: (\d+)Mi/.exec(manifest)?.[1])).toBeGreaterThan(Number(peak))
    expect(manifest).toMatch(/kubectl exec .*kill -HUP 1/)
  })

  test('the network policy leaves a way to an API server at a private address, but to no other private port', () => {
    const [policy] = parseAllDocuments(read('config/kubernetes/network-policy.yaml'))
    const rules: { to: { ipBlock?: { cidr: string } }[]; ports: object[] }[] = policy?.toJS().spec.egress
    const toPrivate = rules.filter(({ to }) => to.some(({ ipBlock }) => ipBlock?.cidr === '10.0.0.0/8'))
    expect(toPrivate.flatMap(({ ports }) => ports)).toEqual([{ protocol: 'TCP', port: 6443 }])
  })

  test.each(globSync('config/monitoring/*', { cwd: project }).sort())('%s asks for metrics that there are', (path) => {
    const recorded = JSON.parse(read('test/compatibility/metrics/metrics.json')) as {
      readonly plain: readonly { name: string }[]
    }
    const theirs = new Set(recorded.plain.map(({ name }) => name))
    const telemetry = read('docs/reference/metrics.gen.md')
    const asked = [...read(path).matchAll(/\b(?:alertmanager|tocsin)_\w+/g)].map(([name]) => name)
    expect(asked.length).toBeGreaterThan(5)
    expect(asked.filter((name) => !isKnown(name))).toEqual([])

    function isKnown(name: string): boolean {
      return theirs.has(name.replace(/_(?:bucket|count|sum)$/, '')) || telemetry.includes(`\`${name}\``)
    }
  })

  test('one service of the demo builds the image of Tocsin, and the others wait for it', () => {
    const { services } = parseAllDocuments(read('docker-compose.yml'), { merge: true })[0]?.toJS() ?? {}
    const [first, ...others] = Object.values<{ image: string }>(services).filter(
      ({ image }) => image === 'tocsin:local',
    )
    expect(first).toMatchObject({ build: {}, depends_on: { permissions: {} } })
    expect(others).toHaveLength(2)
    for (const other of others) {
      expect(other).not.toHaveProperty('build')
      expect(other).toMatchObject({ pull_policy: 'never', depends_on: ['tocsin'] })
    }
  })

  test('the demo sends nothing to receivers that its services are not', () => {
    const services = Object.keys(parseAllDocuments(read('docker-compose.yml'))[0]?.toJS().services)
    const hosts = [...read('config/demo/alertmanager.yml').matchAll(/(?:http:\/\/|smarthost: )([a-z]+):/g)]
    expect(hosts.map(([, host]) => host).filter((host) => !services.includes(host ?? ''))).toEqual([])
    expect(hosts).toHaveLength(2)
  })
})

function leadsSomewhere(from: string, target: string): boolean {
  const [path = '', anchor] = target.split('#', 2)
  const file = path === '' ? from : relative(project, join(project, dirname(from), decodeURI(path)))
  if (file.startsWith('..') || !existsSync(join(project, file))) return false
  return anchor === undefined || anchors(read(file)).has(anchor)
}

function commandLines(text: string): readonly string[] {
  const shell = codeBlocks(text).filter(({ language }) => language === 'sh')
  return [...shell.flatMap(({ text: block }) => block.split('\n')), ...inlineCode(text)]
}

/** A part of a file, made whole: a route needs receivers, and receivers a route. */
function completed(block: string): string {
  const named = [...block.matchAll(/\breceiver: ([\w-]+)/g)].map(([, name]) => name)
  const first = /^receivers:\s*- name: ([\w-]+)/m.exec(block)?.[1] ?? 'somebody'
  const route = /^route:/m.test(block) ? '' : `route: { receiver: ${first} }\n`
  const missing = [...new Set(named.length > 0 ? named : ['somebody'])].map((name) => `{ name: ${name} }`)
  return block + route + (/^receivers:/m.test(block) ? '' : `receivers: [${missing}]\n`)
}

test('the files that NOTICE names exist', () => {
  const paths = read('NOTICE').match(/(?<=^ {2})\S+$/gm) ?? []
  expect(paths).toContain('src/platform/template/defaults')
  expect(paths.filter((path) => !existsSync(join(project, path)))).toEqual([])
})
