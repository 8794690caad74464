// Reads the port of a mail server.

/** The mail ports that have names. Go looks up such names in /etc/services. */
const namedPorts: ReadonlyMap<string, number> = new Map([
  ['smtp', 25],
  ['smtps', 465],
  ['submissions', 465],
  ['submission', 587],
])

/** Converts a port number or a name such as `smtp` to a number. Throws an Error if `port` is neither. */
export function portNumber(port: string): number {
  const number = namedPorts.get(port) ?? (/^\d{1,5}$/.test(port) ? Number(port) : 0)
  if (number > 0 && number < 65_536) return number
  throw new Error(`invalid port ${JSON.stringify(port)}; end smarthost with a number such as 587`)
}
