// Compares two recordings of a timeline, and describes requests in one line.

import type { Second } from './timeline-case.ts'
import { backsOff, type RecordedRequest, streamOf } from './timeline-recording.ts'

/** How much the times of two recordings may differ. */
export interface Tolerance {
  readonly seconds: Second
  /** Whether both sides back off with jitter. Then a retry may also be late or early by as long as it waited. */
  readonly backOff?: boolean
}

/** Times are tenths of a second, whose differences are not exact. */
const rounding: Second = 1e-6

/**
 * The differences between two recordings, in sentences; empty when there are none. Requests of one group to one
 * receiver are compared in order.
 */
export function compareRecordings(
  expected: readonly RecordedRequest[],
  actual: readonly RecordedRequest[],
  tolerance: Tolerance,
): readonly string[] {
  const found: string[] = []
  for (const stream of new Set([...expected, ...actual].map(streamOf))) {
    const wanted = expected.filter((request) => streamOf(request) === stream)
    const got = actual.filter((request) => streamOf(request) === stream)
    for (let i = 0; i < Math.max(wanted.length, got.length); i++) {
      const a = wanted[i]
      const b = got[i]
      if (b === undefined) found.push(`missing: ${describeTimedRequest(a as RecordedRequest)}`)
      else if (a === undefined) found.push(`unexpected: ${describeTimedRequest(b)}`)
      else found.push(...compareRequests(a, b, tolerance.seconds + backOffTolerance(wanted[i - 1], a, tolerance)))
    }
  }
  return found
}

function backOffTolerance(
  previous: RecordedRequest | undefined,
  next: RecordedRequest,
  { backOff }: Tolerance,
): Second {
  return backOff === true && previous !== undefined && backsOff(previous.answer) ? next.at - previous.at : 0
}

function compareRequests(a: RecordedRequest, b: RecordedRequest, tolerance: Second): readonly string[] {
  const found: string[] = []
  const compare = (where: string, x: unknown, y: unknown): void => {
    if (isTime(where) && typeof x === 'number' && typeof y === 'number') {
      if (Math.abs(x - y) > tolerance + rounding) found.push(`${describeTimedRequest(a)}: ${where} is ${y}, not ${x}`)
    } else if (isContainer(x) && isContainer(y)) {
      const keys = new Set([...Object.keys(x), ...Object.keys(y)])
      for (const key of keys) compare(where === '' ? key : `${where}.${key}`, x[key], y[key])
    } else if (x !== y)
      found.push(`${describeTimedRequest(a)}: ${where} is ${JSON.stringify(y)}, not ${JSON.stringify(x)}`)
  }
  compare('', a, b)
  return found
}

function isTime(where: string): boolean {
  return where === 'at' || where === 'gaveUpAt' || /^payload\.alerts\.\d+\.(startsAt|endsAt)$/.test(where)
}

function isContainer(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null
}

/** Describes a request in one line: `1s /a first notification: A B -C`. */
export function describeTimedRequest(request: RecordedRequest): string {
  return `${request.at}s ${describeRequest(request)}`
}

/**
 * Describes a request without its time: `/a first notification: A B -C`, where `-` marks resolved alerts. Alerts are
 * named by their alertname, and their instance if they have one: `A@host`.
 */
export function describeRequest({ to, answer, retried, gaveUpAt, payload }: RecordedRequest): string {
  const alerts = payload.alerts.map(({ labels, status, fingerprint }) => {
    const instance = labels.instance === undefined ? '' : `@${labels.instance}`
    return `${status === 'resolved' ? '-' : ''}${labels.alertname ?? fingerprint}${instance}`
  })
  const ended = gaveUpAt !== undefined && answer !== 'hung' ? 'given up' : answer
  const how = ended === 200 ? '' : ` (${ended}${retried === true ? ', again and again' : ''})`
  return `${to} ${payload.notification_reason}: ${alerts.join(' ')}${how}`
}

/** As `compareRecordings`, with the expected requests in the format of `describeTimedRequest`. */
export function compareWithLines(
  expected: readonly string[],
  actual: readonly RecordedRequest[],
  { seconds }: Tolerance,
): readonly string[] {
  const got = actual.map(describeTimedRequest)
  const agrees = (line: string, other: string | undefined): boolean => {
    const [, at = '', rest] = /^([\d.]+)s (.*)$/s.exec(line) ?? []
    const [, otherAt = '', otherRest] = /^([\d.]+)s (.*)$/s.exec(other ?? '') ?? []
    return rest === otherRest && Math.abs(Number(at) - Number(otherAt)) <= seconds
  }
  const missing = expected.filter((line, i) => !agrees(line, got[i])).map((line) => `missing: ${line}`)
  const unexpected = got.filter((line, i) => !agrees(line, expected[i])).map((line) => `unexpected: ${line}`)
  return [...missing, ...unexpected]
}
