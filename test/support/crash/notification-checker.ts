// Checks the notifications of a crash run: none is repeated, none comes before its group's schedule, and the server
// knows after each restart what it has sent.

import type { Duration, Instant } from '../../../src/model/time/instant.ts'
import type { Arrival } from '../servers/webhook-sink.ts'

/**
 * The server has certainly recorded the response to a notification when it has answered this many requests that were
 * sent after that response. A time would not do, because a server on a busy machine may need seconds.
 */
const requestsUntilRecorded = 3

/** How long a group's timer may be missing on disk, with a reserve for a busy machine. */
const timerDelay: Duration = 600

/** By how much the time to the webhook may vary. */
const jitter: Duration = 500

/** group_interval of the groups whose schedule is checked. */
export const slowInterval: Duration = 5000

/** What is read of a group in `GET /api/tocsin/v1/groups`. */
export interface ListedGroup {
  readonly labels: Readonly<Record<string, string>>
  readonly integrations: readonly { readonly last?: { readonly result: string; readonly at: string } }[]
}

interface CheckedNotification extends Arrival {
  /** Which process has sent it, counted from 0. It may arrive after the end of that process. */
  readonly life: number
  /** The first notification of its group in this process, which may have been due before. */
  readonly mayBeLate: boolean
}

export class NotificationChecker {
  /** The last notification of each group. */
  readonly #last = new Map<string, CheckedNotification>()
  /** The notifications that have listed an alert as firing since its last resolution, by its label `n`. */
  readonly #pages = new Map<string, readonly CheckedNotification[]>()
  /** When each process was killed. */
  readonly #kills: Instant[] = []
  /** When the requests were sent that the running process has answered. */
  #answered: Instant[] = []
  /** For each killed process: the responses to notifications before this instant were certainly recorded. */
  readonly #recordedUntil: Instant[] = []
  readonly #repeats: string[] = []
  readonly #earlyFlushes: string[] = []
  #count = 0
  #openAtKills = 0
  #uncertainRepeats = 0
  #maxUncertainty: Duration = 0

  get count(): number {
    return this.#count
  }

  /** Notifications that were sent twice in a row, though the first one had been answered. */
  get repeats(): readonly string[] {
    return this.#repeats
  }

  /**
   * How many notifications had no response that was certainly recorded when their process was killed. Each may be
   * repeated once.
   */
  get openAtKills(): number {
    return this.#openAtKills
  }

  /** How many were sent twice because the process was killed before it could record the response. */
  get uncertainRepeats(): number {
    return this.#uncertainRepeats
  }

  /** The longest time from such a response to the kill. */
  get maxUncertainty(): Duration {
    return this.#maxUncertainty
  }

  /**
   * Groups that notified before their group_interval had elapsed, though nothing was pending when the process was
   * killed.
   */
  get earlyFlushes(): readonly string[] {
    return this.#earlyFlushes
  }

  /** Which process is running, counted from 0. */
  get life(): number {
    return this.#kills.length
  }

  killed(at: Instant): void {
    this.#kills.push(at)
    this.#recordedUntil.push(this.#answered.at(-requestsUntilRecorded) ?? 0)
    this.#answered = []
    const life = this.life - 1
    for (const last of this.#last.values()) if (last.life === life && !this.#isRecorded(last)) this.#openAtKills++
  }

  /** The server has answered a request that changed alerts. Requests are sent one after the other. */
  answered(sentAt: Instant): void {
    this.#answered.push(sentAt)
  }

  /** @param life which process has sent it */
  received(arrival: Arrival, life: number): void {
    this.#count++
    const { g = '' } = arrival.payload.groupLabels
    const last = this.#last.get(g)
    // The same object, because the sink sets `respondedAt` later.
    const notification: CheckedNotification = Object.assign(arrival, { life, mayBeLate: last?.life !== life })
    this.#last.set(g, notification)
    for (const { labels, status } of arrival.payload.alerts) {
      const { n = '' } = labels
      if (status === 'resolved') this.#pages.delete(n)
      else this.#pages.set(n, [...(this.#pages.get(n) ?? []), notification])
    }
    if (life < this.life) this.#openAtKills++
    if (last === undefined) return
    const untilKill = this.#timeToKill(last)
    if (contentOf(last) === contentOf(notification)) {
      if (this.#isRecorded(last)) {
        this.#repeats.push(`${g}: ${contentOf(notification)}, ${untilKill} ms before a kill`)
      } else {
        this.#uncertainRepeats++
        this.#maxUncertainty = Math.max(this.#maxUncertainty, untilKill)
      }
    }
    // When all of its alerts have resolved, a group is closed, and a new one has its own schedule.
    const isScheduled = g.startsWith('slow') && last.payload.status === 'firing' && !last.mayBeLate
    const interval = notification.at - last.at
    if (isScheduled && interval < slowInterval - jitter && this.#isRecorded(last) && untilKill > timerDelay) {
      this.#earlyFlushes.push(`${g}: ${interval} ms after ${contentOf(last)}, ${untilKill} ms before a kill`)
    }
  }

  /** Whether an alert was sent as firing, but a kill came before any of these pages was certainly recorded. */
  mayLackPageRecord(n: string): boolean {
    return this.#pages.get(n)?.every((page) => !this.#isRecorded(page)) ?? false
  }

  /** Groups whose last notification is missing in the notification log. Call it right after a start. */
  lostLogEntries(groups: readonly ListedGroup[]): readonly string[] {
    return groups.flatMap(({ labels: { g = '' }, integrations: [integration] }) => {
      const last = this.#last.get(g)
      if (last === undefined || last.life === this.life || !this.#isRecorded(last)) return []
      const logged = integration?.last
      return logged?.result === 'sent' && Date.parse(logged.at) >= last.at ? [] : [`${g}: ${contentOf(last)}`]
    })
  }

  /** Whether the process that has sent a notification has certainly recorded the response. */
  #isRecorded({ life, respondedAt }: CheckedNotification): boolean {
    return respondedAt !== undefined && respondedAt < (this.#recordedUntil[life] ?? Number.POSITIVE_INFINITY)
  }

  /**
   * From the response to the end of the process that has sent it: 0 without a response, infinite while the process
   * runs.
   */
  #timeToKill({ life, respondedAt }: CheckedNotification): Duration {
    const end = this.#kills[life]
    if (end === undefined) return Number.POSITIVE_INFINITY
    return Math.max(end - (respondedAt ?? end), 0)
  }
}

function contentOf({ payload }: Arrival): string {
  return payload.alerts.map(({ labels, status, startsAt }) => `${labels.n} ${status} ${startsAt}`).join(', ')
}
