// `npm run demo` as a new user meets it: the three things that it suggests, with and without Prometheus, and what it
// leaves behind.
// @module-tag browser

import { readdir, readFile, symlink } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { seriousFaults } from '../support/page-fixture.ts'
import { nodeExecutable } from '../support/processes/alert-router.ts'
import { openBrowser } from '../support/processes/browser.ts'
import { type ChildProcess, startProcess } from '../support/processes/child-process.ts'
import { peer } from '../support/processes/peers.ts'
import { scratchDirectory } from '../support/scratch-directory.ts'
import { checkDemo } from '../system/demo-checks.ts'

/**
 * Starts the demo with `folder` for its temporary files. Without Prometheus, its PATH has only `env`, and so no npm
 * either.
 */
async function startDemo(folder: string, hasPrometheus: boolean): Promise<ChildProcess> {
  const programs = await scratchDirectory()
  await symlink('/usr/bin/env', join(programs.path, 'env'))
  const PATH = hasPrometheus ? `${dirname(peer('prometheus').join())}:${process.env.PATH}` : programs.path
  const demo = startProcess(hasPrometheus ? ['npm', 'run', 'demo'] : [nodeExecutable, 'scripts/demo/demo.ts'], {
    cwd: join(import.meta.dirname, '../..'),
    // npm would leave its compile cache in the folder.
    env: { PATH, TMPDIR: folder, ...(hasPrometheus && { NODE_DISABLE_COMPILE_CACHE: '1' }) },
  })
  onTestFinished(async () => {
    await demo.stop()
    await programs[Symbol.asyncDispose]()
  })
  return demo
}

const guide = await readFile(join(import.meta.dirname, '../../docs/guides/getting-started.md'), 'utf8')
const suggestedAlert = `${/an email about `(\w+)`/.exec(guide)?.[1]}`

test('the demo passes the same checks as the demo with Docker, and escalates as the guide says', {
  timeout: 400_000,
}, async () => {
  await using scratch = await scratchDirectory()
  const demo = await startDemo(scratch.path, true)
  await demo.printed(/Ctrl-C/)
  const [tocsin = '', mailbox = '', webhook = ''] = demo.output().match(/(?<=^ {2}\w+ +)http\S+/gm) ?? []
  const mailSubjects = async () => (await (await fetch(mailbox)).text()).match(/(?<=<a href="\/\d+">)[^<]*/g) ?? []
  await checkDemo({ tocsin, webhook, mailSubjects })
  expect(await mailSubjects()).toContainEqual(expect.stringContaining(`[ESCALATED] ${suggestedAlert}`))
  await demo.stop()
})

test.each([true, false])(
  'a mail, an acknowledgement, a silence and a finding; Prometheus: %s',
  async (hasPrometheus) => {
    await using scratch = await scratchDirectory()
    const demo = await startDemo(scratch.path, hasPrometheus)
    await demo.printed(/Ctrl-C/)
    const urls = demo.output().match(/(?<=^ {2}\w+ +)http\S+/gm) ?? []
    expect(urls).toHaveLength(hasPrometheus ? 4 : 3)
    const [tocsin, mailbox = '', webhook = ''] = urls
    await using browser = await openBrowser()
    const page = await browser.newPage()
    page.setDefaultTimeout(60_000)

    await page.goto(mailbox)
    await page.getByRole('link', { name: suggestedAlert }).last().click()
    await page.getByRole('link', { name: 'Acknowledge' }).click()
    await page.getByRole('button', { name: /^Acknowledge \d/ }).click()
    await page.getByText('acknowledged by').first().waitFor()
    expect(await page.getByText('This is a demo').getByRole('link').innerText()).toBe(mailbox)
    expect(await seriousFaults(page)).toEqual([])
    await expect.poll(async () => (await fetch(webhook)).text()).toContain('NodeDown')

    await page.goto(`${tocsin}/#/alerts?filter={alertname="NodeDown"}`)
    await page
      .getByRole('link', { name: /^Silence\b/ })
      .last()
      .click()
    await page.getByLabel('Creator').fill('visitor')
    await page.getByLabel('Comment').fill('Trying the demo')
    await page.getByRole('button', { name: /^Silence|^Create/ }).click()
    await page.getByText('Silenced 1 alert').waitFor()

    await page.goto(`${tocsin}/#/history/report`)
    await page
      .getByRole('article', { name: 'PodRestart' })
      .getByText(/^Saves \d+ of/)
      .first()
      .waitFor()

    await page.goto(`${tocsin}/#/status`)
    await page.getByRole('button', { name: 'Test webhook' }).click()
    await page.getByRole('button', { name: 'Send test' }).click()
    await page.getByText('accepted in').first().waitFor()

    demo.signal('SIGINT')
    expect(await demo.exited).toEqual({ code: 0, signal: null })
    expect(await readdir(scratch.path)).toEqual([])
    for (const url of urls) await expect(fetch(url)).rejects.toThrow()
  },
)

test('a demo that is stopped during its start leaves nothing behind', async () => {
  await using scratch = await scratchDirectory()
  const demo = await startDemo(scratch.path, false)
  await demo.printed(/playing/)
  expect(await demo.stop()).toEqual({ code: 0, signal: null })
  expect(await readdir(scratch.path)).toEqual([])
})
