// Addresses in the form `host:port`, as Go's net.SplitHostPort and net.JoinHostPort read and write them.

export interface HostPort {
  /** A host name or an IP address. An IPv6 address has no brackets here. */
  readonly host: string
  /** A port number, or a service name such as `smtp`. */
  readonly port: string
}

/** Splits `host:port`. Throws an Error with the reason if the address is invalid. */
export function splitHostPort(text: string): HostPort {
  const parts = /^(?:\[([^[\]]*)\]|([^[\]:]*)):([^[\]:]*)$/.exec(text)
  if (parts === null) throw new Error(addressProblem(text))
  const [, bracketed, plain = '', port = ''] = parts
  if (port === '') throw new Error('this address has no port')
  return { host: bracketed ?? plain, port }
}

/** Joins a host and a port like Go's net.JoinHostPort, with brackets around an IPv6 address. */
export function joinHostPort({ host, port }: HostPort): string {
  return host.includes(':') ? `[${host}]:${port}` : `${host}:${port}`
}

function addressProblem(text: string): string {
  if (!text.includes(':') || /^\[[^\]]*\]?$/.test(text)) return 'this address has no port'
  if (/[[\]]/.test(text)) return 'this address has a misplaced bracket'
  return 'this address has too many colons'
}
