/// <reference lib="dom" />
// The web page in a browser, against a server of its own: what the tests of the pages start from.

import { readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import type { Browser, BrowserContextOptions, Page } from 'playwright-core'
import { type AlertRouter, dataDirectory, startRouter } from './processes/alert-router.ts'
import { openBrowser } from './processes/browser.ts'
import { scratchDirectory } from './scratch-directory.ts'

/** A server, and a browser to look at it with. Disposing of it ends both. */
export interface PageFixture extends AsyncDisposable {
  readonly router: AlertRouter
  readonly browser: Browser
  /** Opens an address of the page: `/alerts?silenced=true`. */
  open(address: string, options?: PageOptions): Promise<OpenPage>
  /** Posts alerts that fire for an hour. */
  fire(...alerts: readonly FiredAlert[]): Promise<void>
}

export interface FiredAlert {
  readonly labels: Readonly<Record<string, string>>
  readonly annotations?: Readonly<Record<string, string>>
  /** Since how many minutes it fires. */
  readonly age?: number
  /** In how many minutes it ends. */
  readonly ends?: number
  readonly generatorURL?: string
}

/** A page with everything that went wrong on it. */
export interface OpenPage extends AsyncDisposable {
  readonly page: Page
  /** What scripts threw, and what the browser complained about. A test that awaits nothing of the kind expects none. */
  readonly complaints: readonly string[]
}

export interface PageFixtureOptions {
  readonly configuration: string
  /** As --web.route-prefix. */
  readonly prefix?: string
  /** The content of the file of --web.views-file. */
  readonly views?: string
  readonly flags?: readonly string[]
  /** Fills the data directory before the server starts. `end` is the present time. */
  readonly writeHistory?: (where: { configFile: string; directory: string; end: number }) => Promise<void>
}

export async function pageFixture({
  configuration,
  prefix,
  views,
  flags = [],
  writeHistory,
}: PageFixtureOptions): Promise<PageFixture> {
  await using opened = new AsyncDisposableStack()
  const scratch = opened.use(await scratchDirectory())
  const configFile = await scratch.write('alertmanager.yml', configuration)
  const viewFlags = views === undefined ? [] : [`--web.views-file=${await scratch.write('views.yml', views)}`]
  await writeHistory?.({ configFile, directory: dataDirectory('tocsin', scratch.path), end: Date.now() })
  const router = opened.use(
    await startRouter('tocsin', {
      configFile,
      directory: scratch.path,
      flags: [...flags, ...viewFlags],
      ...(prefix === undefined ? {} : { prefix }),
    }),
  )
  const browser = await openBrowser()
  opened.defer(() => browser.close())
  const resources = opened.move()
  return {
    router,
    browser,
    open: (address, options) => openPage(browser, `${router.url}/#${address}`, options),
    fire: async (...alerts) => {
      const response = await router.post('/api/v2/alerts', alerts.map(postable))
      if (response.status !== 200) throw new Error(`POST answered ${response.status}: ${await response.text()}`)
    },
    [Symbol.asyncDispose]: () => resources.disposeAsync(),
  }
}

function postable({ labels, annotations = {}, ends = 60, age = ends < 0 ? 10 : 0, generatorURL }: FiredAlert): object {
  const now = Date.now()
  return {
    labels,
    annotations,
    startsAt: new Date(now - age * 60_000).toISOString(),
    endsAt: new Date(now + ends * 60_000).toISOString(),
    ...(generatorURL === undefined ? {} : { generatorURL }),
  }
}

interface PageOptions extends BrowserContextOptions {
  /** Whether two taps may count as a double tap. Otherwise each stands for itself. */
  readonly hasQuickTaps?: boolean
}

/**
 * Playwright clicks faster than a person, so the page would sometimes take two clicks at one place for a double click.
 * Each `click()` first moves the mouse, which this reports as scrolling, after which the page counts anew. `dblclick()`
 * and `mouse.down()` do not move it between the presses.
 */
function separateClicks(hasQuickTaps: boolean): void {
  const separate = (): boolean => dispatchEvent(new Event('wheel'))
  addEventListener('pointermove', (event) => event.pointerType === 'mouse' && separate(), true)
  if (!hasQuickTaps) addEventListener('touchend', separate, true)
}

/** Opens a page in a context of its own: nothing is kept from one to the next. */
export async function openPage(browser: Browser, url: string, options: PageOptions = {}): Promise<OpenPage> {
  const { hasQuickTaps = false, ...contextOptions } = options
  const context = await browser.newContext({ viewport: { width: 1280, height: 800 }, ...contextOptions })
  await context.addInitScript(separateClicks, hasQuickTaps)
  const page = await context.newPage()
  const complaints: string[] = []
  page.on('pageerror', (error) => complaints.push(`threw ${error.message}`))
  page.on('console', (message) => {
    if (message.type() === 'error') complaints.push(message.text())
  })
  page.on('dialog', (dialog) => {
    complaints.push(`a dialog: ${dialog.message()}`)
    void dialog.dismiss()
  })
  await page.goto(url)
  return { page, complaints, [Symbol.asyncDispose]: () => context.close() }
}

const axe = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8')

/**
 * The serious and critical ones among the `accessibilityFaults`.
 * @param exceptions ids of axe's rules that do not apply to the present state of the page
 */
export async function seriousFaults(page: Page, exceptions: readonly string[] = []): Promise<readonly string[]> {
  return (await accessibilityFaults(page, exceptions)).filter((fault) => /^(?:serious|critical) /.test(fault))
}

/**
 * All violations of WCAG 2.2, levels A and AA, and of best practices that axe-core finds, one line for each element.
 */
export async function accessibilityFaults(page: Page, exceptions: readonly string[] = []): Promise<readonly string[]> {
  if (!(await page.evaluate(() => 'axe' in window))) await page.evaluate(axe)
  return page.evaluate(async (exceptions) => {
    const { axe } = window as unknown as {
      // axe-core's types would pull the browser's into every test.
      axe: { run(where: Document, how: object): Promise<{ violations: readonly AxeViolation[] }> }
    }
    interface AxeViolation {
      readonly id: string
      readonly impact: string
      readonly help: string
      readonly nodes: readonly { readonly html: string; readonly failureSummary?: string }[]
    }
    const tags = ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa', 'best-practice']
    const { violations } = await axe.run(document, {
      runOnly: { type: 'tag', values: tags },
      resultTypes: ['violations'],
    })
    return violations
      .filter(({ id }) => !exceptions.includes(id))
      .flatMap(({ id, impact, help, nodes }) =>
        nodes.map(
          ({ html, failureSummary }) => `${impact} ${id}: ${help}: ${html.slice(0, 200)} ${failureSummary ?? ''}`,
        ),
      )
  }, exceptions)
}

/** Returns the titles of the groups on the Alerts page. */
export async function groupTitles(page: Page): Promise<readonly string[]> {
  const titles = await page.locator('h2').allInnerTexts()
  return titles.map((title) => title.replace(/\s+/g, ' ').trim())
}

/** Opens the menu of the Alerts page, and clicks the items that begin with these texts in turn. */
export async function chooseInView(page: Page, ...items: readonly string[]): Promise<void> {
  await page.getByRole('button', { name: /^View/ }).click()
  for (const item of items)
    await page
      .getByRole('menu')
      .last()
      .locator('[role^=menuitem]', { hasText: new RegExp(`^✓?${item}`) })
      .first()
      .click()
}

/** Reloads the page as if the server had run for longer than the two minutes in which it waits for alerts. */
export async function skipFirstMinutes(page: Page): Promise<void> {
  await page.addInitScript(() => {
    const { parse } = JSON
    JSON.parse = (text, reviver) => parse(String(text).replace('"awaitsAlertsUntil"', '"ignored"'), reviver)
  })
  await page.reload()
}
