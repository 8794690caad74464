// The built web page in a browser.
// @module-tag browser

import { expect, test } from 'vitest'
import { pageFixture } from '../support/page-fixture.ts'

test('an alert is silenced on the page', async () => {
  await using fixture = await pageFixture({ configuration: 'route: { receiver: a }\nreceivers: [{ name: a }]' })
  await fixture.fire({ labels: { alertname: 'DiskFull', instance: 'db-1' } })
  await using opened = await fixture.open('/alerts')
  const { page } = opened
  await page
    .getByRole('link', { name: /^Silence\b/ })
    .first()
    .click()
  await page.getByLabel('Creator').fill('test')
  await page.getByLabel('Comment').fill('new disks')
  await page.getByRole('button', { name: /^Silence 1 alert/ }).click()
  await expect.poll(() => fixture.router.get('/api/v2/alerts')).toMatchObject([{ status: { state: 'suppressed' } }])
})
