// A scenario of the simulation of the whole: a configuration, and what happens when. It is plain data, so a failing one can be kept as a test.
// All times are in seconds.

export interface Scenario {
  /** 1 is an instance without a cluster. */
  readonly members: number
  readonly setup: Setup
  /** How long an alert fires after each post. */
  readonly lifetime: number
  /** Whether clients post no times. `lifetime` is then the `resolve_timeout`. */
  readonly isUntimed?: boolean
  readonly steps: readonly Step[]
}

/** A configuration. Each alert goes to a receiver by one route at most, and fallbacks have no routes. */
export interface Setup {
  readonly groupBy: 'alertname' | 'team'
  readonly groupWait: number
  readonly groupInterval: number
  readonly repeatInterval: number
  /** The first receiver has the root route. */
  readonly receivers: readonly Receiver[]
  /** All of them have `continue`. */
  readonly routes?: readonly Route[]
  /** The steps of all routes. Their receivers, and the fallbacks of these, get nothing else. */
  readonly escalate?: readonly { readonly after: number; readonly receiver: string }[]
  /** Whether DatabaseDown inhibits DiskFull. */
  readonly inhibits?: boolean
  /** If Watchdog is expected: `expect_every`. */
  readonly heartbeat?: number
  /** If the receiver `notices` is reminded of silences: `remind_before`. */
  readonly remindBefore?: number
}

export interface Route {
  readonly team: Team
  readonly receiver: string
  /** Whether the route is muted during `quietTimes`. */
  readonly isMuted?: boolean
  /** Whether the route and its receiver are in a file of `conf.d`. */
  readonly isPart?: boolean
}

export interface Receiver {
  /** A reload renames a receiver by appending a number. */
  readonly name: string
  readonly integrations: readonly Integration[]
  readonly fallback?: { readonly receiver: string; readonly after: number }
  readonly limit?: { readonly notifications: number; readonly per: number }
  readonly sendAcknowledged?: boolean
}

/** All have their default templates. A receiver has each kind once at most. */
export interface Integration {
  readonly kind: 'webhook' | 'slack' | 'pagerduty'
  readonly sendResolved: boolean
}

/** `slow` accepts a request at once, but answers some seconds later. */
export type Answer = 200 | 403 | 503 | 'hang' | 'slow'

/** A step that cannot be taken, such as the start of a member that runs, is left out. `member` is 0 by default. */
export type Step = { readonly at: number; readonly member?: number } & (
  | { readonly do: 'fire' | 'resolve' | 'expire silence' | 'schedule'; readonly alert: string }
  | { readonly do: 'silence' | 'extend silence' | 'acknowledge'; readonly alert: string; readonly for: number }
  | { readonly do: 'edit schedule' | 'resend' | 'stop' | 'kill' | 'isolate' | 'heal' | 'look' }
  | { readonly do: 'start'; readonly without?: 'disk' | 'parts' }
  | { readonly do: 'reload'; readonly setup: Setup }
  | { readonly do: 'read' | 'explain'; readonly alert: string; readonly offset: number }
  /** Applies to all names of the receiver. Without `member` or `kind`, it applies to all of them. */
  | { readonly do: 'answer'; readonly receiver: string; readonly kind?: Integration['kind']; readonly with: Answer }
)

export type Team = 'db' | 'web'

/** The receivers of escalation steps. The last one is only a fallback. */
export const stepReceivers: readonly string[] = ['second', 'lead', 'deputy']

export const missingHeartbeat = 'TocsinHeartbeatMissing'

/** The alerts that clients post, apart from Watchdog. */
export const postedAlerts = ['DatabaseDown', 'DiskFull', 'HighLatency', 'CertExpiry'] as const

export const teams: Readonly<Record<string, Team>> = {
  DatabaseDown: 'db',
  DiskFull: 'db',
  HighLatency: 'web',
  CertExpiry: 'web',
  [missingHeartbeat]: 'web',
}

/** In minutes of the day, in UTC. Scenarios in virtual time begin at 12:00. */
export const quietTimes = [
  [0, 360],
  [740, 755],
  [840, 900],
] as const

/** The schedule silences its alert for `duration` at each multiple of `every`. */
export function scheduleOf({ members }: Scenario): { readonly every: number; readonly duration: number } {
  return members === 1 ? { every: 3600, duration: 1800 } : { every: 600, duration: 240 }
}

/** Returns the name that a receiver had at first. */
export function originalName(receiver: string): string {
  return receiver.replace(/\d+$/, '')
}
