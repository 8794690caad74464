// An alert with the results that responses have cached: the alert's receivers, its suppression and its JSON.

import type { Route } from '../../alerting/routing/route.ts'
import { type Alert, compareAlerts } from '../../model/alert.ts'
import { type Instant, zeroTimestamp } from '../../model/time/instant.ts'
import type { AlertSerializer, RenderedAlert } from './alert-serializer.ts'

/** The silences and the alerts that suppress an alert. */
export interface Suppression {
  readonly silencedBy: readonly string[]
  readonly inhibitedBy: readonly string[]
  /** The alert's status as JSON, for a group that is not muted. */
  readonly status: string
}

/**
 * The versions of the route tree, the inhibition state and the silences. Together with an alert's labels, they
 * determine its suppression and its receivers. The object stays the same until one of the versions changes.
 */
export interface InputVersions {
  readonly route: Route
  readonly inhibition: unknown
  readonly silences: number
}

/** The receivers that an alert is routed to. */
export interface Receivers {
  /** In the order of the routes. */
  readonly names: readonly string[]
  /** The receivers as a JSON array, in the format of API v2. */
  readonly json: string
  /** Like `json`, but sorted by name. */
  readonly sortedJson: string
}

/**
 * The number of hexadecimal digits in `fingerprintPrefix`. V8 cannot store a number with more digits as a small
 * integer.
 */
const prefixDigits = 7

/** How many values `fingerprintPrefix` can have. */
export const prefixCount = 16 ** prefixDigits

/** The cache entry of one label set. It exists for as long as the store has an alert with these labels. */
export class CachedAlert {
  #alert: Alert
  /** The leading digits of the fingerprint, as a number. */
  readonly fingerprintPrefix: number
  #suppression: Suppression | undefined
  #suppressionVersions: InputVersions | undefined
  #receivers: Receivers | undefined
  #receiversRoute: Route | undefined
  #rendered: RenderedAlert | undefined

  constructor(alert: Alert) {
    this.#alert = alert
    this.fingerprintPrefix = Number.parseInt(alert.labels.fingerprint.slice(0, prefixDigits), 16)
  }

  /** The alert as the store last received it. */
  get alert(): Alert {
    return this.#alert
  }

  update(alert: Alert): void {
    // An alert that has resolved is not rendered again, and would keep the old bytes of its whole chunk.
    if (alert !== this.#alert) this.#rendered = undefined
    this.#alert = alert
  }

  /** @param evaluate called when the suppression is not cached for these versions */
  suppression(versions: InputVersions, evaluate: (alert: Alert) => Suppression): Suppression {
    if (this.#suppression === undefined || this.#suppressionVersions !== versions) {
      this.#suppression = evaluate(this.#alert)
      this.#suppressionVersions = versions
    }
    return this.#suppression
  }

  /** @param find called when the receivers are not cached for this route tree */
  receivers(root: Route, find: (alert: Alert) => Receivers): Receivers {
    if (this.#receivers === undefined || this.#receiversRoute !== root) {
      this.#receivers = find(this.#alert)
      this.#receiversRoute = root
    }
    return this.#receivers
  }

  /**
   * Returns the alert as JSON. The result is cached until the alert or an argument changes.
   * @param receivers a JSON array
   * @param status a JSON object
   */
  render(serializer: AlertSerializer, receivers: string, status: string): RenderedAlert {
    if (!this.#rendered?.isRenderedFrom(this.#alert, receivers, status))
      this.#rendered = serializer.render(this.#alert, receivers, status)
    return this.#rendered
  }
}

/** Compares alerts by their order in notifications, which is also their order in the groups of the API. */
export function compareCachedAlerts(a: CachedAlert, b: CachedAlert): number {
  return compareAlerts(a.alert, b.alert)
}

/**
 * True when the API no longer lists the alert. An alert that ends exactly at `now` is resolved according to
 * `isResolvedAt`, but is still listed. Behaves like alertFilter in Alertmanager's api/v2/api.go.
 */
export function hasEndedBefore({ endsAt }: Alert, now: Instant): boolean {
  return endsAt.at < now && endsAt.at !== zeroTimestamp.at
}
