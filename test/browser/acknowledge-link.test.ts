/// <reference lib="dom" />
// The page of a link to acknowledge, for an alert of a rota that hands over in an hour.
// @module-tag browser

import { afterAll, beforeAll, expect, test, vi } from 'vitest'
import { groupId } from '../../src/alerting/escalation/escalation-records.ts'
import type { WireGroups } from '../../src/api/tocsin/schema.ts'
import type { WireAcknowledgement } from '../../src/features/acknowledgements/schema.ts'
import { LabelSet } from '../../src/model/labels/label-set.ts'
import { hour } from '../../src/model/time/instant.ts'
import { accessibilityFaults, type PageFixture, pageFixture } from '../support/page-fixture.ts'
import { freePort } from '../support/processes/free-port.ts'

const inHours = (hours: number) => new Date(Date.now() + hours * hour).toISOString()
const alerts = [
  { alertname: 'DiskFull', instance: 'db-1' },
  { alertname: 'DiskFull', instance: 'db-2' },
  { alertname: 'HostDown', instance: 'db-3' },
]
let fixture: PageFixture
let link: string
const get = async <T>(path: string): Promise<T> => (await fetch(`${fixture.router.url}/api/tocsin/v1/${path}`)).json()

beforeAll(async () => {
  const from = inHours(1).slice(0, 16).replace('T', ' ')
  const url = `http://127.0.0.1:${await freePort()}`
  const configuration = JSON.stringify({
    route: {
      receiver: 'duty',
      group_by: ['alertname'],
      group_wait: '0s',
      escalate: [{ after: '5h', receiver: 'lead' }],
    },
    receivers: [
      { name: 'duty', rota: { rotations: [{ from, every: '7d', receivers: ['incoming', 'outgoing'] }] } },
      ...['incoming', 'outgoing', 'lead'].map((name) => ({ name, webhook_configs: [{ url }] })),
    ],
  })
  fixture = await pageFixture({ configuration })
  await fixture.fire(...alerts.map((labels) => ({ labels })))
  await vi.waitFor(async () => expect(await get('escalations')).toHaveLength(alerts.length), { timeout: 30_000 })
  const group = (await get<WireGroups>('groups')).groups.find(({ labels }) => labels.alertname === 'DiskFull')
  if (group === undefined) throw new Error('DiskFull has no group')
  link = `/acknowledge/${LabelSet.fromRecord(group.labels).fingerprint}${groupId(group.groupKey, group.receiver)}`
})
afterAll(() => fixture?.[Symbol.asyncDispose]())

const acknowledge = (createdBy: string, some: typeof alerts) =>
  fixture.router.post('/api/tocsin/v1/acknowledgements', {
    fingerprints: some.map((labels) => LabelSet.fromRecord(labels).fingerprint),
    createdBy,
    endsAt: inHours(2),
  })

test('it names who is paged after the acknowledgement, and removes only the acknowledgements that it shows', async () => {
  await acknowledge('ann', alerts)
  await using opened = await fixture.open(link, { viewport: { width: 360, height: 640 } })
  const { page } = opened
  await expect
    .poll(() => page.locator('dl').innerText())
    .toMatch(/Handover\s+incoming is notified at.*Up next\s+incoming at .*, after the acknowledgement ends$/s)
  expect(await accessibilityFaults(page)).toEqual([])

  // The page does not learn of the colleague's acknowledgement.
  const shown = await get(`escalations/group?id=${link.split('/').at(-1)}`)
  await page.route('**/escalations/group?*', (route) => route.fulfill({ json: shown }))
  await acknowledge('bob', alerts.slice(1, 2))
  const writes: string[] = []
  page.on('request', (request) => void (request.method() !== 'GET' && writes.push(request.method())))
  await page.getByRole('button', { name: 'Remove acknowledgement of 2 alerts' }).first().dblclick()
  await page.getByText('Left out DiskFull db-2: already acknowledged by bob.').waitFor()
  const left = await get<WireAcknowledgement[]>('acknowledgements')
  expect(left.map(({ labels, createdBy }) => `${labels.instance} ${createdBy}`).sort()).toEqual([
    'db-2 bob',
    'db-3 ann',
  ])
  await page.unrouteAll()
  await page.reload()
  await page.getByLabel('Your name').fill('cy')
  await page.getByRole('button', { name: 'Acknowledge 1 alert' }).dblclick()
  await page.getByText(/^Acknowledged DiskFull db-1/).waitFor()
  expect(writes).toEqual(['DELETE', 'POST'])
  expect(opened.complaints).toEqual([])
})

test('a failed read is not called a change, here and on the On call tab', async () => {
  await using opened = await fixture.open('/acknowledge/cut')
  const { page } = opened
  await page.getByText(/^The alerts could not be loaded: .*Was the link cut off/).waitFor()
  await page.route('**/v1/shifts?*', (route) => route.fulfill({ status: 500, body: 'broken' }))
  await page.goto(`${fixture.router.url}/#/on-call`)
  await page.getByText('The shifts could not be loaded: broken').waitFor()
})
