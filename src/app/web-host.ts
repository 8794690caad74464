// Finds the IP address of the web port before the server listens, because the cluster port opens first.

import { lookup } from 'node:dns/promises'
import { type AddressInfo, BlockList, isIPv6, Socket } from 'node:net'
import { isAnyAddress } from '../cluster/gossip/advertised-address.ts'
import type { ListenAddress } from './options.ts'

const loopback = '127.0.0.1'

/**
 * Returns the IP address on which the web port listens, or undefined if it listens on all. Of several addresses,
 * returns the first that is not loopback, if there is one.
 */
export async function webHost(addresses: readonly ListenAddress[]): Promise<string | undefined> {
  // If an address is unusable, the start fails soon afterwards, with an error that names the web port's flag.
  const ips = await Promise.all(addresses.map((address) => ipOf(address).catch(() => loopback)))
  if (ips.some(isAnyAddress)) return undefined
  return ips.find((ip) => !isLoopback(ip)) ?? ips[0]
}

function isLoopback(ip: string): boolean {
  const list = new BlockList()
  list.addSubnet('127.0.0.0', 8)
  list.addAddress('::1', 'ipv6')
  return list.check(ip, isIPv6(ip) ? 'ipv6' : 'ipv4')
}

async function ipOf(address: ListenAddress): Promise<string> {
  if (address.kind === 'tcp')
    return address.host === undefined ? '' : (await lookup(address.host, { order: 'ipv4first' })).address
  // The object must not be destroyed, because that would close the descriptor before the web server listens on it.
  const socket = new Socket({ fd: address.descriptor, readable: false, writable: false })
  // A Unix socket has no IP address, and is reachable only from this machine.
  return (socket.address() as Partial<AddressInfo>).address ?? loopback
}
