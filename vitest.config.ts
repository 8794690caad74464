// Unit tests and tests of the whole app in virtual time run together, then those with real processes, those of the web page in a browser, and
// those that take long in real time. `npm test` leaves out the last two, except for the pages of alerts and silences; `npm run test:all` has them all.

import { defineConfig } from 'vitest/config'
import { translationPlugins } from './scripts/translation-plugins.ts'

const realTime = { testTimeout: 120_000, hookTimeout: 120_000, expect: { poll: { timeout: 20_000 } } }

/** More workers than cores, because these tests mostly wait for browsers, servers and timers. */
const mostlyWaiting = { ...realTime, maxWorkers: 4, sequence: { groupOrder: 1 } }

/** A browser on a busy machine may miss a key press or an animation frame. No other test is repeated, because that would hide races. */
const inBrowser = { retry: 1 }

const long = { ...realTime, testTimeout: 420_000, hookTimeout: 420_000 }

/** Their network namespaces have fixed names and addresses, so they take turns. */
const inNamespaces = 'test/long/{cluster-in-kubernetes,systemd}.test.ts'

const mainPages = 'test/browser/{alerts,silences}.test.ts'

export default defineConfig({
  plugins: [translationPlugins()],
  test: {
    // The machines that this runs on have two cores.
    maxWorkers: 2,
    // Importing the sources again for each file would take most of the time. No source keeps state at module level.
    isolate: false,
    projects: [
      {
        extends: true,
        test: {
          name: 'unit',
          include: ['src/**/*.test.ts', 'test/*.test.ts'],
          // Generous, because a busy machine is no reason to fail.
          testTimeout: 60_000,
          sequence: { groupOrder: 0 },
        },
      },
      {
        extends: true,
        test: {
          name: 'app',
          include: ['test/**/*.test.ts'],
          exclude: ['test/*.test.ts', 'test/{e2e,releases,browser,long}/**'],
          testTimeout: 60_000,
          hookTimeout: 60_000,
          sequence: { groupOrder: 0 },
        },
      },
      { extends: true, test: { name: 'e2e', include: ['test/{e2e,releases}/**/*.test.ts'], ...mostlyWaiting } },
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
          include: ['test/long/**/*.test.ts'],
          exclude: [inNamespaces],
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
