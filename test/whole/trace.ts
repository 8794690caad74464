// What the clients of a scenario have done, and what they and the receivers have seen. The oracle judges this alone.
// All times are instants in milliseconds.

import type { Answer, Integration, Scenario, Setup } from './scenario.ts'

export interface Trace {
  readonly scenario: Scenario
  readonly start: number
  readonly end: number
  readonly events: readonly TraceEvent[]
  /** Empty unless the scenario has a Prometheus. */
  readonly faults: readonly Fault[]
  readonly messages: readonly Message[]
  readonly looks: readonly Look[]
  readonly explanations: readonly Explanation[]
  readonly countdowns: readonly Countdown[]
  readonly pages: readonly LinkPage[]
  /** The entries about notifications in the history of each member, at the end. Empty unless the members keep one. */
  readonly histories: readonly (readonly HistoryEntry[])[]
  /** The dead letters at the end. */
  readonly deadLetters: readonly { readonly endpoint: string; readonly alerts: readonly string[] }[]
  /** Responses and log lines that only a fault in Tocsin explains. */
  readonly errors: readonly string[]
}

/** A time in which the expression of an alert's rule is true. */
export interface Fault {
  readonly alert: string
  readonly from: number
  to: number
}

export type TraceEvent = { readonly at: number } & (
  | ({ readonly type: 'accepted'; readonly members: readonly number[] } & Fact)
  | { readonly type: 'started'; readonly member: number; readonly hasEmptyDisk: boolean; readonly lacksParts: boolean }
  /** The member has refused a post of alerts. */
  | { readonly type: 'refused'; readonly member: number }
  | { readonly type: 'stopped'; readonly member: number; readonly isKilled: boolean }
  | { readonly type: 'isolated'; readonly member: number }
  | { readonly type: 'healed' | 'resent' }
  | {
      readonly type: 'escalated'
      readonly alert: string
      readonly member: number
      readonly receivers: readonly string[]
    }
  | { readonly type: 'reloaded'; readonly setup: Setup; readonly member?: number | undefined }
  | { readonly type: 'answers'; readonly rule: AnswerRule }
)

/** Something that members have confirmed to a client. It replaces an earlier fact of the same kind with the same id. */
export interface Fact {
  readonly kind: 'alert' | 'silence' | 'acknowledgement' | 'schedule' | 'expired occurrence' | 'override'
  readonly id: string
  /** For an override: the two members, as `chat-a chat-b`. */
  readonly alert: string
  readonly until: number
  /** For an alert that was posted with its start. */
  readonly startsAt?: number | undefined
}

export interface AnswerRule {
  readonly receiver: string
  readonly kind?: Integration['kind'] | undefined
  readonly member?: number | undefined
  readonly with: Answer
}

/** A request to a receiver. */
export interface Message {
  readonly at: number
  readonly member: number
  /** The receiver and the kind of its integration: `pager/webhook`. */
  readonly endpoint: string
  /** If that receiver is a rota: the one of `people` to whom the message has gone. */
  readonly person?: string
  /** The same for all messages of one group to one person. */
  readonly key: string
  /** For a pager: the key under which it files the message, whoever that is for. */
  readonly incident?: string
  /** Whether the service takes the message as a whole for firing. */
  readonly isFiring: boolean
  /** The names of the alerts, without the summary of a digest. */
  readonly firing: readonly string[]
  readonly resolved: readonly string[]
  /** Whether the message says that it has left alerts out. */
  readonly isCut?: boolean
  /** The alerts of which it says that they were acknowledged. */
  readonly acknowledged: readonly string[]
  /** The id in its link to acknowledge. */
  readonly link?: string | undefined
  readonly isDigest: boolean
  readonly isFallback: boolean
  /** The receiver from which the message says that it was escalated. */
  readonly escalatedFrom?: string | undefined
  /** For a reminder: the silence, and the end that it announces. */
  readonly reminder?: { readonly id: string; readonly until: number }
  readonly answer: Answer
  /** When the sender learnt that the message was accepted. Undefined if it never did. */
  confirmedAt?: number
}

/** What a member that is ready has shown through its API. */
export interface Look {
  readonly at: number
  readonly member: number
  readonly firing: readonly string[]
  /** The alerts that active silences name. */
  readonly silenced: readonly string[]
  /** The ids of active silences that have lost the option with which they were created. */
  readonly withoutOption: readonly string[]
}

/** When the page has said that the receiver of a group is notified next. */
export interface Countdown {
  readonly askedAt: number
  readonly member: number
  readonly receiver: string
  readonly alerts: readonly string[]
  readonly at: number
}

/** What the page of a link to acknowledge has shown. */
export interface LinkPage {
  readonly askedAt: number
  readonly member: number
  /** The last message with the link. */
  readonly message: Message
  readonly alerts: readonly string[]
  readonly notified: readonly { readonly receiver: string; readonly at?: number }[]
}

export interface HistoryEntry {
  readonly at: number
  readonly kind: string
  readonly endpoint: string
  readonly alerts: readonly string[]
  readonly isSentByOther: boolean
  readonly text: string
}

/**
 * What a member has answered when it was asked about an alert. The fields of the answer are those of the HTTP API's
 * reference.
 */
export interface Explanation {
  readonly askedAt: number
  readonly at: number
  readonly member: number
  readonly alert: string
  readonly answer: {
    readonly summary: string
    readonly state: string
    readonly assumes?: string
    readonly outcomes: readonly Outcome[]
  }
}

export interface Outcome {
  readonly receiver: string
  readonly integration?: { readonly name: string; readonly index: number }
  readonly fallbackFor?: string
  readonly escalatedFrom?: string
  readonly state: string
  readonly at?: string
  readonly cause?: string
  readonly notifiedAt?: string
  readonly suppression?: { readonly reason: string }
  readonly next?: { readonly event: string; readonly at?: string }
  readonly text: string
}

/** Returns how the oracle names an integration of the API. */
export function endpointOf({ receiver, integration }: Pick<Outcome, 'receiver' | 'integration'>): string {
  return splitAddress(`${receiver}/${integration?.name}${integration?.index === 1 ? '2' : ''}`).endpoint
}

/**
 * To most checks, all members of a rota are one receiver: `chat-a/webhook` is the person `a` at the endpoint
 * `chat/webhook`.
 */
export function splitAddress(address: string): { readonly endpoint: string; readonly person: string | undefined } {
  return { endpoint: address.replace(/-\w\//, '/'), person: /-(\w)\//.exec(address)?.[1] }
}

/** Whether an event may change who is on call, or when a route is muted. */
export function isChangeOfDuty(event: TraceEvent): boolean {
  return event.type === 'reloaded' || (event.type === 'accepted' && event.kind === 'override')
}

export function isAccepted({ answer }: Message): boolean {
  return answer === 200 || answer === 'slow'
}

/** Whether the service may have handled a message that it has not accepted. */
export function isInDoubt({ answer }: Message): boolean {
  return answer === 'hang' || answer === 504
}

/** How long after a partition has healed the members must have each other's state. */
export const healingTime = 20_000

/** Describes a message in a line: `10m0s pager/webhook digest: DiskFull, CertExpiry resolved`. */
export function describeMessage(message: Message, { start }: Pick<Trace, 'start'>): string {
  const { at, endpoint, firing, resolved, isDigest, isFallback, isFiring, answer } = message
  const kind = `${message.escalatedFrom ? ` from ${message.escalatedFrom}` : ''}${isFallback ? ' fallback' : ''}${isDigest ? ` digest${isFiring ? '' : ' resolved'}` : ''}`
  const names = [...firing, ...resolved.map((name) => `${name} resolved`)].join(', ')
  return `${describeTime(at - start)} ${endpoint}${message.person ? ` (${message.person})` : ''}${kind}${names && `: ${names}`}${answer === 200 ? '' : ` (${answer})`}`
}

export function describeTime(milliseconds: number): string {
  const seconds = Math.floor(milliseconds / 1000)
  const hours = Math.floor(seconds / 3600)
  return `${hours > 0 ? `${hours}h` : ''}${Math.floor(seconds / 60) % 60}m${seconds % 60}s`
}
