import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout } from 'node:timers/promises'
import { afterEach, describe, expect, test } from 'vitest'
import { bulk } from '../../../../test/support/bulk.ts'
import { scratchDirectory } from '../../../../test/support/scratch-directory.ts'
import { type DnsAnswer, type DnsServer, startDnsServer } from '../../../../test/support/servers/dns-server.ts'
import { SystemClock } from '../../event-loop/clock.ts'
import { HostResolver } from './host-resolver.ts'

const open: AsyncDisposable[] = []
afterEach(async () => {
  for (const each of open.splice(0)) await each[Symbol.asyncDispose]()
})

type Answers = Record<string, DnsAnswer | (() => Promise<DnsAnswer>)>

/** A resolver whose only DNS server gives these answers; all other names are unknown. */
async function resolverWith(
  answers: Answers,
  { hosts = '', options = '' } = {},
): Promise<{
  resolver: HostResolver
  server: DnsServer
  destinationsOf: (host: string) => Promise<readonly string[]>
}> {
  const server = await startDnsServer((query) => {
    const answer = answers[query] ?? answers[query.split(' ')[1] ?? ''] ?? 'unknown'
    return typeof answer === 'function' ? answer() : answer
  })
  const directory = await scratchDirectory()
  open.push(server, directory)
  const hostsFile = join(directory.path, 'hosts')
  const resolvConf = join(directory.path, 'resolv.conf')
  writeFileSync(hostsFile, hosts)
  writeFileSync(resolvConf, `options timeout:1 attempts:1\n${options}`)
  const clock = new SystemClock()
  const resolver = new HostResolver({ clock, hostsFile, resolvConf, servers: [`127.0.0.1:${server.port}`] })
  const destinationsOf = async (host: string): Promise<readonly string[]> =>
    (await resolver.resolve(host)).map(({ address }) => address).toSorted()
  return { resolver, server, destinationsOf }
}

describe('HostResolver', () => {
  test.each([
    ['an IPv4 address', '192.0.2.1', ['192.0.2.1']],
    ['an IPv6 address', '2001:db8::1', ['2001:db8::1']],
    ['a name in the hosts file', 'DB', ['192.0.2.7']],
    ['localhost', 'localhost', ['127.0.0.1', '::1']],
    ['a name below localhost', 'a.localhost', ['127.0.0.1', '::1']],
    ['both families', 'both.example.org', ['192.0.2.2', '2001:db8::2']],
    ['IPv4 alone', 'v4.example.org', ['192.0.2.3']],
    ['a short name with a search domain', 'web.monitoring', ['192.0.2.4']],
    ['an absolute name', 'v4.example.org.', ['192.0.2.3']],
  ])('resolves %s', async (_, host, expected) => {
    const { destinationsOf } = await resolverWith(
      {
        'A both.example.org': ['192.0.2.2'],
        'AAAA both.example.org': ['2001:db8::2'],
        'A v4.example.org': ['192.0.2.3'],
        'AAAA v4.example.org': [],
        'A web.monitoring.svc.cluster.local': ['192.0.2.4'],
      },
      { hosts: '192.0.2.7 db # the database', options: 'options ndots:5\nsearch svc.cluster.local cluster.local' },
    )
    expect(await destinationsOf(host)).toEqual(expected)
  })

  test.each<[string, Answers]>([
    ['names without an answer delay no other name', {}],
    ['a family without an answer does not delay the other one', { 'AAAA live.example.org': 'silent' }],
  ])('%s', async (_, more) => {
    const { resolver, destinationsOf } = await resolverWith(
      { 'dead.example.org': 'silent', 'A live.example.org': ['192.0.2.1'], ...more },
      { options: 'options timeout:30' },
    )
    const dead = Array.from({ length: 50 }, () => resolver.resolve('dead.example.org').catch(({ code }) => code))
    expect(await Promise.race([...dead, destinationsOf('live.example.org')])).toEqual(['192.0.2.1'])
  })

  test('says so if the DNS server does not answer', bulk, async () => {
    const { resolver } = await resolverWith({ 'dead.example.org': 'silent' })
    await expect(resolver.resolve('dead.example.org')).rejects.toMatchObject({ code: 'ETIMEDOUT' })
  })

  test('simultaneous lookups of one name share a query', async () => {
    const { server, destinationsOf } = await resolverWith({ 'A live.example.org': ['192.0.2.1'] })
    await Promise.all(Array.from({ length: 20 }, () => destinationsOf('live.example.org')))
    expect(server.queries.toSorted()).toEqual(['A live.example.org', 'AAAA live.example.org'])
  })

  test('follows a name to its new address at once', async () => {
    const answers = { 'A hook.example.org': ['192.0.2.1'] }
    const { destinationsOf } = await resolverWith(answers)
    await destinationsOf('hook.example.org')
    answers['A hook.example.org'] = ['192.0.2.2']
    expect(await destinationsOf('hook.example.org')).toEqual(['192.0.2.2'])
  })

  test('does not use the last answer if the DNS server stops answering', bulk, async () => {
    const answers: Answers = { 'A hook.example.org': ['192.0.2.1'] }
    const { destinationsOf } = await resolverWith(answers)
    await destinationsOf('hook.example.org')
    answers['A hook.example.org'] = 'silent'
    await expect(destinationsOf('hook.example.org')).rejects.toMatchObject({ code: 'ETIMEDOUT' })
  })

  test('awaits slow answers after fast ones, and keeps the order of the search domains', bulk, async () => {
    const fast = ['a', 'b', 'c'].map((name) => `${name}.example.org`)
    const { destinationsOf } = await resolverWith(
      {
        ...Object.fromEntries(fast.map((name) => [`A ${name}`, ['192.0.2.1']])),
        'A slow.a.example': () => setTimeout(4000, ['192.0.2.2']),
        'A slow.b.example': () => setTimeout(3000, ['192.0.2.3']),
      },
      { options: 'options timeout:30\nsearch a.example b.example' },
    )
    for (const name of fast) await destinationsOf(name)
    expect(await destinationsOf('slow')).toEqual(['192.0.2.2'])
  })

  test('awaits an answer for more than five seconds if resolv.conf says so', bulk, async () => {
    const { destinationsOf } = await resolverWith(
      { 'A slow.example.org': () => setTimeout(8000, ['192.0.2.2']) },
      { options: 'options timeout:30 attempts:1' },
    )
    expect(await destinationsOf('slow.example.org')).toEqual(['192.0.2.2'])
  })

  test('names an unknown host in its error', async () => {
    const { resolver } = await resolverWith({})
    await expect(resolver.resolve('missing.invalid')).rejects.toThrow('lookup missing.invalid: no such host')
  })

  test.each([
    [{ all: true }, [{ address: '192.0.2.1', family: 4 }], undefined],
    [{ all: false }, '192.0.2.1', 4],
    [{ all: false, family: 4 }, '192.0.2.1', 4],
  ])('answers net.connect with %j', async (options, expected, family) => {
    const { resolver } = await resolverWith({ 'A live.example.org': ['192.0.2.1'] })
    const answer = await new Promise((resolve) => {
      resolver.lookup('live.example.org', options, (error, address, found) => resolve([error, address, found]))
    })
    expect(answer).toEqual([null, expected, family])
  })
})
