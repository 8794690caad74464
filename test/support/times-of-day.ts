// Times of day, and alerts that are posted at them, so that a test reads like the examples in the comments.

import type { Alert } from '../../src/model/alert.ts'
import { LabelSet } from '../../src/model/labels/label-set.ts'
import { type Instant, minute } from '../../src/model/time/instant.ts'
import { timestampOf } from '../../src/model/time/timestamp.ts'

/** Returns the instant of `03:00` or `03:00:30`, on the day on which a ManualClock starts. */
export function at(time: string): Instant {
  return Date.parse(`2026-01-05T${time}Z`)
}

/** The reverse of `at`. Returns undefined for 0 and undefined, which both stand for "no time". */
export function timeOf(instant: Instant | undefined): string | undefined {
  return instant ? new Date(instant).toISOString().slice(11, 19).replace(/:00$/, '') : undefined
}

export interface Post {
  /** The alertname, and optionally the instance: `DiskFull` or `DiskFull db-1`. */
  readonly name?: string
  /** By default, the time of the post. */
  readonly starts?: string
  /** By default, four minutes after a post of Prometheus, and five after that of a script. */
  readonly ends?: string
  readonly from?: 'prometheus' | 'other-prometheus' | 'script'
}

/** Returns an alert as it is received at `time`. */
export function postedAt(
  time: string,
  { name = 'DiskFull', starts = time, ends, from = 'prometheus' }: Post = {},
): Alert {
  const [alertname = '', instance] = name.split(' ')
  const isScript = from === 'script'
  return {
    labels: LabelSet.fromRecord({ alertname, ...(instance && { instance }) }),
    annotations: LabelSet.empty,
    startsAt: timestampOf(at(starts)),
    endsAt: timestampOf(ends ? at(ends) : at(time) + (isScript ? 5 : 4) * minute),
    updatedAt: timestampOf(at(time)),
    generatorURL: isScript ? '' : `http://${from}.example/graph?g0.expr=${alertname}`,
    timeout: isScript && ends === undefined,
  }
}
