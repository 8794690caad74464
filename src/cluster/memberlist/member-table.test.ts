import { expect, test } from 'vitest'
import { ManualClock } from '../../../test/support/manual-clock.ts'
import { second } from '../../model/time/instant.ts'
import { MemberTable } from './member-table.ts'
import { type MemberInfo, MessageFields, messageType, protocolVersions } from './message.ts'

const infoOf = (name: string, more: Partial<MemberInfo> = {}): MemberInfo => ({
  name,
  ip: `10.0.0.${name.codePointAt(0)}`,
  port: 9094,
  incarnation: 1,
  meta: Buffer.alloc(0),
  versions: protocolVersions,
  ...more,
})

/** The table of the member `a`. */
function setUp(others: readonly string[] = []) {
  const clock = new ManualClock()
  const events: string[] = []
  const broadcasts: string[] = []
  const table = new MemberTable({
    clock,
    self: infoOf('a'),
    probeInterval: second,
    broadcast: (name, message) => {
      const type = Object.entries(messageType).find(([, number]) => number === message[0])?.[0]
      broadcasts.push(`${type} ${name} ${MessageFields.in(message.subarray(1)).number('Incarnation')}`)
    },
    onEvent: ({ type, member }) => events.push(`${type} ${member.name}`),
  })
  for (const name of others) table.alive(infoOf(name))
  const statusOf = (name: string): string | undefined => table.get(name)?.status
  return { clock, table, events, broadcasts, statusOf }
}

test('a new member joins, and the others hear of it', () => {
  const { table, events, broadcasts } = setUp(['b'])
  expect(table.participants().map(({ name }) => name)).toEqual(['a', 'b'])
  expect(events).toEqual(['joined b'])
  expect(broadcasts).toEqual(['alive b 1'])
})

test('a suspect member is dead after four probe intervals, unless it refutes', async () => {
  const { clock, table, events, statusOf } = setUp(['b', 'c'])
  for (const name of ['b', 'c']) table.suspect({ name, incarnation: 1, from: 'a' })
  expect([statusOf('b'), statusOf('c')]).toEqual(['suspect', 'suspect'])
  table.alive(infoOf('c', { incarnation: 2 }))
  await clock.advance(3.9 * second)
  expect(statusOf('b')).toBe('suspect')
  await clock.advance(0.2 * second)
  expect([statusOf('b'), statusOf('c')]).toEqual(['dead', 'alive'])
  expect(events).toEqual(['joined b', 'joined c', 'left b'])
})

test('in a larger cluster, the suspicion of others shortens the time', async () => {
  const { clock, table, statusOf } = setUp(['b', 'c', 'd', 'e', 'f'])
  for (const name of ['b', 'c']) table.suspect({ name, incarnation: 1, from: 'a' })
  for (const from of ['d', 'd', 'e', 'f']) table.suspect({ name: 'b', incarnation: 1, from })
  await clock.advance(4.1 * second)
  expect([statusOf('b'), statusOf('c')]).toEqual(['dead', 'suspect'])
  await clock.advance(20 * second)
  expect(statusOf('c')).toBe('dead')
})

test.each([
  { dead: [], accusers: ['a'], seconds: 24 },
  { dead: [], accusers: ['a', 'a'], seconds: 24 },
  { dead: [], accusers: ['a', 'c'], seconds: 11.4 },
  { dead: [], accusers: ['a', 'c', 'd'], seconds: 4 },
  { dead: ['d'], accusers: ['a'], seconds: 4 },
])('with $dead dead among four members, a suspect of $accusers has $seconds s', async ({ dead, accusers, seconds }) => {
  const { clock, table, statusOf } = setUp(['b', 'c', 'd'])
  for (const name of dead) table.dead({ name, incarnation: 1, from: 'a' })
  for (const from of accusers) table.suspect({ name: 'b', incarnation: 1, from })
  await clock.advance(seconds * second - 100)
  expect(statusOf('b')).toBe('suspect')
  await clock.advance(100)
  expect(statusOf('b')).toBe('dead')
})

test('a member that has left does not forget itself', async () => {
  const { clock, table } = setUp()
  table.leave()
  await clock.advance(31 * second)
  table.forgetDead()
  expect(table.self.status).toBe('left')
})

test('a member refutes that it is suspect or dead', () => {
  const { table, broadcasts, statusOf } = setUp()
  table.suspect({ name: 'a', incarnation: 1, from: 'b' })
  table.dead({ name: 'a', incarnation: 5, from: 'b' })
  expect(broadcasts).toEqual(['alive a 2', 'alive a 6'])
  expect(statusOf('a')).toBe('alive')
})

test('an accusation with the greatest incarnation does not make it overflow', () => {
  const { table, broadcasts } = setUp()
  table.suspect({ name: 'a', incarnation: 2 ** 32 - 1, from: 'b' })
  table.leave()
  expect(broadcasts).toEqual(['alive a 4294967295', 'dead a 4294967295'])
})

test.each([
  { order: ['restart', 'suspicion'], ip: '10.0.1.1' },
  { order: ['suspicion', 'restart'], ip: '10.0.1.1' },
  { order: ['restart'], ip: infoOf('b').ip },
  { order: ['restart', 'a minute', 'suspicion'], ip: infoOf('b').ip },
  { order: ['restart', 'a minute', 'suspicion', 'clock set back', 'suspicion'], ip: infoOf('b').ip },
])('after $order, a name that another address has claimed belongs to $ip', async ({ order, ip }) => {
  const { clock, table } = setUp(['b'])
  for (const step of order) {
    if (step === 'restart') table.alive(infoOf('b', { ip: '10.0.1.1', incarnation: 9 }))
    else if (step === 'suspicion') table.suspect({ name: 'b', incarnation: 1, from: 'a' })
    else if (step === 'clock set back') clock.step(clock.now() - 60 * second)
    else await clock.advance(60 * second)
  }
  expect(table.participants().map((member) => member.ip)).toEqual([infoOf('a').ip, ip])
})

test('a member that has restarted under its name corrects the old address', () => {
  const { table, broadcasts } = setUp()
  table.alive(infoOf('a'))
  table.alive(infoOf('a', { ip: '10.9.9.9', incarnation: 7 }))
  expect(broadcasts).toEqual(['alive a 8'])
})

test('old news changes nothing', () => {
  const { table, statusOf } = setUp()
  table.alive(infoOf('b', { incarnation: 3 }))
  table.suspect({ name: 'b', incarnation: 2, from: 'c' })
  table.dead({ name: 'b', incarnation: 2, from: 'c' })
  expect(statusOf('b')).toBe('alive')
  table.dead({ name: 'b', incarnation: 3, from: 'b' })
  table.alive(infoOf('b', { incarnation: 3 }))
  expect(statusOf('b')).toBe('left')
})

test('two members with the same name are reported', () => {
  const { table, events } = setUp(['b'])
  table.alive(infoOf('b', { ip: '10.9.9.9', incarnation: 2 }))
  expect(events).toEqual(['joined b', 'conflict b'])
  expect(table.get('b')?.ip).toBe('10.0.0.98')
})

test('a dead member may come back with another address', async () => {
  const { table, events } = setUp(['b'])
  table.dead({ name: 'b', incarnation: 1, from: 'c' })
  table.alive(infoOf('b', { ip: '10.9.9.9' }))
  expect(events).toEqual(['joined b', 'left b', 'joined b'])
})

test('what another member thinks dead is only suspected', () => {
  const { table, statusOf } = setUp(['b', 'c'])
  table.merge([
    { ...infoOf('b'), status: 'dead' },
    { ...infoOf('c'), status: 'left' },
    { ...infoOf('d'), status: 'alive' },
  ])
  expect([statusOf('b'), statusOf('c'), statusOf('d')]).toEqual(['suspect', 'left', 'alive'])
})

test('dead members are forgotten after 30 s', async () => {
  const { clock, table } = setUp(['b'])
  table.dead({ name: 'b', incarnation: 1, from: 'c' })
  await clock.advance(29 * second)
  table.forgetDead()
  expect(table.get('b')).toBeDefined()
  await clock.advance(2 * second)
  table.forgetDead()
  expect(table.get('b')).toBeUndefined()
})

test.each([
  ['too few versions', { versions: Buffer.of(1, 5, 2) }],
  ['impossible versions', { versions: Buffer.of(5, 1, 2, 0, 0, 0) }],
])('a member with %s is ignored, as by Alertmanager', (_, more) => {
  const { table, events } = setUp()
  table.alive(infoOf('b', more))
  expect(events).toEqual([])
})

test('someone who invents members cannot fill the memory', () => {
  const { table } = setUp()
  for (let i = 0; i < 5000; i++) table.alive(infoOf(`b${i}`))
  expect(table.all()).toHaveLength(1000)
})
