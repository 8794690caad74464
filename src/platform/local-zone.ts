// Gives the process the time zone that Go would have. Go reads /etc/localtime, but Node.js goes by the name of the
// link. In a container that has the host's file mounted, the link still says UTC, while its content is Berlin's.
// Node.js cannot load the file, so TZ is set to the named zone with the same rules.

import { readFileSync } from 'node:fs'
import { parseZoneFile, type ZoneFile } from '../formats/zone-file.ts'

/** A winter's and a summer's day after all transitions that a file lists, when only its last rule applies. */
const farDays = [Date.UTC(2100, 0, 15), Date.UTC(2100, 6, 15)]

/** Call this before the first use of local time. Does nothing if TZ names a zone, or if the file is unreadable. */
export function adoptLocalZone(): void {
  const configured = process.env.TZ
  const path = configured?.replace(/^:/, '') ?? '/etc/localtime'
  const file = path.startsWith('/') ? readZoneFile(path) : undefined
  // With a path in TZ, Node.js may have the right offset, but never the zone's name.
  if (file === undefined || (configured === undefined && hasFutureOffsets(file))) return
  let best = { name: configured, agreements: -1 }
  for (const name of ['UTC', ...Intl.supportedValuesOf('timeZone')]) {
    // This is much faster than an Intl.DateTimeFormat for each of 400 zones.
    process.env.TZ = name
    if (!hasFutureOffsets(file)) continue
    const agreements = file.samples.filter(({ at, offset }) => localOffset(at) === offset).length
    if (agreements > best.agreements) best = { name, agreements }
  }
  if (best.name === undefined) delete process.env.TZ
  else process.env.TZ = best.name
}

function readZoneFile(path: string): ZoneFile | undefined {
  try {
    return parseZoneFile(readFileSync(path))
  } catch {
    return undefined
  }
}

function hasFutureOffsets({ futureOffsets }: ZoneFile): boolean {
  return `${farDays.map(localOffset).sort()}` === `${futureOffsets.toSorted()}`
}

function localOffset(at: number): number {
  return -new Date(at).getTimezoneOffset()
}
