import { expect, test } from 'vitest'
import { parseRedisUrl } from './redis-url.ts'

const server = { kind: 'server', primaryName: '', database: 0 } as const

test.each([
  ['redis://cache', { ...server, hosts: [{ host: 'cache', port: '6379' }] }, {}, false],
  ['redis://[::1]:6380/2', { ...server, hosts: [{ host: '::1', port: '6380' }], database: 2 }, {}, false],
  [
    'rediss://me:p%40ss:@cache:1/',
    { ...server, hosts: [{ host: 'cache', port: '1' }] },
    { username: 'me', password: 'p@ss:' },
    true,
  ],
  ['redis://:p@cache', { ...server, hosts: [{ host: 'cache', port: '6379' }] }, { password: 'p' }, false],
  [
    'redis+sentinel://a,b:1/main/3',
    {
      kind: 'sentinels',
      hosts: [
        { host: 'a', port: '26379' },
        { host: 'b', port: '1' },
      ],
      primaryName: 'main',
      database: 3,
    },
    {},
    false,
  ],
  ['rediss+cluster://a', { ...server, kind: 'nodes', hosts: [{ host: 'a', port: '6379' }] }, {}, true],
])('%s', (url, address, credentials, usesTls) => {
  expect(parseRedisUrl(url)).toEqual({ address, credentials, usesTls })
})

test.each([
  ['http://:secret@cache', 'the URL must look like redis://HOST:PORT'],
  ['redis://:secret@', 'the URL has no host'],
  ['redis://:secret@cache:65536', '"65536" is not a port'],
  ['redis://:secret@a,b', 'the URL has several hosts: use redis+sentinel: or redis+cluster:'],
  ['redis://a/me:secret', 'the path is not the number of a database'],
  ['redis+cluster://:secret@a/1', 'a Redis Cluster has only database 0'],
  ['redis+sentinel://:secret@a', 'the URL must end with the name of the primary: redis+sentinel://HOST:PORT/NAME'],
  [
    'redis://:secret%@a',
    'the username or the password has a % that is not followed by two hexadecimal digits: write it as %25',
  ],
])('%s: an error without the password', (url, message) => {
  expect(() => parseRedisUrl(url)).toThrow(new Error(message))
})
