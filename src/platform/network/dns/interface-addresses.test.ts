import { expect, test } from 'vitest'
import { parseIpv4Addresses, parseIpv6Addresses } from './interface-addresses.ts'

const leaves = `
  +-- 0.0.0.0/0 3 0 5
     |-- 0.0.0.0
        /0 universe UNICAST
     |-- 10.9.9.9
        /32 link UNICAST
        /32 host LOCAL
     +-- 127.0.0.0/8 2 0 2
           |-- 127.0.0.0
              /8 host LOCAL
           |-- 127.0.0.1
              /32 host LOCAL
     |-- 172.17.0.0
        /16 link UNICAST
     |-- 172.17.0.1
        /32 host LOCAL
     |-- 192.168.1.5
        /32 host LOCAL
     |-- 192.168.1.255
        /32 link BROADCAST
`

/** Of a little-endian machine. */
const routes = `Iface	Destination	Gateway 	Flags	RefCnt	Use	Metric	Mask		MTU	Window	IRTT
eth0	00000000	0101A8C0	0003	0	0	0	00000000	0	0	0
eth0	0000000A	0101A8C0	0003	0	0	0	000000FF	0	0	0
docker0	000011AC	00000000	0001	0	0	0	0000FFFF	0	0	0
eth0	0001A8C0	00000000	0001	0	0	0	00FFFFFF	0	0	0
`

test('each IPv4 address is listed once with its subnet, that of the default route first', () => {
  expect(parseIpv4Addresses({ trie: `Main:${leaves}Local:${leaves}`, routes })).toEqual([
    { address: '192.168.1.5', cidr: '192.168.1.5/24', isLoopback: false },
    { address: '10.9.9.9', cidr: '10.9.9.9/32', isLoopback: false },
    { address: '127.0.0.1', cidr: '127.0.0.1/32', isLoopback: true },
    { address: '172.17.0.1', cidr: '172.17.0.1/16', isLoopback: false },
  ])
})

test('IPv6 addresses have their short form', () => {
  const table = `00000000000000000000000000000001 01 80 10 80       lo
20010db8000000000000000000000002 04 40 00 82     eth0
`
  expect(parseIpv6Addresses(table)).toEqual([
    { address: '::1', cidr: '::1/128', isLoopback: true },
    { address: '2001:db8::2', cidr: '2001:db8::2/64', isLoopback: false },
  ])
})

test('a system without these files has no addresses', () => {
  expect([...parseIpv4Addresses({ trie: '', routes: '' }), ...parseIpv6Addresses('')]).toEqual([])
})
