// A configuration in parts with a real process: one part is broken, the server is killed, and the pages say what is in
// force.
// @module-tag browser

import { mkdir } from 'node:fs/promises'
import { expect, test } from 'vitest'
import { accessibilityFaults, openPage } from '../support/page-fixture.ts'
import { startRouter } from '../support/processes/alert-router.ts'
import { openBrowser } from '../support/processes/browser.ts'
import { scratchDirectory } from '../support/scratch-directory.ts'

const main = `include:
  - { files: teams/db.yml, matchers: [team="db"] }
  - { files: teams/web.yml, matchers: [team="web"] }
route: { receiver: platform }
receivers: [{ name: platform }]`

const part = (team: string, pager = 'pager') => `routes:
  - receiver: ${team}-chat
    routes:
      - { receiver: ${team}-${pager}, matchers: [severity="critical"] }
receivers: [{ name: ${team}-chat }, { name: ${team}-pager }]`

test('log, metric and pages report a broken part, whose last good version survives kill -9', async () => {
  await using scratch = await scratchDirectory()
  await mkdir(`${scratch.path}/teams`)
  for (const team of ['db', 'web']) await scratch.write(`teams/${team}.yml`, part(team))
  const options = { configFile: await scratch.write('alertmanager.yml', main), directory: scratch.path }
  await using killed = await startRouter('tocsin', options)
  killed.process.signal('SIGKILL')
  await killed.process.exited
  await scratch.write('teams/db.yml', part('db', 'pagr'))
  await using router = await startRouter('tocsin', options)
  await router.process.printed(/refused, keeping its last good version.*teams\/db.yml/)
  expect(await router.metric('tocsin_config_part_refused{part="teams/db.yml"}')).toBe(1)

  await using browser = await openBrowser()
  await using opened = await openPage(browser, `${router.url}/#/routes`)
  const { page } = opened
  await page.getByText('from teams/db.yml:4').waitFor()
  const badge = page.getByRole('link', { name: 'Status 1 rejected part' })
  await badge.waitFor()
  const outdated = page.getByRole('link', { name: 'last good version' })
  await expect.poll(() => outdated.count()).toBe(2)
  expect(await accessibilityFaults(page)).toEqual([])

  await outdated.first().click()
  const problem = page.getByText('Did you mean "db-pager"?')
  await problem.waitFor()
  expect(await accessibilityFaults(page)).toEqual([])

  await scratch.write('teams/db.yml', part('db'))
  await router.post('/-/reload')
  await problem.waitFor({ state: 'detached' })
  await badge.waitFor({ state: 'detached' })
  expect(await page.getByRole('cell', { name: 'current version' }).count()).toBe(2)
  expect(opened.complaints).toEqual([])
})
