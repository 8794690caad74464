import { describe, expect, test } from 'vitest'
import { namesToQuery, parseResolvConf } from './resolv-conf.ts'

const defaults = { servers: [], search: [], ndots: 1, timeout: 5000, attempts: 2 }

describe('parseResolvConf', () => {
  test.each([
    ['', {}],
    ['nameserver 10.0.0.1\nnameserver 2001:db8::1', { servers: ['10.0.0.1', '[2001:db8::1]'] }],
    ['nameserver fe80::1%eth0\nnameserver nonsense', {}],
    ['search a.example.org b.example.org. # ours', { search: ['a.example.org', 'b.example.org'] }],
    ['domain a.example.org', { search: ['a.example.org'] }],
    ['options ndots:5 timeout:1 attempts:3 rotate', { ndots: 5, timeout: 1000, attempts: 3 }],
    ['options ndots:99 timeout:0 attempts:99', { ndots: 15, timeout: 1000, attempts: 5 }],
    ['options ndots:x', {}],
  ])('%j', (text, expected) => {
    expect(parseResolvConf(text)).toEqual({ ...defaults, ...expected })
  })
})

describe('namesToQuery', () => {
  const kubernetes = { ...defaults, ndots: 5, search: ['ns.svc.cluster.local', 'cluster.local'] }
  test.each([
    ['web', kubernetes, ['web.ns.svc.cluster.local', 'web.cluster.local', 'web']],
    ['a.b.c.d.e.f', kubernetes, ['a.b.c.d.e.f', 'a.b.c.d.e.f.ns.svc.cluster.local', 'a.b.c.d.e.f.cluster.local']],
    ['example.org.', kubernetes, ['example.org']],
    ['example.org', defaults, ['example.org']],
  ])('%s', (host, settings, expected) => {
    expect(namesToQuery(host, settings)).toEqual(expected)
  })
})
