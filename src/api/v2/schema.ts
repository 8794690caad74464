// The JSON of /api/v2, which the handlers, the command line and the web page use. The source of these types is Alertmanager's
// api/v2/openapi.yaml. Times are in RFC 3339 format. Times in responses have exactly three fraction digits.

export type AlertState = 'active' | 'suppressed' | 'unprocessed'

export interface WireReceiverReference {
  readonly name: string
}

/** A receiver of GET /receivers. Its labels always include `name`. */
export interface WireReceiver extends WireReceiverReference {
  readonly labels?: Readonly<Record<string, string>>
}

export interface WireAlertStatus {
  readonly state: AlertState
  /** The fingerprints of the alerts that inhibit this alert. */
  readonly inhibitedBy: readonly string[]
  /** The names of the time intervals that mute the alert's group; always empty in GET /alerts. */
  readonly mutedBy: readonly string[]
  /** The ids of the active silences that match this alert. */
  readonly silencedBy: readonly string[]
}

/** An alert of GET /alerts and GET /alerts/groups. */
export interface WireAlert {
  readonly annotations: Readonly<Record<string, string>>
  readonly endsAt: string
  readonly fingerprint: string
  readonly receivers: readonly WireReceiverReference[]
  readonly startsAt: string
  readonly status: WireAlertStatus
  readonly updatedAt: string
  /** The URL that the client sent; absent when the client sent none. Check the URL before you use it as a link. */
  readonly generatorURL?: string
  readonly labels: Readonly<Record<string, string>>
}

/** An alert of POST /alerts. */
export interface WirePostableAlert {
  readonly labels: Readonly<Record<string, string>>
  readonly annotations?: Readonly<Record<string, string>>
  readonly startsAt?: string
  readonly endsAt?: string
  readonly generatorURL?: string
}

/** A group of GET /alerts/groups. */
export interface WireAlertGroup {
  readonly alerts: readonly WireAlert[]
  readonly labels: Readonly<Record<string, string>>
  readonly receiver: WireReceiverReference
  readonly routeLabels: Readonly<Record<string, string>>
}

export interface WireMatcher {
  readonly name: string
  readonly value: string
  readonly isRegex: boolean
  /** Absent means true. */
  readonly isEqual?: boolean
}

/** The body of POST /silences. With an `id`, the request updates the silence with this id, or replaces it with a new silence. */
export interface WirePostableSilence {
  readonly id?: string
  readonly matchers: readonly WireMatcher[]
  readonly startsAt: string
  readonly endsAt: string
  readonly createdBy: string
  readonly comment: string
  readonly annotations?: Readonly<Record<string, string>>
}

export interface WireSilence extends WirePostableSilence {
  readonly id: string
  readonly status: { readonly state: 'active' | 'pending' | 'expired' }
  readonly updatedAt: string
  /** Further sets of matchers, each of which silences alerts as `matchers` does. Only in silences from other members of a cluster. */
  readonly alternativeMatchers?: readonly (readonly WireMatcher[])[]
  /** If present, the silence only applies to receivers whose labels match one of these sets. Also only from other members. */
  readonly receiverMatchers?: readonly (readonly WireMatcher[])[]
}

export interface WirePeer {
  readonly address: string
  readonly name: string
}

export interface WireClusterStatus {
  readonly status: 'ready' | 'settling' | 'disabled'
  readonly name?: string
  readonly peers: readonly WirePeer[]
}

export interface WireVersionInfo {
  /** The Alertmanager release that the API is compatible with. */
  readonly version: string
  readonly revision: string
  readonly branch: string
  readonly buildUser: string
  readonly buildDate: string
  /** The version of the runtime. Alertmanager reports its Go version here, and Tocsin its Node.js version. */
  readonly goVersion: string
  /** Tocsin's own version. Alertmanager does not have this field. */
  readonly tocsin: string
}

export interface WireStatus {
  readonly cluster: WireClusterStatus
  readonly versionInfo: WireVersionInfo
  readonly config: { readonly original: string }
  readonly uptime: string
}

/**
 * The body of an error that the server finds before a handler runs. Codes from 600 are validation errors, which are sent with status 422.
 * Handlers respond to other errors with a JSON string instead.
 */
export interface WireProblem {
  readonly code: number
  readonly message: string
}
