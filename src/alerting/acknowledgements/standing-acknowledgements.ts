// Answers that apply to alerts that begin to fire later. There are two kinds: the acknowledgement of a whole group
// covers the alerts that join it, and on a route that escalates, the acknowledgement of an alert outlasts every gap
// that the escalation timer outlasts.

import { hash } from 'node:crypto'
import * as v from 'valibot'
import { isJsonObject } from '../../formats/go/json-object.ts'
import type { Acknowledgement } from '../../model/acknowledgement.ts'
import type { LabelSet } from '../../model/labels/label-set.ts'
import { levelOf, rankOfValue } from '../../model/severity.ts'
import type { Instant } from '../../model/time/instant.ts'
import type { Clock } from '../../platform/event-loop/clock.ts'
import type { RecordCollection, RecordWrite } from '../../platform/records/record-collection.ts'
import type { RecordStore } from '../../platform/records/record-store.ts'
import { decoderOf, storedInstant, storedInstantOrNone } from '../../platform/records/stored-fields.ts'
import { groupLabelsFor, type Route } from '../routing/route.ts'

/** An acknowledgement without its alert. */
export type Answer = Omit<Acknowledgement, 'alertStartsAt'>

/** The names of the fields must not change, because they are stored. */
interface Standing {
  readonly answer: Answer
  /** An alert that begins to fire at this time or later is not covered. */
  readonly until: Instant
  /** For a group: the values of the label `severity` among the acknowledged alerts. */
  readonly severities?: readonly string[]
  /** For a group whose author has bounds: a covered alert must have all labels of one of these sets. */
  readonly within?: readonly Readonly<Record<string, string>>[]
}

export interface StandingSources {
  readonly clock: Clock
  readonly records: RecordStore
  /** Returns the routes that an alert matches, and those of them that have steps. */
  readonly routesOf: (labels: LabelSet) => { readonly all: readonly Route[]; readonly escalating: readonly Route[] }
}

export class StandingAcknowledgements {
  readonly #sources: StandingSources
  /** By the fingerprint of an alert, or by the result of `#groupsId`. */
  readonly #records: RecordCollection<Standing>

  constructor(sources: StandingSources) {
    this.#sources = sources
    this.#records = sources.records.collection<Standing>({
      name: 'standing acknowledgements',
      decode: decoderOf(storedStanding),
    })
  }

  /** Returns the answer that covers an alert that begins to fire now. */
  find(labels: LabelSet): Answer | undefined {
    if (this.#records.isEmpty) return undefined
    const own = this.#records.get(labels.fingerprint)
    if (own !== undefined) return own.answer
    const group = this.#records.get(this.#groupsId(labels))
    return group && covers(group, labels) ? group.answer : undefined
  }

  /**
   * Keeps the acknowledgement of an alert that resolved at `since`, for as long as a gap only pauses one of its
   * escalations.
   */
  keepDuringGap(labels: LabelSet, { alertStartsAt: _, ...answer }: Acknowledgement, since: Instant): void {
    const gaps = this.#sources.routesOf(labels).escalating.map(({ groupInterval }) => since + groupInterval)
    const until = Math.min(Math.max(...gaps), answer.endsAt ?? Number.POSITIVE_INFINITY)
    const known = this.#records.get(labels.fingerprint)
    const isKnown = known?.answer.createdAt === answer.createdAt && known.until >= until
    if (until > this.#sources.clock.now() && !isKnown) void this.#set(labels.fingerprint, { answer, until })
  }

  /**
   * Lets an answer cover the alerts that join the groups of these alerts, until `endsAt`.
   * @param boundLabels the names of the labels in the author's bounds. A covered alert has the same values as one of
   * `alerts`.
   */
  coverGroups(
    alerts: readonly LabelSet[],
    answer: Answer & { readonly endsAt: Instant },
    boundLabels: readonly string[],
  ): readonly RecordWrite[] {
    return Array.from(
      Map.groupBy(alerts, (labels) => this.#groupsId(labels)),
      ([id, own]) => {
        const known = this.#records.get(id)
        // A client may send the alerts of a large group in several requests.
        const earlier =
          known?.until === answer.endsAt && known.answer.createdBy === answer.createdBy ? known : undefined
        const sets = own.map((labels) => Object.fromEntries(boundLabels.map((name) => [name, labels.get(name)])))
        return this.#set(id, {
          answer,
          until: answer.endsAt,
          severities: [...new Set([...(earlier?.severities ?? []), ...own.map((labels) => labels.get('severity'))])],
          within: [...new Map([...(earlier?.within ?? []), ...sets].map((set) => [JSON.stringify(set), set])).values()],
        })
      },
    )
  }

  /** Whether the alerts that join the groups of this alert are covered. */
  coversGroupsOf(labels: LabelSet): boolean {
    const group = this.#records.isEmpty ? undefined : this.#records.get(this.#groupsId(labels))
    return group !== undefined && covers(group, labels)
  }

  /** Ends whatever would cover this alert, except answers that were given after `basedOn`. */
  end(labels: LabelSet, basedOn: Instant = Number.POSITIVE_INFINITY): readonly RecordWrite[] {
    const ids = [labels.fingerprint, ...(this.coversGroupsOf(labels) ? [this.#groupsId(labels)] : [])]
    const isNewer = (id: string): boolean => (this.#records.get(id)?.answer.createdAt ?? 0) > basedOn
    return ids.filter((id) => !isNewer(id)).map((id) => this.#records.delete(id))
  }

  #set(id: string, standing: Standing): RecordWrite {
    return this.#records.set(id, standing, { expiresAt: standing.until })
  }

  /**
   * Identifies the groups of an alert: those on routes that escalate, or else all. An alert is covered only if it has
   * the same groups. Otherwise, a broad group for a chat could stop the escalation of another team.
   */
  #groupsId(labels: LabelSet): string {
    const { all, escalating } = this.#sources.routesOf(labels)
    const groups = (escalating.length > 0 ? escalating : all).map(
      (route) => `${route.receiver}:${route.key}:${groupLabelsFor(route, labels)}`,
    )
    return `group ${hash('sha256', JSON.stringify(groups.sort())).slice(0, 32)}`
  }
}

/** A value covers itself and the lower severities. One that Tocsin does not know may be the worst, or the least. */
function covers({ severities: values = [], within = [] }: Standing, labels: LabelSet): boolean {
  const own = labels.get('severity')
  const isKnown = (value: string): boolean => levelOf(rankOfValue(value)) !== 'other'
  const isCovered = (value: string): boolean =>
    value === own || (isKnown(own) && isKnown(value) && rankOfValue(value) < rankOfValue(own))
  return (
    values.some(isCovered) &&
    within.some((set) => Object.entries(set).every(([name, value]) => labels.get(name) === value))
  )
}

/** The fields of a stored `Answer`. */
export const answerFields = {
  createdBy: v.string(),
  comment: v.string(),
  createdAt: storedInstant,
  endsAt: storedInstantOrNone,
}

const storedStanding = v.object({
  answer: v.object(answerFields),
  until: storedInstant,
  severities: v.optional(v.array(v.string()), []),
  within: v.optional(v.array(v.custom<Record<string, string>>(isJsonObject)), []),
})
