// Each project is what its tests need: docs/CONTRIBUTING.md has the table. The projects follow each other here, and
// .ci/run runs them side by side. scripts/test chooses what `npm test` runs.

import { globSync, readFileSync } from 'node:fs'
import { availableParallelism } from 'node:os'
import { defineConfig } from 'vitest/config'
import { translationPlugins } from './scripts/translation-plugins.ts'
import { ProgressReporter } from './test/support/progress-reporter.ts'
import { requirements } from './test/support/requirements.ts'

// Vitest would keep another value, with which React and the assertions of the sources behave differently.
process.env.NODE_ENV = 'test'
// Tests of local times set a zone of their own.
process.env.TZ = 'UTC'

/** Each worker loads all sources, so more than eight would mostly cost memory. */
const workers = Math.min(availableParallelism(), 8)

/** `npm test` sets the variable. */
const skipsUnmet = process.env.SKIP_UNMET_REQUIREMENTS === '1'

/** The file for a report in JSON, from which .ci/run makes its summary. */
const report = process.env.TEST_REPORT

const allTests = '{src,scripts,test}/**/*.test.ts'

/** Vite compiles the page's JSX and translations, and replaces modules. */
const withVite = { experimental: { viteModuleRunner: true } }

const needVite = ['src/ui/**/*.test.ts', 'test/virtual-time/integrations/planted-integration.test.ts']

/** These count the objects of the heap, which takes long in a worker that has run other files. */
const needOwnWorker = [
  'src/api/read-model/alert-serializer.test.ts',
  'test/virtual-time/configuration/memory-after-reloads.test.ts',
]

const needRealTime = [
  'test/real-time/**/*.test.ts',
  'test/releases/{surface,way-back}.test.ts',
  'test/whole/whole-with-engine.test.ts',
]

/** Whether Vitest would load this file only to skip all its tests. */
function isFilteredOut(file: string): boolean {
  if (process.argv.includes('--tags-filter=!bulk')) return readFileSync(file, 'utf8').includes('// @module-tag bulk\n')
  return (
    process.argv.includes('--tags-filter=bulk') &&
    file.startsWith('src') &&
    !readFileSync(file, 'utf8').includes('bulk')
  )
}

/**
 * Returns the options of a project. Projects of the same order run together.
 * @param minutes after this time, a test counts as hanging
 */
function limits({ order, minutes }: Readonly<Record<'order' | 'minutes', number>>) {
  const timeout = minutes * 60_000
  return { testTimeout: timeout, hookTimeout: timeout, maxWorkers: workers, sequence: { groupOrder: order } }
}

/** These tests wait for nothing, so they take as long as the machine needs. */
const virtualTime = limits({ order: 0, minutes: 15 })

export default defineConfig({
  plugins: [translationPlugins()],
  test: {
    exclude: globSync(allTests).filter(isFilteredOut),
    // Importing the sources again for each file would take most of the time. No source keeps state at module level.
    isolate: false,
    // Node.js runs the sources as they are, which is faster.
    experimental: { viteModuleRunner: false },
    setupFiles: ['test/support/fail-on-bugs.ts'],
    // By default, a `$name` in a test's title is cut after 40 characters.
    taskTitleValueFormatTruncate: 140,
    expect: { poll: { timeout: 30_000 } },
    reporters: [new ProgressReporter(), ...(report === undefined ? [] : ['json'])],
    ...(report !== undefined && { outputFile: { json: report } }),
    tags: [
      { name: 'bulk', description: 'in virtual time, but slow or in need of a program, so `npm test` leaves it out' },
      ...requirements.map(({ tag, description, isMet }) => ({
        name: tag,
        description,
        ...(skipsUnmet && !isMet() && { skip: true }),
      })),
    ],
    // Components run only in the browser's tests.
    coverage: { include: ['src/**/*.ts'], reporter: ['text-summary', 'html', 'lcovonly'] },
    projects: [
      {
        name: 'virtual-time',
        include: [allTests],
        exclude: [...needVite, ...needOwnWorker, ...needRealTime, 'test/{smoke,browser,system}/**'],
        ...virtualTime,
      },
      { name: 'virtual-time-with-vite', include: needVite, ...withVite, ...virtualTime },
      { name: 'virtual-time-isolated', include: needOwnWorker, isolate: true, ...virtualTime },
      { name: 'smoke', include: ['test/smoke/*.test.ts'], ...limits({ order: 0, minutes: 3 }) },
      { name: 'real-time', include: needRealTime, ...limits({ order: 1, minutes: 7 }) },
      // A browser on a busy machine may miss a key press or an animation frame. Other projects repeat no test, because
      // that would hide races.
      {
        name: 'browser',
        include: ['test/browser/**/*.test.ts'],
        retry: 1,
        ...withVite,
        ...limits({ order: 2, minutes: 3 }),
      },
      // They use fixed ports and addresses, so they take turns. Some of them install and build the project.
      { name: 'system', include: ['test/system/**/*.test.ts'], ...limits({ order: 3, minutes: 15 }), maxWorkers: 1 },
    ].map((test) => ({ extends: true, test })),
  },
})
