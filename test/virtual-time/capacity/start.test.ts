// A server starts with less memory than its stored alerts need.

import { readdirSync } from 'node:fs'
import { expect, test } from 'vitest'
import { LabelSet } from '../../../src/model/labels/label-set.ts'
import { minute } from '../../../src/model/time/instant.ts'
import { floodConfig, floodedSite, paths, smallCapacity, summaries } from '../../support/flooded-site.ts'

const escalating = { group_by: ['...'], routes: [{ escalate: [{ after: '20s', receiver: 'lead' }] }] }
const copies = (directory: string) => readdirSync(directory).filter((name) => /^alerts\.db\.corrupt-.*Z$/.test(name))

test.each([
  ['one group', {}, 3000, smallCapacity],
  ['groups that escalate', escalating, 500, 4 * smallCapacity],
])(
  'it loads what fits of a flood in %s, and all else, and sends nothing for that',
  async (_, route, count, capacity) => {
    const site = await floodedSite(floodConfig({ route }))
    const large = await site.start({ capacity: Number.POSITIVE_INFINITY })
    const flood = paths(count)
    await large.fire([...flood, { alertname: 'DiskFull' }])
    await large.silence('Maintenance')
    const acknowledgement = { fingerprints: [LabelSet.fromRecord(flood.at(-1)!).fingerprint], createdBy: 'ada' }
    expect((await large.request('/api/tocsin/v1/acknowledgements', acknowledgement)).statusCode).toBe(200)
    await site.wait(2 * minute)
    await large.stop()

    const small = await site.start({ capacity })
    const held = await small.held()
    expect(held.length).toBeGreaterThan(100)
    expect(held.length).toBeLessThan(count / 2)
    expect(await small.held('DiskFull')).toHaveLength(1)
    expect(await small.get('/api/v2/silences')).toHaveLength(1)
    expect(copies(small.directory)).toHaveLength(1)
    expect(small.log.join()).toContain(`only ${held.length + 1} of them were loaded`)
    expect(await site.wait(40 * minute)).toEqual([])
    await small.stop()

    // The new file has all that was loaded, and the acknowledgement has waited for its alert.
    const again = await site.start({ capacity: Number.POSITIVE_INFINITY })
    expect(await again.held()).toEqual(held)
    await again.fire(flood)
    expect(await again.get('/api/tocsin/v1/acknowledgements')).toHaveLength(1)
  },
)

test('a server that was full restarts with all of its alerts', async () => {
  const site = await floodedSite()
  const first = await site.start()
  await first.fire([...paths(2000), ...Array.from({ length: 300 }, (_, index) => ({ alertname: `Rule${index}` }))])
  await site.wait(2 * minute)
  const stored = await first.get('/api/v2/alerts')
  await first.stop()
  const second = await site.start()
  expect(await second.get('/api/v2/alerts')).toHaveLength(stored.length)
  expect(copies(second.directory)).toEqual([])
  expect(await site.wait(10 * minute)).toEqual([])
})

test('it starts with routes whose groups do not fit', async () => {
  const site = await floodedSite()
  const first = await site.start()
  await first.fire(paths(600))
  await first.stop()
  await site.configure(floodConfig({ route: { group_by: ['...'] } }))
  const second = await site.start()
  const { length } = await second.held()
  expect(length).toBeLessThan(200)
  expect(summaries(await site.wait(minute))).toEqual(Array(length).fill('web firing PathErrors 1+0'))
})

test('a group is not closed while an alert that was left out still fires', async () => {
  const site = await floodedSite()
  const large = await site.start({ capacity: Number.POSITIVE_INFINITY })
  const flood = paths(3000)
  await large.fire(flood)
  await site.wait(minute)
  await large.stop()
  const small = await site.start()
  await small.resolve(await small.held())
  expect((await site.wait(5 * minute)).map(({ status }) => status)).toEqual(['firing'])
  await small.resolve(flood)
  expect((await site.wait(5 * minute)).map(({ status }) => status)).toEqual(['resolved'])
})
