// Alerts for the tests of src/alerting, described by a name and by times of day (times-of-day.ts). By default, an alert
// starts at 09:00, and a posted one when it is posted. In a list of names such as `A -B`, A is firing and B has
// resolved. As in timelines, `A@db-1` is the alert A with the label instance="db-1".

import { type Alert, isResolvedAt } from '../../src/model/alert.ts'
import { LabelSet } from '../../src/model/labels/label-set.ts'
import { type Instant, minute } from '../../src/model/time/instant.ts'
import { timestampOf } from '../../src/model/time/timestamp.ts'
import { sampleAlert } from './delivery.ts'
import { at } from './times-of-day.ts'

/** Returns the labels for a name such as `DiskFull` or `DiskFull@db-1`. */
export function labelsOf(name: string): LabelSet {
  const [alertname = '', instance] = name.split('@')
  return LabelSet.fromRecord({ alertname, ...(instance && { instance }) })
}

/** Returns an alert without an end, which is how a notification contains a firing alert. */
export function firingAlert(name: string, starts = '09:00'): Alert {
  const startsAt = timestampOf(at(starts))
  return sampleAlert({ labels: labelsOf(name), startsAt, updatedAt: startsAt })
}

/** Returns the same alert as `firingAlert`, after it has resolved. */
export function resolvedAlert(name: string, ends: string): Alert {
  const endsAt = timestampOf(at(ends))
  return { ...firingAlert(name), endsAt, updatedAt: endsAt }
}

/** Returns the alerts in a list such as `A -B`. B has resolved at noon. */
export function alertsOf(names: string): readonly Alert[] {
  return (names.match(/\S+/g) ?? []).map((name) =>
    name.startsWith('-') ? resolvedAlert(name.slice(1), '12:00') : firingAlert(name),
  )
}

/** The reverse of `alertsOf`. By default, any alert with an end before midnight counts as resolved. */
export function namesOf(alerts: Iterable<Alert>, now: Instant = at('24:00')): string {
  return Array.from(alerts, (alert) => (isResolvedAt(alert, now) ? '-' : '') + nameOf(alert)).join(' ')
}

/** Returns the name of an alert, such as `DiskFull@db-1`. */
export function nameOf({ labels }: Pick<Alert, 'labels'>): string {
  return labels.get('alertname') + (labels.has('instance') ? `@${labels.get('instance')}` : '')
}

export interface Post {
  /** By default, `DiskFull`. */
  readonly name?: string
  /** By default, the time of the post. */
  readonly starts?: string
  /** By default, four minutes after a post of Prometheus, and five after that of a script. */
  readonly ends?: string
  readonly from?: 'prometheus' | 'other-prometheus' | 'script'
}

/** Returns an alert as a client posts it at `time`. It has an end, at which it times out unless it is resent. */
export function postedAt(
  time: string,
  { name = 'DiskFull', starts = time, ends, from = 'prometheus' }: Post = {},
): Alert {
  const alert = firingAlert(name, starts)
  const isScript = from === 'script'
  return {
    ...alert,
    endsAt: timestampOf(ends ? at(ends) : at(time) + (isScript ? 5 : 4) * minute),
    updatedAt: timestampOf(at(time)),
    generatorURL: isScript ? '' : `http://${from}.example/graph?g0.expr=${alert.labels.get('alertname')}`,
    timeout: isScript && ends === undefined,
  }
}
