// Every reason for which the oracle accepts a notification that is missing, late, false or repeated. Each is a numbered
// row of docs/reference/guarantees.md, and allowances.test.ts compares the two.

export interface Allowance {
  /** The row, such as `exception 1` or `delay 3`. */
  readonly row: `${'exception' | 'delay'} ${number}`
  /** Words of that row. */
  readonly says: string
  /** Whether Alertmanager does the same. An ordinary night may use no other allowance. */
  readonly isAlertmanagers?: true
}

export const allowances = {
  'over before its flush': { row: 'exception 1', says: 'undone before the next flush', isAlertmanagers: true },
  'back before a flush': { row: 'exception 1', says: 'undone before the next flush', isAlertmanagers: true },
  'back while others fire': { row: 'exception 2', says: 'while others of its group fire', isAlertmanagers: true },
  'back while the receiver fails': { row: 'exception 3', says: 'receiver is down', isAlertmanagers: true },
  'a retry shows the last flush': { row: 'exception 4', says: 'last flush', isAlertmanagers: true },
  'resolved while suppressed': { row: 'exception 5', says: 'while it is suppressed', isAlertmanagers: true },
  'dropped from its incident': { row: 'exception 6', says: 'omits a suppressed alert', isAlertmanagers: true },
  'route removed': { row: 'exception 7', says: 'that a reload has removed', isAlertmanagers: true },
  'twin routes': { row: 'exception 9', says: 'same matchers and the same receiver', isAlertmanagers: true },
  'route restored by a restart': { row: 'exception 10', says: 'restore it with a restart', isAlertmanagers: true },
  'not resent after a downtime': { row: 'exception 11', says: 'is not resent within the resend window' },
  'no room in the message': { row: 'exception 13', says: 'at most `max_alerts`' },
  'suppressed when its digest is due': { row: 'exception 18', says: 'A digest leaves out' },
  'off duty when its digest is due': { row: 'exception 18', says: 'in the last minute' },
  'resolved when its dead letter is sent': { row: 'exception 19', says: 'A dead letter that you send again' },
  'acknowledged before the handover': { row: 'exception 20', says: 'comes on call again' },
  "a former member's incident": { row: 'exception 21', says: 'former member' },
  'no response': { row: 'exception 22', says: 'gets no response' },
  'killed during the request': { row: 'exception 23', says: 'does not become a dead letter' },
  'stored alert that has ended': { row: 'exception 41', says: 'list an unconfirmed alert as firing' },
  'sent again after a reload': { row: 'exception 26', says: 'A reload that changes', isAlertmanagers: true },
  'sent again around a digest': { row: 'exception 27', says: 'both in a digest and in a message' },
  'sent again as a dead letter': { row: 'exception 28', says: 'whatever the integration has got' },
  'an end on a muted path': { row: 'exception 29', says: 'mute time' },
  'a retry to a fallback': { row: 'exception 30', says: 'A retry to a fallback' },
  'the last notification is forgotten': { row: 'exception 31', says: 'remembered only', isAlertmanagers: true },
  'an instance has missed an alert': { row: 'exception 32', says: 'has missed an alert', isAlertmanagers: true },
  'an instance decides alone': { row: 'exception 38', says: 'decides alone' },
  'a restart that no one has noticed': { row: 'exception 38', says: 'restart before the others notice' },
  'the later change wins': { row: 'exception 39', says: 'only the later change' },
  'back before it is due at a step': { row: 'exception 46', says: 'due there again' },
  'rate limit': { row: 'delay 3', says: 'rate limit' },
  'the receiver fails': { row: 'delay 4', says: 'fails' },
  'the receiver has just failed': { row: 'delay 5', says: 'has just failed' },
  'the service is paused': { row: 'delay 6', says: 'paused' },
  'reload or restart': { row: 'delay 8', says: 'reload' },
  'an unconfirmed cause': { row: 'delay 11', says: 'inhibits' },
  'its cause may yet arrive': { row: 'delay 12', says: 'its cause may arrive' },
  'the head start before a step': { row: 'delay 13', says: 'escalation step' },
  "another instance's turn": { row: 'delay 14', says: 'peer-timeout', isAlertmanagers: true },
} as const satisfies Record<string, Allowance>

export type AllowanceName = keyof typeof allowances

/** Times that may be added to a deadline, in milliseconds, in the order in which they are used up. */
export type Delays = readonly (readonly [AllowanceName, number])[]

export function sumOf(delays: Delays): number {
  return delays.reduce((sum, [, length]) => sum + length, 0)
}

/** Returns the delays that it takes to explain a lateness. */
export function neededFor(lateness: number, delays: Delays): readonly AllowanceName[] {
  return delays.flatMap(([name, length], index) => (length > 0 && sumOf(delays.slice(0, index)) < lateness ? name : []))
}

/**
 * Returns a line for each allowance.
 * @param uses the names that each seed has used
 */
export function allowanceTable(uses: readonly { isNight: boolean; names: readonly AllowanceName[] }[]): string {
  const line = (name: string, row: string, ...counts: (number | string)[]) =>
    `${name.padEnd(40)}${row.padEnd(14)}${counts.map((count) => `${count}`.padStart(8)).join('')}\n`
  const rows = Object.entries(allowances).map(([name, { row }]) => {
    const using = uses.filter(({ names }) => names.includes(name as AllowanceName))
    return line(name, row, using.length, using.filter(({ isNight }) => isNight).length)
  })
  const total = line('all seeds', '', uses.length, uses.filter(({ isNight }) => isNight).length)
  return [line('allowance', 'guarantees.md', 'seeds', 'nights'), ...rows, total].join('')
}
