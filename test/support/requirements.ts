// What some tests need of the machine. Each requirement is a tag of Vitest: `test('…', { tags: ['redis'] }, …)`, or
// `@module-tag` and its name in the first comment of a file. `npm test` skips a test whose requirement is not met, and
// `npm run test:all` lets it fail.

import { spawnSync } from 'node:child_process'
import { networkInterfaces } from 'node:os'
import { findBrowser } from './processes/browser.ts'
import { findPeer } from './processes/peers.ts'
import { findEngine } from './processes/redis-server.ts'

export interface Requirement {
  readonly tag: string
  /** What is needed, and how to get it. */
  readonly description: string
  readonly isMet: () => boolean
}

const succeeds = (program: string, ...args: readonly string[]): boolean => spawnSync(program, args).status === 0

export const requirements: readonly Requirement[] = [
  {
    tag: 'prometheus',
    description: 'Prometheus: put `prometheus` on the PATH (prometheus.io/download)',
    isMet: () => findPeer('prometheus') !== undefined,
  },
  {
    tag: 'alertmanager',
    description: 'Alertmanager 0.33 or newer: put `alertmanager` on the PATH (prometheus.io/download)',
    isMet: () => findPeer('prometheus-alertmanager') !== undefined,
  },
  {
    tag: 'redis',
    description: 'Redis 7 or newer: install the package redis or redis-server',
    isMet: () => findEngine('redis') !== undefined,
  },
  {
    tag: 'valkey',
    description: 'Valkey: install the package valkey or valkey-server',
    isMet: () => findEngine('valkey') !== undefined,
  },
  {
    tag: 'browser',
    description: 'a browser: install Chromium or Chrome, or set CHROMIUM to its path',
    isMet: () => findBrowser() !== undefined,
  },
  {
    tag: 'nginx',
    description: 'nginx at /usr/sbin/nginx: install the package nginx',
    isMet: () => succeeds('/usr/sbin/nginx', '-v'),
  },
  {
    tag: 'linux',
    description: 'Linux, for /proc and for more addresses on loopback',
    isMet: () => process.platform === 'linux',
  },
  {
    tag: 'prlimit',
    description: '`prlimit`: install the package util-linux',
    isMet: () => succeeds('prlimit', '--version'),
  },
  {
    tag: 'ipv6',
    description: 'the address ::1: turn on IPv6 for loopback',
    isMet: () => Object.values(networkInterfaces()).some((list) => list?.some(({ address }) => address === '::1')),
  },
  {
    tag: 'root',
    description: 'permission to mount disks and to listen on low ports: run `npm run test:all` as root',
    // `npm test` does neither, even as root.
    isMet: () => false,
  },
]
