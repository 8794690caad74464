// What docs/ARCHITECTURE.md and the style promise about the sources, checked on the sources themselves.

import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { scratchDirectory } from './support/scratch-directory.ts'
import {
  codeIn,
  fileImports,
  folderImports,
  forbiddenImports,
  importCycles,
  placesOf,
  readImportTable,
  sourceFiles,
} from './support/source-rules.ts'

const project = join(import.meta.dirname, '..')
const sources = join(project, 'src')
const document = readFileSync(join(project, 'docs/ARCHITECTURE.md'), 'utf8')
const table = readImportTable(document, 'Folder')

describe('the import table', () => {
  test('is kept', () => {
    expect(forbiddenImports(sources, table)).toEqual([])
  })

  test('has no row without a folder', () => {
    const folders = new Set(sourceFiles(sources).map((file) => file.replace(/\.tsx?$/, '').split('/')[0]))
    expect([...table.keys()].filter((row) => !folders.has(row))).toEqual([])
  })

  test('has at most ten folders, each of which imports only those before it', () => {
    const folders = [...table.keys()].filter((row) => existsSync(join(sources, row)))
    expect(folders.length).toBeLessThanOrEqual(10)
    const later = folders.flatMap((folder, index) =>
      folders.slice(index + 1).filter((each) => table.get(folder)?.includes(each)),
    )
    expect(later).toEqual([])
  })

  test.each(['platform', 'alerting'])('of %s is kept, without a cycle', (folder) => {
    const inner = join(sources, folder)
    const structure = readFileSync(join(project, 'docs/architecture/structure.md'), 'utf8')
    expect(forbiddenImports(inner, readImportTable(structure, `In \`${folder}\``), true)).toEqual([])
    expect(importCycles(folderImports(fileImports(inner)))).toEqual([])
  })

  test.each([
    ['model/planted.ts', `import { Group } from '../alerting/group.ts'`, 'model may not import alerting/group'],
    ['model/planted.ts', `import type { Group } from '../alerting/group.ts'`, 'model may not import alerting/group'],
    ['model/deep/planted.ts', `export * from '../../alerting/group.ts'`, 'model may not import alerting/group'],
    [
      'formats/planted.ts',
      `const { Group } = await import("../alerting/group.ts")`,
      'formats may not import alerting/group',
    ],
    ['ui/planted.ts', `import '../alerting/dispatch/group.ts'`, 'ui may not import alerting/dispatch/group'],
    ['model/planted.ts', `import x from '../../test/support/x.ts'`, 'model may not import ../test/support/x'],
    ['newcomer/planted.ts', '', 'the table has no row for newcomer'],
  ])('finds a planted import: %s: %s', async (file, line, message) => {
    await using scratch = await scratchDirectory()
    cpSync(sources, scratch.path, { recursive: true })
    mkdirSync(dirname(join(scratch.path, file)), { recursive: true })
    writeFileSync(join(scratch.path, file), `${line}\n`)
    expect(forbiddenImports(scratch.path, table).filter((each) => each.startsWith(file))).toEqual([
      `${file}: ${message}`,
    ])
  })
})

describe('features', () => {
  const folderOf = (file: string): string | undefined => /^features\/([^/]+)\//.exec(file)?.[1]
  const uses = [...fileImports(sources)].flatMap(([file, imports]) =>
    imports
      .filter((target) => ![undefined, folderOf(file)].includes(folderOf(target)))
      .map((target) => ({ file, target })),
  )

  test('are imported only by their list, the entry points of workers, the page and the commands', () => {
    const users = uses.map(({ file }) => file).filter((file) => !folderOf(file) && !/^(?:ui|app\/cli)\//.test(file))
    expect(new Set(users)).toEqual(new Set(['features/feature-list.ts', 'worker.ts', 'simulation-worker.ts']))
  })

  test('use no other feature, with these exceptions', () => {
    const pairs = uses
      .filter(({ file }) => folderOf(file))
      .map(({ file, target }) => `${folderOf(file)} → ${folderOf(target)}`)
    expect([...new Set(pairs)].sort()).toEqual([
      'acknowledgements → history',
      'backup → history',
      'escalation → history',
      'explain → history',
      'report → history',
      'report → simulation',
      'rotas → history',
      'silence-upkeep → history',
      'simulation → escalation',
      'simulation → explain',
      'simulation → history',
      'simulation → rotas',
    ])
  })
})

describe('imports have no cycle', () => {
  const files = fileImports(sources)

  test('between folders', () => {
    expect(importCycles(folderImports(files))).toEqual([])
  })

  test('between files', () => {
    expect(importCycles(files)).toEqual([])
  })

  test.each([
    { name: 'two that import each other', imports: { a: ['b'], b: ['a'] }, cycles: ['a ↔ b'] },
    { name: 'a longer way round', imports: { a: ['b', 'd'], b: ['c'], c: ['a'], d: [] }, cycles: ['a ↔ b ↔ c'] },
    { name: 'two cycles', imports: { a: ['b'], b: ['a', 'c'], c: ['d'], d: ['c'] }, cycles: ['a ↔ b', 'c ↔ d'] },
    { name: 'no cycle in two ways to one file', imports: { a: ['b', 'c'], b: ['d'], c: ['d'], d: [] }, cycles: [] },
  ])('finds $name', ({ imports, cycles }) => {
    expect(importCycles(new Map(Object.entries(imports)))).toEqual(cycles)
  })
})

describe('the life of an alert', () => {
  const life = document.slice(document.indexOf('## The life of one alert'))

  test('names files and functions that exist', () => {
    const steps = life.split('\n').filter((line) => /^\| \d+ \|/.test(line))
    expect(steps.length).toBeGreaterThan(5)
    for (const step of steps) {
      const [file = '', ...names] = codeIn(step.split('|')[2] ?? '')
      expect(names.length, step).toBeGreaterThan(0)
      const text = readFileSync(join(project, file), 'utf8')
      expect(
        names.filter((name) => !declares(text, name)),
        step,
      ).toEqual([])
    }
  })

  test('mentions nothing that is gone', () => {
    const all = sourceFiles(sources).map((file) => readFileSync(join(sources, file), 'utf8'))
    const identifiers = codeIn(life).filter((code) =>
      /^[A-Za-z.#]*[a-z][A-Z][A-Za-z]*$|^[A-Za-z]+[.#][A-Za-z.#]+$/.test(code),
    )
    const names = new Set(identifiers.flatMap((code) => code.split('.')))
    expect(names.size).toBeGreaterThan(20)
    expect([...names].filter((name) => !all.some((text) => new RegExp(`(?<!\\w)${name}\\b`).test(text)))).toEqual([])
  })

  /** `Group.insert` or `#flush`: whether the text declares a function, class, constant or method of that name. */
  function declares(text: string, name: string): boolean {
    const own = name.split('.').at(-1)
    return new RegExp(`(?:function\\*?|class|const) ${own}\\b|^ +(?:async |static |\\*)*${own}[(<]`, 'm').test(text)
  }
})

test('the oracle of the simulation imports only constants from src, also through other files', () => {
  const folder = join(import.meta.dirname, 'whole')
  const files = [
    'complexity.ts',
    'scenario.ts',
    'trace.ts',
    ...readdirSync(join(folder, 'oracle')).map((file) => `oracle/${file}`),
  ]
  const imports = files.flatMap((file) => readFileSync(join(folder, file), 'utf8').match(/(?<=from ')[^']+/g) ?? [])
  expect([...new Set(imports.filter((path) => !path.startsWith('./')))].sort()).toEqual([
    '../../../src/model/longest-waits.ts',
    '../complexity.ts',
    '../scenario.ts',
    '../trace.ts',
  ])
})

describe('the style', () => {
  test('only clock.ts reads time or sets timers', () => {
    // A socket's own timer belongs to the socket: virtual time has no sockets.
    const time =
      /\bDate\.now\b|\bnew Date\(\)|(?<!socket\.)\bsetTimeout\b|\bsetInterval\b|\bperformance\.now\b|\bAbortSignal\.timeout\b/
    expect(placesOf(time, sources, readersOfTime)).toEqual([])
  })

  test('only the event-loop folder yields to the event loop', () => {
    const yields = /\bsetImmediate\b|\bprocess\.nextTick\b|\bqueueMicrotask\b|node:timers/
    expect(placesOf(yields, sources, yieldingFiles)).toEqual([])
  })

  test('only last-notification.ts interprets the entries of the notification log', () => {
    const fields =
      /\btocsin(?:Digest|SentAt|Dropped|Included|Ends)|\breplacedFiring\b|\b(?:importedIdentity|isImported)\b|\b(?:entry|known)\??\.(?:firing|resolved)\b/
    expect(placesOf(fields, join(sources, 'alerting'), readersOfEntries)).toEqual([])
    expect(['app', 'api', 'features'].flatMap((folder) => placesOf(fields, join(sources, folder), {}))).toEqual([])
  })

  test('only held-alert.ts reads from annotations how an alert has come, and the delivery parses no key', () => {
    const decoding = /annotations\.(?:get|has)\(|\boriginOfKey\(/
    const allowed = {
      'digests/held-alert.ts': 'it is the one that does',
      'digests/open-digests.ts': 'it loads its records',
      'fallbacks/fallback-notification.ts': 'it does not overwrite an annotation',
    }
    expect(placesOf(decoding, join(sources, 'alerting/delivery'), allowed)).toEqual([])
  })

  test('nothing mutable stands at module level', () => {
    expect(placesOf(/^(?:export )?(?:let|var) /, sources, moduleState)).toEqual([])
  })

  test('files have names that say something', () => {
    const empty = /(?:^|\/)(?:utils?|helpers?|common|types|misc|manager|base)(?:\.tsx?|\/)/
    expect(sourceFiles(sources).filter((file) => empty.test(file))).toEqual([])
  })

  test('files are named in kebab-case', () => {
    expect(sourceFiles(sources).filter((file) => !/^[a-z0-9/-]+(?:\.gen|\.d)?\.tsx?$/.test(file))).toEqual([])
  })

  test('only interface-addresses.ts lists the network interfaces, which a sandbox may forbid', () => {
    const allowed = { 'platform/network/dns/interface-addresses.ts': 'it has another way' }
    expect(placesOf(/\bnetworkInterfaces\b/, sources, allowed)).toEqual([])
  })

  test('a file opens with a comment that says what it is for', () => {
    const without = sourceFiles(sources).filter(
      (file) => !/^(?:#!.*\n)?\/[/*]/.test(readFileSync(join(sources, file), 'utf8')),
    )
    expect(without).toEqual([])
  })
})

/** Files that may read time or set timers, each with its reason. */
const readersOfTime = {
  'platform/event-loop/clock.ts': 'it is the one that does',
  'platform/event-loop/timer-queue.ts': 'it sets the timers of the clock',
  'ui/page-clock.ts': 'it is the one of the browser',
}

/** Files that may read the fields of an entry, each with its reason. */
const readersOfEntries = {
  'notification-log/last-notification.ts': 'it is the one that does',
  'notification-log/log-entry.ts': 'it declares them',
  'notification-log/notification-log.ts': 'it stores them',
  'notification-log/notification-log-snapshot.ts': 'it converts them from and to those of Alertmanager',
}

/** Files that may yield by themselves, each with its reason. */
const yieldingFiles = {
  'platform/event-loop/next-iteration.ts': 'it is the one that does',
  'ui/components/shortcuts/command-palette.tsx': 'it runs in a browser',
}

/** Files that may hold something mutable at module level, each with its reason. */
const moduleState = {
  'formats/go/time/location.ts': 'a cache of time zones, which changes no result',
  'model/labels/fingerprint.ts': 'a scratch buffer: nothing in it outlives a call',
  'ui/regexps/re2js-on-demand.ts': 'it holds a module, as an import does',
}
