// Tests as timelines: what happens when, and what the receivers get. The whole server runs inside the test, in virtual
// time.
//
//   await timeline(config({ route: defaultTimings }))
//     .at('0s', post('A', 'B'))
//     .at('1m', post(resolved('B')))
//     .every('2m', { from: '2m', to: '10m' }, post('A'))
//     .until('10m')
//     .sends('30s /a first notification: A B', '5m30s /a some alerts resolved: A -B')
//
// Times such as `5m30s` count from the start of the timeline, which is noon UTC on Monday, 5 January 2026.
//
// The other names in the example, and further actions such as `silence` and `crash`, are in timeline-words.ts. The root
// route sends to a webhook named `a`. Without `defaultTimings`, its group_wait is 1s and its group_interval 2s.
// `post('A')` posts an alert with the alertname A, which times out after five minutes unless it is posted again.
// `fire('A')` in intervention-words.ts posts one that fires until it is resolved.
//
// Each expected line is one request to a receiver, such as `5m30s /a some alerts resolved: A -B`:
//
//   5m30s                  when the request arrives
//   /a                     the path of the webhook, which by default is the receiver's name
//   some alerts resolved   the `notification_reason` in the payload
//   A -B                   the alerts: A is firing, and B has resolved. `A@db-1` is A with the label instance="db-1"
//
// A failed request ends with the receiver's response, such as `(503)` or `(hung)`. `(503, again and again)` stands for
// a request and its retries.

import { expect } from 'vitest'
import type { WireExplanation } from '../../../src/features/explain/schema.ts'
import type { WireHistory, WireHistoryEntry } from '../../../src/features/history/schema.ts'
import { type Action, type Second, type Step, secondsOf, spanOf } from './timeline-case.ts'
import { describeRequest } from './timeline-comparison.ts'
import { playTimeline, type Testbed } from './timeline-player.ts'
import type { RecordedRequest } from './timeline-recording.ts'
import { openVirtualTestbed } from './timeline-virtual.ts'
import { at } from './timeline-words.ts'

/** A time since the start of a timeline: `1d4h30s`. */
export type Span = string

export interface TimelineSetting {
  /** When it starts, in ISO format; by default on a Monday at noon in UTC. */
  readonly start?: string
  readonly flags?: readonly string[]
}

/** A timeline for a Tocsin with this configuration, to which steps are added. */
export function timeline(config: string, setting: TimelineSetting = {}): Timeline {
  return new Timeline({ config, setting, steps: [], end: 0 })
}

interface Parts {
  readonly config: string
  readonly setting: TimelineSetting
  readonly steps: readonly Step[]
  readonly end: Second
}

/** Immutable: each method returns a new timeline. */
export class Timeline {
  readonly #parts: Parts

  constructor(parts: Parts) {
    this.#parts = parts
  }

  at(when: Span, ...actions: Action[]): Timeline {
    return this.#with(at(secondsOf(when), ...actions))
  }

  /** Repeats the actions, as Prometheus resends its alerts: from `from` until before `to`. */
  every(
    interval: Span,
    { from = '0s', to }: { readonly from?: Span; readonly to: Span },
    ...actions: Action[]
  ): Timeline {
    const steps: Step[] = []
    for (let second = secondsOf(from); second < secondsOf(to); second += secondsOf(interval)) {
      steps.push(at(second, ...actions))
    }
    return this.#with(...steps)
  }

  /** Until when the timeline runs after its last step. Steps after this time are still played. */
  until(end: Span): Timeline {
    return new Timeline({ ...this.#parts, end: secondsOf(end) })
  }

  /** Plays the timeline, and expects these requests at the receivers: `4h5m30s /a repeat interval elapsed: A`. */
  async sends(...lines: readonly string[]): Promise<void> {
    const requests = await this.play()
    expect(requests.map((request) => `${spanOf(request.at)} ${describeRequest(request)}`)).toEqual(lines)
  }

  /** Like `sends`, but ignores the requests that have failed. */
  async delivers(...lines: readonly string[]): Promise<void> {
    expect(await this.accepted()).toEqual(lines)
  }

  /** Plays the timeline, and returns the lines that `delivers` compares. */
  async accepted(): Promise<readonly string[]> {
    const accepted = (await this.play()).filter(({ answer }) => answer === 200)
    return accepted.map((request) => `${spanOf(Math.floor(request.at))} ${describeRequest(request)}`)
  }

  /**
   * Plays the timeline, and expects these entries of the history, oldest first: `30s notification sent: A (first
   * notification)`.
   */
  async records(...lines: readonly string[]): Promise<void> {
    await using testbed = await this.#open({ hasHistory: true })
    await this.#playOn(testbed)
    const { body } = await testbed.call({ method: 'GET', path: '/api/tocsin/v1/history?limit=1000' })
    const { entries } = JSON.parse(body) as WireHistory
    expect(entries.toReversed().map((entry) => describeEntry(entry, testbed.start))).toEqual(lines)
  }

  /** Plays the timeline, and returns the explanation for a query, such as `labels=alertname="A"`. */
  async explains(query: string): Promise<WireExplanation> {
    await using testbed = await this.#open({ hasHistory: true })
    await this.#playOn(testbed)
    const { status, body } = await testbed.call({ method: 'GET', path: `/api/tocsin/v1/explain?${query}` })
    expect(status).toBe(200)
    return JSON.parse(body) as WireExplanation
  }

  /** Plays the timeline, and returns the requests that the receivers got. */
  async play(): Promise<readonly RecordedRequest[]> {
    await using testbed = await this.#open()
    return await this.#playOn(testbed)
  }

  #open(options: { readonly hasHistory?: boolean } = {}): Promise<Testbed> {
    const { config, setting } = this.#parts
    const { start, flags } = setting
    return openVirtualTestbed({
      ...options,
      config,
      ...(flags === undefined ? {} : { flags }),
      ...(start === undefined ? {} : { start: Date.parse(start) }),
    })
  }

  #playOn(testbed: Testbed): Promise<readonly RecordedRequest[]> {
    const steps = this.#parts.steps.toSorted((a, b) => a.at - b.at)
    return playTimeline({ steps, until: this.#parts.end }, testbed)
  }

  #with(...steps: readonly Step[]): Timeline {
    return new Timeline({ ...this.#parts, steps: [...this.#parts.steps, ...steps] })
  }
}

/** An entry of the history in a line: `5m30s to 1h5m30s (13 times) alerts suppressed: A (silenced by …)`. */
function describeEntry(entry: WireHistoryEntry, start: number): string {
  const { at: first, until, times, kind, alerts, integration, reason, by, error, comment } = entry
  const time = (text: string): string => spanOf((Date.parse(text) - start) / 1000)
  const names = alerts.map(({ labels }) => labels.alertname).join(' ')
  // The ids of silences are random.
  const causes = by?.map((id) => (/^[0-9a-f-]{36}$/.test(id) ? 'a silence' : id)).join(' ')
  // The path of the configuration file is random, too.
  const firstLine = error?.split('\n', 1)[0]?.replace(/^\/.*\//, '')
  const why = [reason, causes && `by ${causes}`, firstLine, comment].filter((text) => text !== undefined).join(' ')
  return [
    time(first),
    ...(until === undefined ? [] : [`to ${time(until)} (${times} times)`]),
    kind + (names === '' ? '' : `: ${names}`),
    ...(integration === undefined ? [] : [`to ${integration}`]),
    ...(why === '' ? [] : [`(${why})`]),
  ].join(' ')
}
