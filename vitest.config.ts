// Unit tests and tests of the whole app in virtual time run together, then those with real processes, those of the web page in a browser, and
// those that take long in real time. `npm test` leaves out the last two, except for the pages of alerts and silences, and whatever is tagged
// as bulk. `npm run test:all` has them all.

import { defineConfig } from 'vitest/config'
import { translationPlugins } from './scripts/translation-plugins.ts'
import { ProgressReporter } from './test/support/progress-reporter.ts'
import { requirements } from './test/support/requirements.ts'

/** These tests wait for nothing, so they take as long as the machine needs. The limit only ends one that hangs. */
const virtualTime = { testTimeout: 900_000, hookTimeout: 900_000, sequence: { groupOrder: 0 } }

const realTime = { testTimeout: 180_000, hookTimeout: 180_000, expect: { poll: { timeout: 30_000 } } }

/** More workers than cores, because these tests mostly wait for browsers, servers and timers. */
const mostlyWaiting = { ...realTime, maxWorkers: 4, sequence: { groupOrder: 1 } }

/** A browser on a busy machine may miss a key press or an animation frame. Other projects repeat no test, because that would hide races. */
const inBrowser = { retry: 1 }

const long = { ...realTime, testTimeout: 420_000, hookTimeout: 420_000 }

/** Their network namespaces have fixed names and addresses, so they take turns. */
const inNamespaces = 'test/system/{cluster-in-kubernetes,systemd}.test.ts'

/** It waits for four minutes in real time. Other tests have a real Redis too. */
const beforeRelease = 'test/whole/whole-with-engine.test.ts'

/** Vite compiles the page's JSX and translations, and replaces modules. */
const needVite = ['src/ui/**/*.test.ts', 'test/virtual-time/integrations/planted-integration.test.ts']

const mainPages = 'test/browser/{alerts,silences}.test.ts'

// Vitest would keep another value, with which React and the assertions of the sources behave differently.
process.env.NODE_ENV = 'test'
// Tests of local times set a zone of their own.
process.env.TZ = 'UTC'

/** `npm test` sets the variable. */
const skipsUnmet = process.env.SKIP_UNMET_REQUIREMENTS === '1'

/** The file for a report in JSON, which .ci/run counts. */
const report = process.env.TEST_REPORT

export default defineConfig({
  plugins: [translationPlugins()],
  test: {
    // The machines that this runs on have two cores.
    maxWorkers: 2,
    // Importing the sources again for each file would take most of the time. No source keeps state at module level.
    isolate: false,
    reporters: ['minimal', new ProgressReporter(), ...(report === undefined ? [] : ['json'])],
    ...(report !== undefined && { outputFile: { json: report } }),
    tags: [
      { name: 'bulk', description: 'more of what other tests have a sample of, and what waits long in real time' },
      { name: 'fuzz', description: 'runs for FUZZ_SECONDS' },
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
        extends: true,
        test: {
          name: 'server',
          include: ['{src,scripts,test}/**/*.test.ts'],
          exclude: [...needVite, 'test/{real-time,releases,browser,system}/**', beforeRelease],
          // Node.js runs the sources as they are, which is faster.
          experimental: { viteModuleRunner: false },
          ...virtualTime,
        },
      },
      { extends: true, test: { name: 'transformed', include: needVite, ...virtualTime } },
      { extends: true, test: { name: 'e2e', include: ['test/{real-time,releases}/**/*.test.ts'], ...mostlyWaiting } },
      { extends: true, test: { name: 'main-pages', include: [mainPages], ...mostlyWaiting, ...inBrowser } },
      {
        extends: true,
        test: {
          name: 'browser',
          include: ['test/browser/**/*.test.ts'],
          exclude: [mainPages],
          ...realTime,
          ...inBrowser,
          sequence: { groupOrder: 2 },
        },
      },
      {
        extends: true,
        test: {
          name: 'long',
          include: ['test/system/**/*.test.ts', beforeRelease],
          exclude: [inNamespaces, ...(process.env.BEFORE_RELEASE === '1' ? [] : [beforeRelease])],
          ...long,
          sequence: { groupOrder: 3 },
        },
      },
      {
        extends: true,
        test: {
          name: 'namespaces',
          include: [inNamespaces],
          ...long,
          fileParallelism: false,
          sequence: { groupOrder: 4 },
        },
      },
    ],
  },
})
