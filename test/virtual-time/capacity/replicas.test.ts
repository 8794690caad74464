// Three replicas get more alerts than they have memory for.
// @module-tag bulk

import { expect, test } from 'vitest'
import { minute, second } from '../../../src/model/time/instant.ts'
import { floodConfig, floodedSite, paths, type Sent, smallCapacity, summaries } from '../../support/flooded-site.ts'

const flood = paths(3000)

async function cluster(capacities = [1, 1, 1], config = floodConfig()) {
  const site = await floodedSite(config, 3)
  const servers = await Array.fromAsync(capacities, (factor, member) =>
    site.start({ member, capacity: factor * smallCapacity }),
  )
  await site.wait(minute)
  /** Each replica gets the alerts in another order. */
  const fireAll = () =>
    Array.fromAsync(servers, (server, index) =>
      server.fire([...flood.slice(1000 * index), ...flood.slice(0, 1000 * index)]),
    )
  return { site, servers, fireAll }
}

test('replicas that hold different alerts of a group notify once, and still send another alert of it', async () => {
  const { site, servers, fireAll } = await cluster(undefined, floodConfig({ route: { group_by: ['team'] } }))
  const sent = []
  for (let resend = 0; resend < 30; resend++) {
    await fireAll()
    sent.push(...(await site.wait(2 * minute)))
  }
  const held = await Array.fromAsync(servers, (server) => server.held())
  expect(held[0]).not.toEqual(held[1])
  expect(sent.map(({ status }) => status)).toEqual(['firing'])

  await Array.fromAsync(servers, (server) => server.fire([{ alertname: 'DiskFull' }]))
  const [next, ...more] = await site.wait(10 * minute)
  expect(next?.alerts.map(({ labels }) => labels.alertname)).toContain('DiskFull')
  expect(more).toEqual([])

  await Array.fromAsync(servers, (server) => server.resolve([...flood, { alertname: 'DiskFull' }]))
  expect((await site.wait(10 * minute)).map(({ status }) => status)).toEqual(['resolved'])
})

test.each([0, 1, 2])('the incident stays open when all alerts of replica %i have resolved', async (member) => {
  const { site, servers, fireAll } = await cluster()
  await fireAll()
  await site.wait(2 * minute)
  const resolved = await servers[member]!.held()
  await Array.fromAsync(servers, (server) => server.resolve(resolved))
  const sent = await site.wait(10 * minute)
  expect(sent.map(({ status }) => status)).not.toContain('resolved')
  expect(sent.length).toBeLessThan(3)
})

test.each([
  ['one group', {}],
  ['groups of their own', { group_by: ['...'] }],
])('a replica with less memory takes only a part of the copies of %s', async (_, route) => {
  const { site, servers } = await cluster([3, 1, 3], floodConfig({ route }))
  await servers[0]!.fire(flood)
  const sent = await site.wait(10 * minute)
  const [large = 0, small = 0] = await Array.fromAsync(servers, async (server) => (await server.held()).length)
  expect(small).toBeGreaterThan(large / 4)
  expect(small).toBeLessThan(large / 2)
  // Each alert is sent once.
  const notified = sent.flatMap(({ alerts }) => alerts.map(({ labels, status }) => `${status} ${labels.path}`))
  expect(new Set(notified).size).toBe(notified.length)
  expect(notified.filter((line) => line.startsWith('resolved'))).toEqual([])

  await servers[1]!.fire([{ alertname: 'DiskFull', team: 'db' }])
  expect(summaries(await site.wait(45 * second))).toEqual(['db firing DiskFull 1+0'])
})

test('each alert with a group of its own is sent once and resolved once, whichever replicas hold it', async () => {
  const { site, servers, fireAll } = await cluster(undefined, floodConfig({ route: { group_by: ['...'] } }))
  const pathsOf = (sent: readonly Sent[], status: string) =>
    sent.flatMap(({ alerts }) => alerts.flatMap((alert) => (alert.status === status ? alert.labels.path : []))).sort()
  const sent: Sent[] = []
  for (let resend = 0; resend < 3; resend++) {
    await fireAll()
    sent.push(...(await site.wait(2 * minute)))
  }
  const held = await Array.fromAsync(servers, (server) => server.held())
  const expected = [...new Set(held.flat().map(({ path }) => path))].sort()
  expect(expected.length).toBeGreaterThan(2 * held[0]!.length)
  expect(pathsOf(sent, 'resolved')).toEqual([])
  await Array.fromAsync(servers, (server) => server.resolve(flood))
  sent.push(...(await site.wait(5 * minute)))
  expect(pathsOf(sent, 'firing')).toEqual(expected)
  expect(pathsOf(sent, 'resolved')).toEqual(expected)
})

test('a replica does not take an alert that it had no room for as ended', async () => {
  const { site, servers } = await cluster([1, 2, 2], floodConfig({ route: { group_by: ['...'] } }))
  site.receivers.status = 503
  await servers[1]!.fire(flood)
  await site.wait(3 * minute)
  for (const server of servers) expect(JSON.stringify(await server.problems())).not.toContain('TocsinDeadLetters')
})

test('a replica that has missed the end of a flood does not hand it back to those that have forgotten it', async () => {
  const { site, servers, fireAll } = await cluster()
  await fireAll()
  await site.wait(2 * minute)
  site.isolate(2)
  await servers[0]!.resolve(flood)
  await servers[1]!.resolve(flood)
  await site.wait(3 * minute)
  site.isolate(undefined)
  await site.wait(3 * minute)
  expect((await servers[0]!.held()).length).toBe(0)
})
