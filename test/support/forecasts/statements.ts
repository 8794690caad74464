// Asks Tocsin about the future in all the ways that people can, and turns each answer into a statement to check.

import { groupId } from '../../../src/alerting/escalation/escalation-records.ts'
import type { WireGroups } from '../../../src/api/tocsin/schema.ts'
import type { WireEscalation, WireLinkedGroup } from '../../../src/features/escalation/schema.ts'
import type { WireExplanation, WireOutcome } from '../../../src/features/explain/schema.ts'
import { LabelSet } from '../../../src/model/labels/label-set.ts'
import { iso, type Server, type Situation } from './situation.ts'

/** Which messages a statement is about: those with one of the alerts, on one way. */
export interface Subject {
  readonly alerts: readonly string[]
  /** The `receiver` of a step in the configuration. Undefined for the route's own receiver. */
  readonly step: string | undefined
  /** Who gets them, if the statement names someone. */
  readonly receiver?: string | undefined
}

export type Claim =
  /** The first message after `after` is sent at `at`. */
  | { readonly kind: 'next'; readonly after: number; readonly at: number; readonly isDigest?: boolean }
  /** By the time `by`, a message has been accepted. If `at` is set, the last one is accepted then. */
  | { readonly kind: 'notified'; readonly by: number; readonly at: number | undefined }
  /** A message that is no reminder is sent at `at`, or a rate limit holds it then if `mayBeHeld`. */
  | { readonly kind: 'page'; readonly at: number; readonly mayBeHeld: boolean }
  /** The statements of the kind `page` in `listed` are all pages to steps until `by`. */
  | { readonly kind: 'complete'; readonly by: number; readonly listed: readonly Page[] }
  /** No further message is accepted until `by`. */
  | { readonly kind: 'waiting'; readonly by: number }

type Source = 'explain' | 'explain --at' | 'list of steps' | 'countdown' | 'badge' | 'link'

/** `text` says what was asked and answered. */
export type Statement = Subject & Claim & { readonly source: Source; readonly text: string }

export type Page = Subject & Extract<Claim, { kind: 'page' }>

/** Returns the statements of `explain`, the countdowns of the groups, the badges and the links. */
export async function askAboutFuture(
  server: Server,
  { alerts, now, later, refusing }: Situation,
): Promise<readonly Statement[]> {
  const get = (path: string) => server.call('GET', `/api/tocsin/v1/${path}`)
  const statements: Statement[] = []
  const sayNext = (source: Source, subject: Subject, at: string | undefined) => {
    const names = subject.alerts.map((each) => nameOf(alerts, each))
    const text = `${source} of ${names}: ${subject.receiver ?? subject.step ?? 'the receiver'} at ${at}.`
    if (at !== undefined) statements.push({ ...subject, kind: 'next', after: now, at: Date.parse(at), source, text })
  }

  for (const { fingerprint } of alerts)
    for (const at of [now, ...later]) {
      const source = at === now ? 'explain' : 'explain --at'
      const query = `fingerprint=${fingerprint}${at === now ? '' : `&at=${iso(at)}`}`
      const { outcomes = [], notes = [] }: WireExplanation = await get(`explain?${query}`)
      if (at !== now) {
        const text = `explain ${nameOf(alerts, fingerprint)} at ${iso(at)}: ${notes.join(' ')}`
        for (const each of claimsAboutSteps(notes.join(' '), fingerprint, at))
          statements.push({ ...each, source: 'list of steps', text })
      }
      for (const outcome of outcomes) {
        const { receiver, rota, escalatedFrom } = outcome
        const subject = { alerts: [fingerprint], receiver, step: escalatedFrom && (rota ?? receiver) }
        const text = `explain ${nameOf(alerts, fingerprint)} at ${iso(at)}: ${outcome.text}`
        for (const claim of claimsOf(outcome, now, at)) statements.push({ ...subject, ...claim, source, text })
      }
    }
  for (const { fingerprint, next } of (await get('escalations')) as WireEscalation[])
    sayNext('badge', { alerts: [fingerprint], step: next?.receiver }, next?.at)
  for (const group of ((await get('groups')) as WireGroups).groups) {
    sayNext('countdown', { alerts: group.alerts, step: undefined }, group.nextNotification)
    const link = LabelSet.fromRecord(group.labels).fingerprint + groupId(group.groupKey, group.receiver)
    const page: WireLinkedGroup = await get(`escalations/group?id=${link}`)
    const { next } = page
    // The page assumes that a failing receiver accepts its next attempt.
    if (refusing === undefined) statements.push(...claimsAboutAcknowledgement(page))
    sayNext('link', { alerts: group.alerts, step: next?.receiver, receiver: next?.onCall ?? next?.receiver }, next?.at)
  }
  return statements
}

/** Says who gets the alert whose acknowledgement ends first, and that no one else on its route does before. */
function claimsAboutAcknowledgement({ alerts, afterAcknowledgement }: WireLinkedGroup): readonly Statement[] {
  const audible = alerts.filter(({ isSuppressed }) => !isSuppressed)
  const [first] = (audible.length > 0 ? audible : alerts)
    .flatMap(({ fingerprint, acknowledgedUntil: end }) => (end ? { fingerprint, end: Date.parse(end) } : []))
    .sort((one, other) => one.end - other.end)
  if (first === undefined || afterAcknowledgement === undefined) return []
  const { receiver, at } = afterAcknowledgement
  const text = `link: after the acknowledgement ends at ${iso(first.end)}, ${receiver} at ${at}.`
  const claim = { kind: 'next', after: first.end - 1, at: Date.parse(at), source: 'link', text } as const
  return [receiver, undefined].map((each) => ({
    ...claim,
    alerts: [first.fingerprint],
    step: undefined,
    receiver: each,
  }))
}

function* claimsOf({ state, at, next }: WireOutcome, now: number, asked: number): Generator<Claim> {
  // At any time, the row of a step that is still to come says when it is due.
  const isStepAhead = next?.event === 'escalation'
  if (next?.at !== undefined)
    yield { kind: 'next', after: isStepAhead ? now : asked, at: Date.parse(next.at), isDigest: next.event === 'digest' }
  if (asked === now || isStepAhead) return
  if (state === 'notified') yield { kind: 'notified', by: asked, at: at === undefined ? undefined : Date.parse(at) }
  if (state === 'waiting') yield { kind: 'waiting', by: asked }
}

function claimsAboutSteps(notes: string, alert: string, asked: number): readonly (Subject & Claim)[] {
  const [list = ''] = /By \S+, it escalates .*?Z\./.exec(notes) ?? []
  const listed = Array.from(
    list.matchAll(/to (\w+)(?: for (\w+))? at (\S+Z)/g),
    ([, receiver, rota, at = '']): Page => {
      const mayBeHeld = notes.includes(`The rate limit of ${receiver} may delay`)
      return { kind: 'page', alerts: [alert], receiver, step: rota ?? receiver, at: Date.parse(at), mayBeHeld }
    },
  )
  const by = notes.includes('More steps') ? (listed.at(-1)?.at ?? 0) - 1 : asked
  return [...listed, { kind: 'complete', alerts: [alert], step: undefined, by, listed }]
}

function nameOf(alerts: readonly LabelSet[], fingerprint: string) {
  return alerts.find((each) => each.fingerprint === fingerprint)?.get('alertname')
}
