// The client that posts alerts in a crash run. It remembers what was answered with 200, and checks that nothing of it
// is lost. Alerts whose request was not answered are posted again, as Prometheus does.

import type { Instant } from '../../../src/model/time/instant.ts'

type Status = 'firing' | 'resolved'

/** An alert as the API accepts it. */
export interface PostableAlert {
  readonly labels: Readonly<Record<string, string>>
  readonly startsAt: string
  readonly endsAt: string
}

/** An alert that fires and resolves several times. Its next change waits for the notification of the previous one. */
interface ClientAlert {
  readonly labels: Readonly<Record<'alertname' | 'speed' | 'g' | 'n', string>>
  status: Status
  startsAt: Instant
  endsAt: Instant
  /** When the current status was answered with 200. */
  acknowledgedAt: Instant | undefined
  isNotified: boolean
  changesLeft: number
}

const farFuture: Instant = Date.UTC(2099, 0)

/** How many alerts there are at a time: the load must not grow with the length of the run. */
const maxAlerts = 150

/** Groups whose group_interval is longer than the process ever lives, and how many alerts each has at most. */
const slowGroups = 4
const slowGroupSize = 6

export class AlertClient {
  /** By their label `n`. */
  readonly #alerts = new Map<string, ClientAlert>()
  #created = 0
  #acknowledged = 0
  #maxDelay = 0

  /** How many changes were answered with 200. */
  get acknowledged(): number {
    return this.#acknowledged
  }

  /** The longest time from a response to its notification, in milliseconds. */
  get maxDelay(): number {
    return this.#maxDelay
  }

  /** The next request: alerts that were not answered, some changes of notified ones, and some new ones. */
  next(now: Instant): readonly ClientAlert[] {
    const request = [...this.#alerts.values()].filter(({ acknowledgedAt }) => acknowledgedAt === undefined)
    const unchanged = [...this.#alerts.values()].filter(
      ({ isNotified, acknowledgedAt }) => isNotified && acknowledgedAt !== undefined,
    )
    for (const alert of unchanged.toSorted(() => Math.random() - 0.5).slice(0, 3)) {
      toggle(alert, now)
      request.push(alert)
    }
    for (let i = 0; i < 2 && this.#alerts.size < maxAlerts; i++) request.push(this.#create(now))
    return request
  }

  /** The request was answered with 200. That concerns the alerts that have not changed since it was sent. */
  acknowledge(request: readonly ClientAlert[], sent: readonly PostableAlert[], at: Instant): void {
    request.forEach((alert, i) => {
      if (alert.acknowledgedAt !== undefined || JSON.stringify(postable(alert)) !== JSON.stringify(sent[i])) return
      this.#acknowledged++
      alert.acknowledgedAt = at
      this.#finishChange(alert, at)
    })
  }

  /** A notification has arrived. */
  notified(
    alerts: readonly { readonly labels: Readonly<Record<string, string>>; readonly status: Status }[],
    at: Instant,
  ): void {
    for (const { labels, status } of alerts) {
      const alert = this.#alerts.get(labels.n ?? '')
      if (alert === undefined || alert.status !== status || alert.isNotified) continue
      alert.isNotified = true
      this.#finishChange(alert, at)
    }
  }

  /**
   * Acknowledged alerts whose status the server has lost.
   * @param listed the labels `n` of the alerts that it lists
   */
  lost(listed: ReadonlySet<string>): readonly string[] {
    return [...this.#alerts.values()]
      .filter(
        ({ labels, status, acknowledgedAt }) =>
          acknowledgedAt !== undefined && (status === 'firing') !== listed.has(labels.n),
      )
      .map(describe)
  }

  /** Acknowledged alerts whose notification has not arrived. */
  pending(): readonly string[] {
    return [...this.#alerts.values()]
      .filter(({ acknowledgedAt, isNotified }) => acknowledgedAt !== undefined && !isNotified)
      .map(describe)
  }

  /** Stops waiting for the resolutions of the chosen alerts. Returns how many were still missing. */
  giveUpResolutions(isChosen: (labels: ClientAlert['labels']) => boolean): number {
    const chosen = [...this.#alerts.values()].filter(
      ({ labels, status, isNotified }) => status === 'resolved' && !isNotified && isChosen(labels),
    )
    for (const { labels } of chosen) this.#alerts.delete(labels.n)
    return chosen.length
  }

  #create(now: Instant): ClientAlert {
    const n = `${this.#created++}`
    const slow = [...this.#alerts.values()].filter(({ labels }) => labels.speed === 'slow').length
    const isSlow = slow < slowGroups * slowGroupSize
    const g = isSlow ? `slow-${this.#created % slowGroups}` : n
    const alert: ClientAlert = {
      labels: { alertname: 'A', speed: isSlow ? 'slow' : 'fast', g, n },
      status: 'firing',
      startsAt: now,
      endsAt: farFuture,
      acknowledgedAt: undefined,
      isNotified: false,
      changesLeft: 1 + 2 * Math.floor(Math.random() * 3),
    }
    this.#alerts.set(n, alert)
    return alert
  }

  #finishChange(alert: ClientAlert, now: Instant): void {
    if (!alert.isNotified || alert.acknowledgedAt === undefined) return
    this.#maxDelay = Math.max(this.#maxDelay, now - alert.acknowledgedAt)
    if (alert.changesLeft === 0) this.#alerts.delete(alert.labels.n)
  }
}

/** The alert as it is posted. */
export function postable({ labels, startsAt, endsAt }: ClientAlert): PostableAlert {
  return { labels, startsAt: new Date(startsAt).toISOString(), endsAt: new Date(endsAt).toISOString() }
}

/** Makes a firing alert resolve, and a resolved one fire again. */
function toggle(alert: ClientAlert, now: Instant): void {
  alert.changesLeft--
  alert.isNotified = false
  alert.acknowledgedAt = undefined
  if (alert.status === 'firing') {
    alert.status = 'resolved'
    alert.endsAt = now
    return
  }
  alert.status = 'firing'
  alert.startsAt = now
  alert.endsAt = farFuture
}

function describe({ labels, status }: ClientAlert): string {
  return `${labels.n} ${status}`
}
