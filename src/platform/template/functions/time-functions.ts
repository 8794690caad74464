// Alertmanager's template functions for times.

import { parseNanoseconds } from '../../../formats/go/time/duration.ts'
import { clampToInt64, durationValue } from '../../../formats/go/time/duration-type.ts'
import { formatTime } from '../../../formats/go/time/format-time.ts'
import { GoTime, timeType } from '../../../formats/go/time/go-time.ts'
import { parseTime, TimeParseError } from '../../../formats/go/time/parse-time.ts'
import { Zone } from '../../../formats/go/time/zone.ts'
import { unwrapped } from '../../../formats/go/value/inspect-value.ts'
import { anyType, type GoFunction, int64Type, Scalar, stringType, type Value } from '../../../formats/go/value/value.ts'
import { humanizeDuration } from './humanize-duration.ts'

/** Returns the functions, which share a cache of time zones. Loading a time zone takes a millisecond. */
export function timeFunctions(): Readonly<Record<string, GoFunction>> {
  const zones = new Map<string, Zone>()
  const zone = (name: string): Zone => zones.getOrInsertComputed(name, () => Zone.load(name))
  const layoutAndText = [stringType, stringType]
  return {
    date: {
      parameters: [stringType, timeType],
      call: ([layout, time]) => formatTime(time as GoTime, layout as string),
    },
    tz: { parameters: [stringType, timeType], call: ([name, time]) => (time as GoTime).in(zone(name as string)) },
    now: { parameters: [], call: (_, { now }) => GoTime.at(nanoseconds(now), zone('Local')) },
    since: {
      parameters: [timeType],
      call: ([time], { now }) => durationValue(clampToInt64(nanoseconds(now) - (time as GoTime).nanoseconds)),
    },
    addDuration: { parameters: [anyType, anyType], call: (operands) => addDuration(operands.map(unwrapped)) },
    humanizeDuration: { parameters: [anyType], call: ([value]) => humanizeDuration(value) },
    toDate: { parameters: layoutAndText, call: ([layout, text]) => toDate(layout as string, text as string) },
    mustToDate: { parameters: layoutAndText, call: ([layout, text]) => parseTime(layout as string, text as string) },
  }
}

/** Returns a time plus a duration such as `-30m`, in Unix milliseconds. */
function addDuration([duration, time]: readonly Value[]): Scalar {
  if (typeof duration !== 'string' || !(time instanceof GoTime))
    throw new Error('expected a duration and then a time, as in addDuration "-30m" .StartsAt')
  const shifted = time.plus(parseNanoseconds(duration))
  return new Scalar(int64Type, BigInt(shifted.seconds) * 1000n + shifted.nanosecond / 1_000_000n)
}

/** Parses a time. Returns Go's zero time if the text is invalid. */
function toDate(layout: string, text: string): GoTime {
  try {
    return parseTime(layout, text)
  } catch (error) {
    if (error instanceof TimeParseError) return GoTime.zero
    throw error
  }
}

/**
 * Converts epoch milliseconds to nanoseconds, rounded to microseconds. A double cannot represent today's times more
 * precisely.
 */
function nanoseconds(milliseconds: number): bigint {
  const whole = Math.floor(milliseconds)
  return BigInt(whole) * 1_000_000n + BigInt(Math.round((milliseconds - whole) * 1000)) * 1000n
}
