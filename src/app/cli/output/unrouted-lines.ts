// The alerts that no route has taken, as lines of the report and of a simulation.

import type { WireUnrouted } from '../../../features/simulation/schema.ts'

const maxGroups = 20

/** Returns one indented line for each alert name and the labels that the routes look at. */
export function unroutedLines({ count, groups }: WireUnrouted, localTime: (time: string) => string): readonly string[] {
  const listed = groups.slice(0, maxGroups)
  const more = count - listed.reduce((sum, group) => sum + group.count, 0)
  return [
    ...listed.map(({ alertname, labels, count, firings, lastAt }) => {
      const pairs = Object.entries(labels).map(([name, value]) =>
        value === '' ? `no ${name}` : `${name}=${JSON.stringify(value)}`,
      )
      const when = firings === 1 ? 'at' : `${count === 1 ? '' : `${count} alerts `}fired ${firings} times, last at`
      return `  ${alertname}${pairs.length > 0 ? ` (${pairs.join(', ')})` : ''}: ${when} ${localTime(lastAt)}`
    }),
    ...(more > 0 ? [`  … and ${more} more`] : []),
  ]
}
