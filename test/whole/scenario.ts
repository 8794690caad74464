// A scenario of the simulation of the whole: a configuration, and what happens when. It is plain data, so a failing one
// can be kept as a test. All times are in seconds.

export interface Scenario {
  /** 1 is an instance without a cluster. */
  readonly members: number
  readonly setup: Setup
  /** How long an alert fires after each post. */
  readonly lifetime: number
  /** Whether clients post no times. `lifetime` is then the `resolve_timeout`. */
  readonly isUntimed?: boolean
  /** If present, `fire` and `resolve` begin and end a fault, and this Prometheus posts the alerts. */
  readonly prometheus?: PrometheusSetup
  /** The value of --dispatch.start-delay. */
  readonly startDelay?: number
  /** The value of --data.maintenance-interval. In a cluster, the default is two minutes. */
  readonly maintenanceInterval?: number
  /** How long a `slow` answer takes. The default is 6. */
  readonly slowness?: number
  /** Whether the members of a rota have one account at each service, and so one list of incidents. */
  readonly sharesAccounts?: boolean
  readonly steps: readonly Step[]
}

export interface PrometheusSetup {
  /** The value of `evaluation_interval`. */
  readonly interval: number
  /** The value of `for` in the rule of each alert. */
  readonly holds: Readonly<Record<string, number>>
  /** The only member to which it sends. By default, it sends to all. */
  readonly reaches?: number
}

/** A configuration. Fallbacks have no routes. */
export interface Setup {
  readonly groupBy: 'alertname' | 'team'
  readonly groupWait: number
  readonly groupInterval: number
  readonly repeatInterval: number
  /** The first receiver has the root route. */
  readonly receivers: readonly Receiver[]
  /** All of them have `continue`. */
  readonly routes?: readonly Route[]
  /** The steps of the root route. */
  readonly escalate?: readonly EscalationStep[]
  readonly notifyResolvedWhenMuted?: boolean
  /** Whether `quietTimes` are written as recurrences, which makes the routes that use them shifts. */
  readonly hasRota?: boolean
  /** The value of `silence_defaults.renotify`. It does not apply to the silences of the schedule. */
  readonly renotifies?: boolean
  /** Whether all receivers have `acknowledge_links`. */
  readonly hasLinks?: boolean
  /** Whether DatabaseDown inhibits DiskFull. */
  readonly inhibits?: boolean
  /** If Watchdog is expected: `expect_every`. */
  readonly heartbeat?: number
  /** If the receiver `notices` is reminded of silences: `remind_before`. */
  readonly remindBefore?: number
}

export interface EscalationStep {
  readonly after: number
  readonly receiver: string
}

export interface Route {
  readonly team: Team
  readonly receiver: string
  /** Whether the route is muted during `quietTimes`. */
  readonly isMuted?: boolean
  /** Whether the route is active only during `quietTimes`. */
  readonly isNight?: boolean
  /** One of several ways to write its matchers. They select the same alerts, but give the groups other keys. */
  readonly spelling?: number
  /** In place of those of the root route. */
  readonly escalate?: readonly EscalationStep[]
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
  /** Makes it a rota. Each of `people` is then a receiver with the options above, such as `chat-a`. */
  readonly rota?: Rota
}

/** The members take turns since 1970, in UTC. */
export interface Rota {
  readonly every: number
  /** Some of `people`. */
  readonly members: readonly string[]
  /** The configuration has the rota under another name, or has none and names its first member in its place. */
  readonly form?: 'renamed' | 'removed'
}

export const people: readonly string[] = ['a', 'b', 'c', 'd']

/** All have their default templates. A receiver has each kind once at most; `webhook2` is its second webhook. */
export interface Integration {
  readonly kind: 'webhook' | 'webhook2' | 'slack' | 'pagerduty' | 'email'
  readonly sendResolved: boolean
  /** Only for webhooks. */
  readonly maxAlerts?: number
}

/**
 * `slow` accepts a request at once, but answers some seconds later. With `hang` and 504, the service may have handled
 * the request. In place of a 504, a mail server closes the connection after the text.
 */
export type Answer = 200 | 403 | 429 | 503 | 504 | 'hang' | 'slow'

/** The header Retry-After of a 429. A mail server refuses the login instead. */
export const retryAfter = 3600

/** A step that cannot be taken, such as the start of a member that runs, is left out. `member` is 0 by default. */
export type Step = {
  readonly at: number
  readonly member?: number
} /** `post again` repeats the last post as Prometheus does: with the same start, and if the alert has resolved, the same end. */ & (
  | { readonly do: 'resolve' | 'post again' | 'expire silence' | 'schedule'; readonly alert: string }
  /** With `age`, the alert has been firing in Prometheus for that long. */
  | { readonly do: 'fire'; readonly alert: string; readonly age?: number }
  | { readonly do: 'stop prometheus' | 'start prometheus' }
  | { readonly do: 'silence' | 'extend silence'; readonly alert: string; readonly for: number }
  /**
   * `follow link` acknowledges what the page of the alert's last message offers. Without `for`, an acknowledgement has
   * no end.
   */
  | { readonly do: 'acknowledge' | 'follow link'; readonly alert: string; readonly for?: number }
  | { readonly do: 'remove acknowledgement' | 'escalate now'; readonly alert: string }
  /** `resend` sends all dead letters again. `glance` reads the countdowns of all groups, and the pages of all links. */
  | { readonly do: 'edit schedule' | 'resend' | 'stop' | 'kill' | 'isolate' | 'heal' | 'look' | 'glance' }
  /** `by` replaces whoever is on call in the rota. */
  | { readonly do: 'override'; readonly receiver: string; readonly by: string; readonly for: number }
  | { readonly do: 'remove override' }
  /** A forgotten Prometheus posts to API v1. */
  | { readonly do: 'be refused' }
  | { readonly do: 'start'; readonly without?: 'disk' | 'parts' }
  /** With `member`, the others keep their configurations for now. */
  | { readonly do: 'reload'; readonly setup: Setup }
  | { readonly do: 'read' | 'explain'; readonly alert: string; readonly offset: number }
  /** Applies to all names of the receiver. Without `member` or `kind`, it applies to all of them. */
  | { readonly do: 'answer'; readonly receiver: string; readonly kind?: Integration['kind']; readonly with: Answer }
)

export type Team = 'db' | 'web'

/** The receivers of escalation steps. The last one is only a fallback. */
export const stepReceivers: readonly string[] = ['second', 'lead', 'deputy']

export const missingHeartbeat = 'TocsinHeartbeatMissing'

/** The alerts that clients post in every scenario. */
export const postedAlerts = ['DatabaseDown', 'DiskFull', 'HighLatency', 'CertExpiry'] as const

/** Further alerts of one team, which come and go like pods. */
export const pods: readonly string[] = Array.from({ length: 17 }, (_, index) => `Pod${index + 1}`)

export const teams: Readonly<Record<string, Team>> = {
  DatabaseDown: 'db',
  DiskFull: 'db',
  HighLatency: 'web',
  CertExpiry: 'web',
  [missingHeartbeat]: 'web',
  ...Object.fromEntries(pods.map((name) => [name, 'web'])),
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

/** Returns the alerts that clients post in a scenario, apart from Watchdog. */
export function postedIn({ steps }: Scenario): readonly string[] {
  return [...postedAlerts, ...pods.filter((pod) => steps.some((step) => step.do === 'fire' && step.alert === pod))]
}

/** Returns all configurations of a scenario. */
export function setupsIn({ setup, steps }: Scenario): readonly Setup[] {
  return [setup, ...steps.flatMap((step) => (step.do === 'reload' ? [step.setup] : []))]
}

/** Returns the name that a receiver had at first. */
export function originalName(receiver: string): string {
  return receiver.replace(/\d+$/, '')
}

/** Returns the rota of a member or of a `configuredName`, and any other receiver as it is. */
export function rotaOf(receiver: string): string {
  return receiver.replace(/-\w$/, '')
}

/** Whether a receiver is a rota in any configuration. */
export function hasRotas(scenario: Scenario): boolean {
  return setupsIn(scenario).some(({ receivers }) => receivers.some(({ rota }) => rota))
}

/** Returns the name by which a configuration refers to a receiver. */
export function configuredName({ receivers }: Setup, name: string): string {
  const { form, members = [] } = receivers.find((each) => each.name === name)?.rota ?? {}
  return form === undefined ? name : `${name}-${form === 'renamed' ? 'z' : members[0]}`
}
