// Checks a value of --receiver-test.allow.

import { isIP } from 'node:net'
import { CommandLineError } from '../../platform/command-line/command-line.ts'

/** Returns the text if it is an IP address, a subnet or a host name. Throws a CommandLineError otherwise. */
export function readAllowedHost(text: string): string {
  const [, address = '', bits = '0'] = /^([^/%]+)(?:\/(\d+))?$/.exec(text) ?? []
  const isSubnet = isIP(address) !== 0 && Number(bits) <= (isIP(address) === 4 ? 32 : 128)
  if (isSubnet || (/^[\w.-]+$/.test(text) && /[a-z]/i.test(text))) return text
  throw new CommandLineError(`${JSON.stringify(text)} must be written like 10.0.3.7, 10.0.3.0/24 or mail.example.org`)
}
