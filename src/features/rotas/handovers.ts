// Finds what is open in a rota, for whoever takes it over: the alerts that fire, who has acknowledged them, and the
// silences that end during the shift.

import type { Route } from '../../alerting/routing/route.ts'
import { isoTime } from '../../api/tocsin/iso-time.ts'
import { defineRoute, type TocsinRoute } from '../../api/tocsin/tocsin-route.ts'
import * as w from '../../api/wire.ts'
import type { Acknowledgement } from '../../model/acknowledgement.ts'
import { type Alert, isResolvedAt } from '../../model/alert.ts'
import { alertNameLabel } from '../../model/labels/label-set.ts'
import { NameSummarizer } from '../../model/labels/name-summary.ts'
import { oneLine } from '../../model/message/shorten.ts'
import { severityRank } from '../../model/severity.ts'
import type { Silence } from '../../model/silence.ts'
import type { Instant } from '../../model/time/instant.ts'
import { runWithinBudget } from '../../platform/event-loop/chunked.ts'
import type { Services } from '../feature.ts'
import { WireHandover } from './schema.ts'

/** How many names and silences of a rota are listed, and how many acknowledgements of a name or names of a silence. */
const maxListed = 50
const maxEach = 5

const maxCommentLength = 1000

export type HandoverSources = Pick<Services, 'clock' | 'coordinator' | 'silences'>

/** The alerts with one name. */
class Name {
  readonly alerts: NameSummarizer
  /** By author and note. */
  readonly answers = new Map<string, Acknowledgement & { readonly count: number }>()
  since: Instant = Number.POSITIVE_INFINITY
  rank = Number.POSITIVE_INFINITY

  constructor({ labels }: Alert) {
    this.alerts = new NameSummarizer(labels)
  }

  add({ labels, startsAt, updatedAt }: Alert, answer?: Acknowledgement): void {
    this.alerts.add(labels)
    // A client that sends an end but no start gives its alert a start in the future.
    this.since = Math.min(this.since, startsAt.at, updatedAt.at)
    this.rank = Math.min(this.rank, severityRank(labels))
    if (answer === undefined) return
    const key = `${answer.createdBy}\n${answer.comment}`
    const known = this.answers.get(key)
    const latest = known && known.createdAt > answer.createdAt ? known : answer
    this.answers.set(key, { ...latest, count: (known?.count ?? 0) + 1 })
  }
}

type Names = Map<string, Name>

/** GET /api/tocsin/v1/handovers. */
export function handoversRoute(sources: HandoverSources & Pick<Services, 'scheduler'>): TocsinRoute {
  return defineRoute({
    method: 'GET',
    path: '/handovers',
    permission: 'read',
    summary: 'List what is open in each rota',
    responses: { 200: { description: 'One item for each rota', schema: w.list(WireHandover) } },
    async handle() {
      const budget = sources.scheduler.startJob()
      const json: WireHandover[] = []
      for (const rota of sources.coordinator.rotas.all.keys())
        json.push(await runWithinBudget(findHandover(rota, sources), budget))
      return { json }
    },
  })
}

/** Returns what is open now. Yields after each alert. */
export function* findHandover(
  rota: string,
  { clock, coordinator, silences }: HandoverSources,
): Generator<void, WireHandover, void> {
  const now = clock.now()
  const { dispatcher, inhibitor, receiverLabels } = coordinator.current
  const shiftEnd = coordinator.rotas.dutyAt(rota, now)?.endsAt ?? now
  const names: Names = new Map()
  const hidden = new Map<Silence, Names>()
  const seen = new Set<string>()
  let suppressed = 0
  const groups = [...dispatcher.groups()].filter(({ route }) => leadsTo(route, rota))
  yield
  for (const { route, alerts } of groups) {
    for (const alert of alerts) {
      yield
      const { labels } = alert
      if (isResolvedAt(alert, now) || seen.has(labels.fingerprint)) continue
      seen.add(labels.fingerprint)
      const silencing = silences.silencedBy(labels, now, receiverLabels.get(route.receiver))
      for (const silence of silencing.flatMap((id) => silences.get(id) ?? []))
        if (silence.endsAt.at < shiftEnd) hidden.set(silence, withAlert(hidden.get(silence), alert))
      const answer = coordinator.acknowledgements.find(labels.fingerprint)
      // Whoever works on an alert often silences it too. The note must still reach the next person.
      if (answer || (silencing.length === 0 && inhibitor.inhibitedBy(labels, now).length === 0))
        withAlert(names, alert, answer)
      else suppressed++
    }
  }
  const ending = [...hidden].sort(([one], [other]) => one.endsAt.at - other.endsAt.at)
  return {
    rota,
    alertCount: seen.size - suppressed,
    suppressedCount: suppressed,
    nameCount: names.size,
    names: mostImportant(names).slice(0, maxListed).map(wireName),
    silenceCount: ending.length,
    silences: ending.slice(0, maxListed).map(([{ id, createdBy, comment, endsAt }, own]) => ({
      id,
      createdBy,
      comment: oneLine(comment, maxCommentLength),
      endsAt: endsAt.text,
      nameCount: own.size,
      names: mostImportant(own)
        .slice(0, maxEach)
        .map(({ alerts }) => alerts.summary),
    })),
  }
}

function leadsTo({ receiver, escalate }: Route, rota: string): boolean {
  return receiver === rota || escalate.some((step) => step.receiver === rota)
}

function withAlert(names: Names | undefined, alert: Alert, answer?: Acknowledgement): Names {
  const alertname = alert.labels.get(alertNameLabel)
  const name = names?.get(alertname) ?? new Name(alert)
  name.add(alert, answer)
  return (names ?? new Map()).set(alertname, name)
}

/** Acknowledged names come first, and then the most severe. Among those the oldest, which is often the cause. */
function mostImportant(names: Names): readonly Name[] {
  const isOpen = ({ answers }: Name): number => Number(answers.size === 0)
  return [...names.values()].sort((a, b) => isOpen(a) - isOpen(b) || a.rank - b.rank || a.since - b.since)
}

function wireName({ alerts, answers, since }: Name): WireHandover['names'][number] {
  const isBare = ({ comment }: Acknowledgement): number => Number(comment.trim() === '')
  const sorted = [...answers.values()].sort((a, b) => isBare(a) - isBare(b) || b.createdAt - a.createdAt)
  return {
    ...alerts.summary,
    since: isoTime(since),
    acknowledgedCount: sorted.reduce((sum, { count }) => sum + count, 0),
    acknowledgements: sorted.slice(0, maxEach).map(({ createdBy, comment, createdAt, endsAt, count }) => ({
      createdBy,
      comment,
      createdAt: isoTime(createdAt),
      ...(endsAt !== undefined && { endsAt: isoTime(endsAt) }),
      count,
    })),
  }
}
