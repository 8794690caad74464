/// <reference lib="dom" />
// The page with the alerts of two Kubernetes clusters: every row differs from its neighbours, and every action covers
// what it names.
// @module-tag browser

import type { Locator, Page } from 'playwright-core'
import { afterAll, afterEach, beforeAll, describe, expect, test } from 'vitest'
import type { WireAlert, WireSilence } from '../../src/api/v2/schema.ts'
import { clusterAlerts } from '../support/kubernetes/cluster-alerts.ts'
import { type ClusterPage, clusterPage, receivers } from '../support/kubernetes/cluster-page.ts'
import { accessibilityFaults } from '../support/page-fixture.ts'

let fixture: ClusterPage
let page: Page

beforeAll(async () => {
  fixture = await clusterPage()
  ;({ page } = await fixture.open('/alerts'))
  page.setDefaultTimeout(15_000)
  await page.evaluate(() => localStorage.setItem('tocsin-creator', 'ada'))
})

afterAll(() => fixture?.[Symbol.asyncDispose]())

afterEach(async () => {
  const ids = (await made()).map(({ id }) => id)
  for (const id of ids) await fetch(`${fixture.router.url}/api/v2/silence/${id}`, { method: 'DELETE' })
  // Pages share this response for a moment, so the next test could begin with these silences.
  const shared =
    '/api/tocsin/v1/groups?window=250&silenced=false&inhibited=false&muted=false&order=severity&group_by=alertname'
  for (const id of ids)
    await expect.poll(async () => (await fetch(fixture.router.url + shared)).text()).not.toContain(id)
  await page.unrouteAll()
  await page.evaluate(() => sessionStorage.clear())
})

const volumes = '/alerts?filter={alertname="KubePersistentVolumeFillingUp"}'
const submit = () => page.locator('main [type=submit]')
const comment = () => page.getByLabel('Comment')
const link = (name: string) => page.getByRole('link', { name, exact: true })

async function visit(address: string, viewport = { width: 1280, height: 800 }): Promise<void> {
  await page.goto('about:blank')
  await page.setViewportSize(viewport)
  await page.goto(`${fixture.router.url}/#${address}`)
}

/** The silences that are not from the fixture. */
async function made(): Promise<readonly WireSilence[]> {
  const all = (await fixture.router.get('/api/v2/silences?expired=false')) as readonly WireSilence[]
  return all.filter(({ createdBy }) => !createdBy.endsWith('on-call'))
}

async function silenced(): Promise<readonly WireAlert['labels'][]> {
  const ids = (await made()).map(({ id }) => id)
  const alerts = (await fixture.router.get('/api/v2/alerts')) as readonly WireAlert[]
  return alerts.filter(({ status }) => status.silencedBy.some((id) => ids.includes(id))).map(({ labels }) => labels)
}

/** Returns the characters of each element that are not clipped by it or by its ancestors, without spaces. */
async function visibleTexts(elements: Locator): Promise<readonly string[]> {
  await elements.first().waitFor()
  return elements.evaluateAll((all) =>
    all.map((element) => {
      let text = ''
      const nodes = document.createTreeWalker(element, NodeFilter.SHOW_TEXT)
      const range = new Range()
      for (let node = nodes.nextNode(); node instanceof Text; node = nodes.nextNode()) {
        const clips: DOMRect[] = []
        for (let parent = node.parentElement; parent !== null; parent = parent.parentElement)
          if (getComputedStyle(parent).overflow !== 'visible') clips.push(parent.getBoundingClientRect())
        for (let index = 0; index < node.length; index++) {
          range.setStart(node, index)
          range.setEnd(node, index + 1)
          const box = range.getBoundingClientRect()
          const x = box.x + box.width / 2
          const y = box.y + box.height / 2
          if (clips.every(({ left, right, top, bottom }) => x > left && x < right && y > top && y < bottom))
            text += node.data[index]
        }
      }
      return text.replace(/\s/g, '')
    }),
  )
}

async function expectInSight(element: Locator): Promise<void> {
  const isOnTop = (target: Element): boolean => {
    const { x, y, width, height } = target.getBoundingClientRect()
    return scrollY === 0 && target.contains(document.elementFromPoint(x + width / 2, y + height - 2))
  }
  await expect.poll(() => element.evaluate(isOnTop)).toBe(true)
}

describe.each([
  { width: 390, height: 844 },
  { width: 1280, height: 800 },
  { width: 1920, height: 1080 },
])('at $width px', (viewport) => {
  test('no two rows look the same, and no name is cut', async () => {
    // The list draws only the rows within the window.
    await visit('/alerts', { ...viewport, height: 12_000 })
    const ofOneCluster = 'filter={cluster="prod-eu-central-2"}'
    for (const [address, selector, count] of [
      [`/alerts?${ofOneCluster}`, '[class*=opener] [data-columns]', 65],
      [fixture.acknowledgeLink('KubePodCrashLooping'), 'article [data-columns]', 9],
      ['/matrix?rows=deployment', 'tbody th', 15],
      ['/matrix?columns=persistentvolumeclaim', 'thead th', 4],
      ['/history', '[aria-label="Notifications by hour"] tbody th', 7],
      ['/wall?group=persistentvolumeclaim', 'li bdi', 9],
    ] as const) {
      await page.goto(`${fixture.router.url}/#${address}`)
      // A phone begins with the heat map folded away.
      if (address === '/history') await page.getByText('Last 24 hours').click()
      const names = page.locator(selector)
      const more = page.getByRole('button', { name: /^Show \d+ more$/ })
      await names.first().waitFor()
      while (address.startsWith('/alerts') && (await more.count()) > 0) await more.first().click()
      await expect.poll(() => names.count(), { message: address }).toBe(count)
      const texts = await visibleTexts(names)
      expect(new Set(texts).size, address).toBe(count)
      expect(texts, address).toEqual((await names.allTextContents()).map((text) => text.replace(/\s|^…/g, '')))
    }
  })

  test('an alert is silenced with two clicks or five keys, without scrolling', async () => {
    const typeComment = async (text: string): Promise<void> => {
      await expectInSight(comment())
      await page.keyboard.type(text)
    }
    await visit('/alerts', viewport)
    await page.getByRole('search').waitFor()
    await expectInSight(link('Silence').first())
    await link('Silence').first().click()
    await typeComment('clicks')
    await expectInSight(submit())
    await submit().click()
    await page.getByRole('checkbox', { name: 'silenced 41' }).waitFor()
    await page.keyboard.type('jjs')
    await typeComment('keys')
    await expectInSight(submit())
    await page.keyboard.press('Control+Enter')
    await expect.poll(async () => (await made()).map(({ comment }) => comment).sort()).toEqual(['clicks', 'keys'])
    expect(await silenced()).toHaveLength(2)
  })
})

test('two alerts whose values cross get two silences, which are made and undone together', async () => {
  await visit(volumes)
  await page
    .getByRole('checkbox', { name: /replica-0/ })
    .first()
    .check()
  await page
    .getByRole('checkbox', { name: /replica-1/ })
    .last()
    .check()
  await page.getByRole('button', { name: 'Silence 2' }).click()
  await page.route('**/api/v2/silences', (route) =>
    route.request().postData()?.includes('replica-1')
      ? route.fulfill({ status: 400, body: '"too many"' })
      : route.continue(),
  )
  await submit().click()
  await page.getByText('too many').waitFor()
  expect(await made()).toEqual([])
  expect(await accessibilityFaults(page)).toEqual([])
  await page.unrouteAll()
  await submit().click()
  await page.getByText('Silenced 2 alerts').waitFor()
  expect(
    (await silenced()).map((labels) => `${labels.cluster?.at(-1)} ${labels.persistentvolumeclaim?.at(-1)}`).sort(),
  ).toEqual(['1 0', '2 1'])
  await page.getByRole('button', { name: 'Undo' }).click()
  await expect.poll(made).toEqual([])
})

test('a step and a fallback list what has reached them, and silencing such a list spares other teams', async () => {
  await visit(`/alerts?receiver=${receivers.fallback}`)
  await link('Silence these 46').waitFor()
  await visit(`/alerts?receiver=${receivers.secondLine}&filter={severity="critical"}`)
  await link('Silence these 6').click()
  await submit().click()
  await expect.poll(async () => (await silenced()).map(({ team }) => team)).toEqual(Array(6).fill('db'))
})

test('a header says once what the rows share, acts on them, and a wider silence marks the extra alerts', async () => {
  await page.evaluate(() => localStorage.removeItem('tocsin-creator'))
  await visit(`${volumes}&byRoute=true`)
  await expect.poll(() => page.getByText(new RegExp(`escalates in .* to ${receivers.lead}`)).count()).toBe(2)
  expect(await page.getByText('A persistent volume is nearly full.').count()).toBe(2)
  await page
    .getByRole('button', { name: /^Acknowledge \d+$/ })
    .first()
    .click()
  await page.getByLabel('Your name').fill('storage')
  await page.keyboard.press('Enter')
  await page.getByText('Acknowledged 3 alerts (').waitFor()
  await link('Silence 3').first().click()
  expect(await submit().innerText()).toBe('Silence 3 alerts for 1 h')
  await page.getByRole('button', { name: /^Remove cluster=/ }).click()
  await page.getByText('Also silences 3 alerts that you did not choose.').waitFor()
  await page.getByText('3 not chosen').click()
  await expect.poll(() => page.getByText('not chosen', { exact: true }).count()).toBe(3)
})

test('silencing everything is confirmed, and the wall does not call it quiet', async () => {
  await visit('/silences/new?filter={alertname=".+"}')
  await page.getByRole('button', { name: 'Did you mean alertname=~".+"?' }).click()
  await submit().click()
  const confirm = page.getByRole('dialog').getByRole('button', { name: 'Silence 150 alerts' })
  await confirm.waitFor()
  expect(await made()).toEqual([])
  await confirm.click()
  await page.getByText('Silenced 150 alerts').waitFor()
  await visit('/wall')
  await expect
    .poll(() => page.getByRole('main').innerText())
    .toMatch(/150 silenced.*1 failing receiver.*No active alerts/s)
})

test('the form outlasts an outage, Back, a lost response and a reload, and makes one silence', async () => {
  await visit(volumes)
  await page.getByRole('search').waitFor()
  const loadedAt = await page.evaluate(() => performance.timeOrigin)
  await page.route('**', (route) => route.abort())
  await Promise.all([page.waitForEvent('requestfailed'), link('Silence these 6').click()])
  // As a shortcut, this would open the wall.
  await page.keyboard.press('w')
  await page.unrouteAll()
  await comment().fill('larger volumes')
  expect(await page.evaluate(() => performance.timeOrigin)).toBe(loadedAt)
  await page.getByLabel('Other duration').fill('90m')
  await page.goBack()
  await link('Silence these 6').click()
  await page.route('**/api/v2/silences', (route) => route.fetch().then(() => route.abort()))
  await submit().click()
  await page.getByText('nothing will be saved twice').waitFor()
  await page.unrouteAll()
  const [first] = await made()
  await page.reload()
  await submit().click()
  await page.getByText('Silenced 6 alerts for 1 h 30 m').waitFor()
  expect(await made()).toMatchObject([{ id: first?.id, comment: 'larger volumes' }])
})

test('a schedule whose response was lost is saved once', async () => {
  await visit('/silences/schedules/new?filter={namespace="batch"}')
  await page.route('**/v1/schedules', (route) =>
    route.request().method() === 'POST' ? route.fetch().then(() => route.abort()) : route.continue(),
  )
  await submit().click()
  await page.getByText('nothing will be saved twice').waitFor()
  await page.unrouteAll()
  await submit().click()
  await page.getByText('Schedule saved').waitFor()
  expect(await fixture.router.get('/api/tocsin/v1/schedules')).toHaveLength(2)
})

test('the failures of a notification are one line of the history, which opens', async () => {
  await visit('/history?show=failures&filter={alertname="KubeJobFailed",cluster="prod-eu-central-1"}')
  const line = page.locator('[data-kind]', { hasText: 'Failed ×' }).first()
  await line.getByRole('button').click()
  await expect.poll(() => line.locator('p').getByText('status code 503').count()).toBeGreaterThan(1)
})

test('among 40 silences, the calendar shows the next occurrence, whose silence names its schedule', async () => {
  await visit('/silences/calendar')
  await page.locator('section[aria-current]').getByRole('link', { name: 'Nightly reindexing' }).click()
  await page.getByRole('definition').getByText('every day at 23:00').waitFor()
})

test('the page of a link has all alerts above its button, and later says when they resolved', async () => {
  await visit(fixture.acknowledgeLink('KubePodCrashLooping'), { width: 390, height: 844 })
  await expectInSight(submit())
  for (const each of [page.getByText('has restarted'), link('Runbook'), link('Silence')])
    expect(await each.count()).toBe(9)
  await fixture.fire(...clusterAlerts.filter(({ labels }) => labels.reason).map((alert) => ({ ...alert, ends: 0 })))
  await expect.poll(() => page.getByText(/^resolved at \d/).count()).toBe(9)
})

test('an alert that begins to fire meanwhile is not silenced unseen', async () => {
  const late = (pod: string) => ({ labels: { alertname: 'Late', team: 'shop', pod } })
  await fixture.fire(late('a'), late('b'))
  await visit('/alerts?filter={alertname="Late"}')
  // A selection keeps the list still.
  await page
    .getByRole('checkbox', { name: /^Select/ })
    .first()
    .check()
  await fixture.fire(late('c'))
  await link('Silence these 3').waitFor()
  await link('Silence 2').click()
  expect(await submit().innerText()).toBe('Silence 2 alerts for 1 h')
  await page.goBack()
  await link('Silence these 3').click()
  await page.getByRole('button', { name: 'Refresh', disabled: false }).waitFor()
  // Pages share the first window for a moment, so it may still lack the next alert.
  const shared = await (await fetch(`${fixture.router.url}/api/tocsin/v1/groups`)).json()
  await page.route(/\/groups\?window=/, (route) => route.fulfill({ json: shared }))
  await fixture.fire(late('d'))
  await submit().click()
  await page.getByText('1 more matching alert has started firing').waitFor()
  expect(await made()).toEqual([])
  await page.getByRole('button', { name: 'Silence 4 alerts' }).click()
  await page.getByText('Silenced 4 alerts').waitFor()
})
