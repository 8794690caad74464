/// <reference lib="dom" />
// Hostile texts in a views file and in the alerts that its views show. All of them stay text, also within translated
// messages.
// @module-tag browser

import { expect, test } from 'vitest'
import { pageFixture } from '../support/page-fixture.ts'

const hostile = [
  '<img src=x onerror=alert(1)>',
  '"><script>alert(1)</script>',
  '<svg/onload=alert(1)>',
  '</title><iframe>',
  '<!--',
  '<style>*{display:none}</style>',
  '<base href=//evil.example>',
  '&lt;b&gt;',
  '" onfocus="alert(1)',
  "';alert(1)//",
  'javascript:alert(1)',
  'JaVaScRiPt:alert(1)',
  'data:text/html,x',
  '//evil.example',
  '../../-/reload',
  '[x](javascript:alert(1))',
  '%zz&view=x#y',
  '=cmd|x',
  '{{constructor.constructor("alert(1)")()}}',
  '$&$`',
  '__proto__',
  'constructor',
  'toString',
  '\u202eevil',
  'w'.repeat(2000),
  '<0/>',
  '<0>x</0>',
  '{name}',
  '{n, plural, other {#}}',
  '\\x3cb\\u003e',
]

const views = JSON.stringify({
  views: hostile.map((name) => ({ name, columns: ['instance', 'gone'], group_by: ['alertname', 'gone'] })),
  labels: {
    instance: {
      link: 'https://cmdb.example/?q={value}',
      colors: Object.fromEntries(hostile.map((text) => [text, 'red'])),
    },
  },
  annotations: { first: ['summary', ...hostile], hidden: ['debug'] },
})

test('views, labels, annotations and links', async () => {
  await using fixture = await pageFixture({
    configuration: 'route: { receiver: ops }\nreceivers: [{ name: ops }]',
    views,
  })
  await fixture.fire(
    ...hostile.map((text) => ({
      labels: { alertname: text, instance: text },
      annotations: { debug: 'a stack trace', runbook_url: text, summary: text },
      generatorURL: 'javascript:alert(1)',
    })),
  )
  await using opened = await fixture.open('/alerts?view=__proto__', {
    locale: 'zh-CN',
    viewport: { width: 1280, height: 4400 },
  })
  const { page } = opened
  const injected = page.locator(
    'body :is(img, iframe, script, style, base, [onload], [onfocus], a:not([href^="#"], [href^="/#"], [href^="https://cmdb.example/?q="]))',
  )

  await expect.poll(() => page.locator('[class*=opener]').count()).toBe(hostile.length)
  await page.locator('[class*=opener]', { hasText: 'data:text/html' }).click()
  await expect
    .poll(async () => (await page.getByRole('term').allTextContents()).slice(0, 3))
    .toEqual(['summary', 'runbook_url', 'debug'])
  expect(await page.getByText('a stack trace').isVisible()).toBe(false)
  await page.getByRole('definition').getByText('显示').click()
  await page.getByText('a stack trace').waitFor()

  await page.keyboard.press('Control+k')
  await page.getByRole('searchbox').fill('视图：')
  await expect.poll(() => page.getByRole('menuitem').allTextContents()).toEqual(hostile.map((text) => `视图：${text}`))
  expect(await injected.count()).toBe(0)

  for (const [path, selector] of [
    ['wall', 'li'],
    ['matrix', 'td a'],
    ['history', '[data-kind]'],
  ] as const) {
    await page.goto(`${fixture.router.url}/#/${path}?view=constructor`)
    await page.locator(selector).first().waitFor()
    expect(await injected.count()).toBe(0)
  }
  expect(opened.complaints).toEqual([])
})
