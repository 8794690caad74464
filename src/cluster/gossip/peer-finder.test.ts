// How many members count as missing if a host name has addresses of both families.

import { isIPv6 } from 'node:net'
import { expect, test } from 'vitest'
import { ManualClock } from '../../../test/support/manual-clock.ts'
import { EventBus } from '../../model/events/event-bus.ts'
import { hour, second } from '../../model/time/instant.ts'
import type { Member } from '../memberlist/member-table.ts'
import { PeerFinder } from './peer-finder.ts'

const self = '192.0.2.1'
const b = '192.0.2.2'
const c = '192.0.2.3'
const self6 = '2001:db8::1'
const b6 = '2001:db8::2'
const c6 = '2001:db8::3'

/** The finder reads only these fields. */
const memberAt = (ip: string) => ({ ip, port: 9094, name: ip }) as Member

/** @param answers the address that a member advertises, by the addresses at which it answers */
async function join(addresses: readonly string[], answers: Readonly<Record<string, string>>) {
  const clock = new ManualClock()
  const bus = new EventBus()
  const warnings: string[] = []
  bus.on('cluster peer missing', ({ peer }) => warnings.push(peer))
  const members = [memberAt(self)]
  const finder = new PeerFinder({
    clock,
    bus,
    list: {
      self: memberAt(self),
      members,
      hasMemberAt: async ({ ip }) => ip in answers,
      async join({ ip }) {
        const advertised = answers[ip]
        if (advertised === undefined) throw new Error('connection refused')
        members.push(memberAt(advertised))
      },
    },
    resolver: { resolve: async () => addresses.map((address) => ({ address, family: isIPv6(address) ? 6 : 4 })) },
    peers: [{ host: 'peers.test', port: '9094' }],
    resolveTimeout: 15 * second,
    reconnectInterval: 10 * second,
    reconnectTimeout: 6 * hour,
  })
  const joined = finder.joinAll()
  await clock.advance(40 * second)
  await joined
  finder.stop()
  return { finder, members, warnings }
}

test.each<[string, string[], Record<string, string>, number]>([
  ['a member that listens on IPv4', [b6, b], { [b]: b }, 0],
  ['a member that listens on IPv6', [b6, b], { [b6]: b6 }, 0],
  ['a member that advertises another address', [b6, b], { [b]: c }, 0],
  ['this member itself', [self, self6], {}, 0],
  ['three members', [self, b, c, self6, b6, c6], { [b]: b, [c]: c }, 0],
  ['members of different families', [b, c, b6, c6], { [b]: b, [c6]: c6 }, 0],
  ['a member that is down', [b6, b], {}, 1],
  ['one of three is down', [self, b, c, self6, b6, c6], { [b]: b }, 1],
  ['one is down, and the other answers twice', [b, c, b6, c6], { [b]: b, [b6]: b }, 1],
  ['one of two with IPv4 only is down', [b, c], { [b]: b }, 1],
])('the count of missing peers: %s', async (_, addresses, answers, missing) => {
  const { finder, warnings } = await join(addresses, answers)
  expect([finder.missing.length, finder.lost, warnings.length]).toEqual([missing, missing, missing])
})

test.each([
  ['is lost', false, 1],
  ['has left', true, 0],
])('a member with two addresses that %s', async (_, isGone, missing) => {
  const { finder, members } = await join([b6, b], { [b]: b })
  members.pop()
  finder.memberLeft(memberAt(b), isGone)
  expect(finder.missing).toHaveLength(missing)
})
