// The addresses to listen on: parsed from `:9093`, `[::1]:9093` or `host:9093`, or passed by systemd.

import { CommandLineError } from '../../platform/command-line/command-line.ts'

/**
 * An address to listen on, or a socket that is already open. If `host` is undefined, the server listens on all IPv4 and
 * IPv6 addresses of the machine.
 */
export type ListenAddress =
  | { readonly kind: 'tcp'; readonly host: string | undefined; readonly port: number; readonly text: string }
  | { readonly kind: 'descriptor'; readonly descriptor: number; readonly text: string }

/** Parses a host and a port like Go's net.SplitHostPort. Throws a CommandLineError if they are invalid. */
export function readListenAddress(text: string): ListenAddress {
  if (text.startsWith('vsock://')) throw new CommandLineError(`"${text}": vsock is not supported; listen on TCP`)
  const found = /^(?:\[([^[\]]*)\]|([^:[\]]*)):([^:]*)$/.exec(text)
  if (found === null) throw new CommandLineError(`"${text}": ${syntaxError(text)}`)
  const port = found[3] as string
  if (!/^\d*$/.test(port) || Number(port) > 65_535) throw new CommandLineError(`"${text}": "${port}" is not a port`)
  const host = found[1] ?? found[2] ?? ''
  return { kind: 'tcp', host: host === '' ? undefined : host, port: Number(port), text }
}

function syntaxError(text: string): string {
  if (!text.includes(':')) return 'the port is missing; write `:9093` or `host:9093`'
  return 'too many colons; write an IPv6 address in brackets, as in `[::1]:9093`'
}

/**
 * The descriptor of the first socket that systemd passes (sd_listen_fds(3)). The descriptors 0 to 2 are stdin, stdout
 * and stderr.
 */
const firstDescriptor = 3

/** Returns the sockets that systemd has opened for this process. Throws a CommandLineError if there are none. */
export function systemdSockets(
  variables: Readonly<Record<string, string | undefined>>,
  pid: number,
): readonly ListenAddress[] {
  const count = Number(variables.LISTEN_PID) === pid ? Number(variables.LISTEN_FDS ?? 0) : 0
  if (!(count > 0)) {
    throw new CommandLineError(
      '--web.systemd-socket: no socket activation file descriptors found (systemd set no LISTEN_FDS for this process)',
    )
  }
  return Array.from({ length: count }, (_, i) => {
    const descriptor = firstDescriptor + i
    return { kind: 'descriptor', descriptor, text: `fd:${descriptor}` }
  })
}
