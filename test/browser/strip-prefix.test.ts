// The page behind a proxy that removes a prefix from each path, as Traefik's stripPrefix does.
// @module-tag browser

import { expect, test } from 'vitest'
import { openPage, pageFixture } from '../support/page-fixture.ts'
import { roundRobinProxy } from '../support/servers/round-robin-proxy.ts'

test('the prefix without a final slash opens the page', async () => {
  await using fixture = await pageFixture({ configuration: 'route: { receiver: ops }\nreceivers: [{ name: ops }]' })
  await fixture.fire({ labels: { alertname: 'DiskFull' } })
  using proxy = await roundRobinProxy([fixture.router.url], '/alerts')
  for (const rest of ['', '#/alerts?silenced=true']) {
    await using opened = await openPage(fixture.browser, `${proxy.url}/alerts${rest}`)
    await opened.page.getByRole('heading', { name: 'DiskFull' }).waitFor()
    expect(opened.page.url()).toContain(`/alerts/${rest}`)
  }
})
