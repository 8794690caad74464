/// <reference lib="dom" />
// The Alerts page, the wall and the matrix say which filter they apply, and what is wrong with it.
// @module-tag browser

import { afterAll, beforeAll, expect, test } from 'vitest'
import { type PageFixture, pageFixture, skipFirstMinutes } from '../support/page-fixture.ts'

let fixture: PageFixture

beforeAll(async () => {
  fixture = await pageFixture({ configuration: 'route: { receiver: db-team }\nreceivers: [{ name: db-team }]' })
})

afterAll(() => fixture?.[Symbol.asyncDispose]())

test.each(['alerts', 'wall', 'matrix'])('%s names its filter, and is quiet only if that is valid', async (screen) => {
  await using opened = await fixture.open(`/${screen}?receiver=db-team&search=replica`)
  const { page } = opened
  await skipFirstMinutes(page)
  const quiet = screen === 'matrix' ? 'No matching alerts' : 'All quiet'
  const text = () => page.locator('main').innerText()
  await expect.poll(text).toContain(quiet)
  expect(await text()).toMatch(/replica.*Receiver: db-team/s)
  for (const [query, notice] of [
    ['receiver=db-tean', 'There is no receiver named “db-tean”.'],
    ['view=Databses', 'There is no view named “Databses”'],
    ['filter=team=~"("', 'team=~"("'],
  ] as const) {
    await page.goto(`${fixture.router.url}/#/${screen}?${query}`)
    await expect.poll(text).toContain(notice)
    expect(await text()).toContain('Check the filter')
    expect(await text()).not.toContain(quiet)
    await expect.poll(() => page.title()).toMatch(/^\(\?\) /)
  }
})
