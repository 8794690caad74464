// Reads what identifies a time zone from a file such as /etc/localtime (TZif, RFC 8536).

/** Offsets are in minutes east of UTC. */
export interface ZoneFile {
  /** The offsets just before and at each transition. Times are in milliseconds since 1970. */
  readonly samples: readonly { readonly at: number; readonly offset: number }[]
  /** The offsets of standard time and of summer time after the last transition. They are equal without summer time. */
  readonly futureOffsets: readonly [number, number]
}

const headerSize = 44

/** The file's last line, such as `CET-1CEST,M3.5.0,M10.5.0/3` or `<+0545>-5:45`. */
const footerPattern = /\n(?:[A-Za-z]+|<.*?>)([-+\d:]+)([A-Za-z]+|<.*?>)?([-+\d:]+)?.*\n$/

/** Returns undefined for a file of another format, or of version 1. Throws a RangeError if it is damaged. */
export function parseZoneFile(bytes: Buffer): ZoneFile | undefined {
  const text = bytes.toString('latin1')
  // The data with times of 64 bits has a second header.
  const header = text.indexOf('TZif', headerSize)
  const [, standard, summerName, summer] = footerPattern.exec(text) ?? []
  if (header < 0 || standard === undefined) return undefined
  const count = bytes.readUInt32BE(header + 32)
  const times = header + headerSize
  const typeIndexes = times + 8 * count
  const types = times + 9 * count
  const offsetAfter = (index: number): number =>
    bytes.readInt32BE(types + 6 * bytes.readUInt8(typeIndexes + index)) / 60
  const samples: { at: number; offset: number }[] = []
  for (let index = 0; index < count; index++) {
    const at = Number(bytes.readBigInt64BE(times + 8 * index)) * 1000
    if (index > 0) samples.push({ at: at - 1, offset: offsetAfter(index - 1) })
    samples.push({ at, offset: offsetAfter(index) })
  }
  const usual = parseOffset(standard)
  return { samples, futureOffsets: [usual, summer ? parseOffset(summer) : usual + (summerName ? 60 : 0)] }
}

/** POSIX counts west of UTC, so `-5:45` is 345. */
function parseOffset(text: string): number {
  const [hours = 0, minutes = 0] = text.split(':').map(Number)
  return (text.startsWith('-') ? 1 : -1) * (Math.abs(hours) * 60 + minutes)
}
