// Chromium or Chrome, driven by playwright-core, for tests of the web page.

import { delimiter, join } from 'node:path'
import type { Browser } from 'playwright-core'
import { findProgram } from './find-program.ts'

/** The headless shell needs half the CPU time of the full browser. */
const names = ['chromium-headless-shell', 'chromium', 'chromium-browser', 'google-chrome']

const onMacOs = ['Chromium', 'Google Chrome'].map((name) => `/Applications/${name}.app/Contents/MacOS/${name}`)

/** Returns the path of a browser that runs, or undefined. The variable CHROMIUM overrides the search. */
export function findBrowser(): string | undefined {
  const { CHROMIUM, PATH = '' } = process.env
  // Playwright needs a whole path.
  const onPath = names.flatMap((name) => PATH.split(delimiter).map((folder) => join(folder, name)))
  return CHROMIUM || findProgram([...onPath, ...onMacOs].map((path) => [path]))?.[0]
}

/** @throws if Chromium is not installed */
export async function openBrowser(): Promise<Browser> {
  const program = findBrowser()
  if (program === undefined) {
    throw new Error(
      'missing: Chromium. Run test/support/processes/browser.sh, which says why it cannot be installed here.',
    )
  }
  const { chromium } = await import('playwright-core')
  // Containers lack the namespaces for the sandbox, and have little shared memory. The tests only open pages of this
  // project.
  return chromium.launch({ executablePath: program, args: ['--no-sandbox', '--disable-dev-shm-usage'] })
}
