// Separates the entries of a history into what happened to the server, and what the server sent.

import { groupKeyFor } from '../../../alerting/dispatch/group.ts'
import { groupLabelsFor, matchRoutes, type Route } from '../../../alerting/routing/route.ts'
import type { LabelSet } from '../../../model/labels/label-set.ts'
import type { Instant } from '../../../model/time/instant.ts'
import { isEarlyAcknowledgement } from '../../history/early-acknowledgement.ts'
import { never, type SimulatedAlert, type SimulatedSilence } from '../simulated-server.ts'
import type { ReplayEntries, ReplayEntry } from './read-entries.ts'

/** One time that an alert fired, from its arrival to its end. */
export interface Episode extends Omit<SimulatedAlert, 'endsAt'> {
  readonly id: number
  /** When the alert is posted to the simulated server. */
  at: Instant
  /** When it expired. `never` if a client resolved it, or if it is still firing. */
  endsAt: Instant
  /** When it resolved or expired. */
  endedAt: Instant
}

/** Something that happened to the server. */
export type ReplayEvent = { readonly at: Instant } & (
  | { readonly episode: Episode; readonly endsAt: Instant }
  | { readonly silence: SimulatedSilence }
  | { readonly acknowledged: LabelSet; readonly endsAt: Instant }
  | { readonly noLongerAcknowledged: LabelSet }
)

/** A notification that was sent, or would have been. */
export interface ComparedNotification {
  readonly at: Instant
  readonly receiver: string
  readonly integration: string
  readonly firing: readonly Episode[]
  readonly resolved: readonly Episode[]
}

export interface Recording {
  readonly start: Instant
  /** In order, like `sent`. */
  readonly events: readonly ReplayEvent[]
  readonly sent: readonly ComparedNotification[]
  /** Whether alerts were already firing at the start. */
  readonly hasOlderAlerts: boolean
}

/**
 * @param groups which groups the simulated configuration forms, and until when the arrival of their alerts may be
 * postponed
 */
export function recordingOf({ start, initial, entries }: ReplayEntries, groups: GroupAlignment): Recording {
  const builder = new RecordingBuilder(start)
  const { acknowledgements = [], others = [] } = Object.groupBy(initial, ({ kind }) =>
    kind === 'alert acknowledged' ? 'acknowledgements' : 'others',
  )
  for (const entry of others) builder.addInitial(entry)
  // An acknowledgement needs its alert, so these come last.
  for (const entry of acknowledgements) builder.add({ ...entry, at: start })
  for (const entry of entries) builder.add(entry)
  return builder.finish(groups)
}

class RecordingBuilder {
  readonly #start: Instant
  /** The arrival and the end of an episode are only known later, so the events are made at the end. */
  readonly #events: (() => ReplayEvent)[] = []
  readonly #sent: ComparedNotification[] = []
  readonly #latest = new Map<LabelSet, Episode>()
  readonly #silences = new Set<string>()
  /** The episodes that began before the start. */
  readonly #older = new Set<Episode>()
  readonly #episodes: Episode[] = []
  /** The acknowledgements of alerts that did not fire. */
  readonly #early = new Map<LabelSet, ReplayEntry>()

  constructor(start: Instant) {
    this.#start = start
  }

  addInitial(entry: ReplayEntry): void {
    if (entry.silence !== undefined) this.#setSilence(entry.silence, this.#start)
    for (const labels of entry.alerts) this.#older.add(this.#fire(labels, { ...entry, at: this.#start }))
  }

  add(entry: ReplayEntry): void {
    const { kind, at, silence } = entry
    if (silence !== undefined)
      this.#setSilence(silence, kind === 'silence created' || this.#silences.has(silence.id) ? at : this.#start)
    else if (kind === 'notification sent') this.#addSent(entry)
    else if (kind === 'alert acknowledged' || kind === 'acknowledgement ended')
      for (const labels of entry.alerts) this.#changeAcknowledgement(labels, entry)
    else if (kind === 'alert firing') for (const labels of entry.alerts) this.#fire(labels, entry)
    else if (kind === 'alert resolved' || kind === 'alert expired')
      for (const labels of entry.alerts) this.#end(labels, entry)
  }

  finish(groups: GroupAlignment): Recording {
    alignGroups({ episodes: this.#episodes, older: this.#older, sent: this.#sent }, groups)
    const events = this.#events.map((make) => make()).sort((a, b) => a.at - b.at)
    return { start: this.#start, events, sent: this.#sent, hasOlderAlerts: this.#older.size > 0 }
  }

  #setSilence(silence: SimulatedSilence, at: Instant): void {
    this.#silences.add(silence.id)
    this.#events.push(() => ({ at, silence }))
  }

  #changeAcknowledgement(labels: LabelSet, entry: ReplayEntry): void {
    const { kind, at, endsAt } = entry
    const episode = this.#latest.get(labels)
    if (kind === 'alert acknowledged' && episode?.endedAt !== never) this.#early.set(labels, entry)
    else this.#early.delete(labels)
    if (episode === undefined) return
    const change = kind === 'alert acknowledged' ? { acknowledged: labels, endsAt } : { noLongerAcknowledged: labels }
    this.#events.push(() => ({ at: Math.max(at, episode.at), ...change }))
  }

  #open(labels: LabelSet, { at, startsAt, annotations }: ReplayEntry): Episode {
    const episode = { id: this.#events.length, labels, annotations, at, startsAt, endsAt: never, endedAt: never }
    this.#latest.set(labels, episode)
    this.#episodes.push(episode)
    return episode
  }

  #fire(labels: LabelSet, entry: ReplayEntry): Episode {
    const episode = this.#open(labels, entry)
    this.#events.push(() => ({ at: episode.at, episode, endsAt: episode.endsAt }))
    const early = this.#early.get(labels)
    this.#early.delete(labels)
    if (early && isEarlyAcknowledgement(early.at, entry.at)) this.#changeAcknowledgement(labels, early)
    return episode
  }

  #end(labels: LabelSet, entry: ReplayEntry): void {
    const { kind, at, endsAt } = entry
    const known = this.#latest.get(labels)
    if (kind === 'alert expired') {
      if (known?.endedAt === never) Object.assign(known, { endsAt, endedAt: at })
      return
    }
    const episode = known?.endedAt === never ? known : this.#open(labels, entry)
    episode.endedAt = at
    this.#events.push(() => ({ at: Math.max(at, episode.at), episode, endsAt }))
  }

  #addSent(entry: ReplayEntry): void {
    const { at, receiver, integration } = entry
    const episodes = entry.alerts.flatMap((labels) => this.#latest.get(labels) ?? [])
    const { firing = [], resolved = [] } = Object.groupBy(episodes, ({ endedAt }) =>
      endedAt === never ? 'firing' : 'resolved',
    )
    this.#sent.push({ at, receiver, integration, firing, resolved })
  }
}

interface GroupAlignment {
  /** The root of the route tree. */
  readonly route: Route
  readonly until: Instant
}

/**
 * The history does not have the timers of a group that was open before the start. But a new group with an old alert is
 * flushed at once. So if all its alerts arrive at the time of its first recorded notification, it is flushed and
 * repeated in step with the real group from then on.
 */
function alignGroups(
  {
    episodes,
    older,
    sent,
  }: { readonly episodes: readonly Episode[]; readonly older: ReadonlySet<Episode> } & Pick<Recording, 'sent'>,
  { route: root, until }: GroupAlignment,
): void {
  const groupsOf = ({ labels }: Episode): readonly string[] =>
    matchRoutes(root, labels).map((route) => groupKeyFor(route, groupLabelsFor(route, labels)))
  const waiting = new Set([...older].flatMap(groupsOf))
  if (waiting.size === 0) return
  const firstNotified = new Map<string, Instant>()
  for (const { at, firing } of sent.filter((notification) => notification.at < until)) {
    for (const key of firing.flatMap(groupsOf)) if (waiting.delete(key)) firstNotified.set(key, at)
  }
  for (const episode of episodes.filter(({ at }) => at < until)) {
    const times = groupsOf(episode).flatMap((key) => firstNotified.get(key) ?? [])
    if (times.length > 0) episode.at = Math.max(episode.at, Math.min(...times))
  }
}
