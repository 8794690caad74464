// Holds the groups in the order of GET /alerts/groups, each with its alerts in chunks. The chunks are cached, because
// most groups do not change between two responses.

import { goJsonLabels, goJsonString } from '../../formats/go/json.ts'
import { compareUtf8 } from '../../formats/go/text/compare-utf8.ts'
import type { LabelSet } from '../../model/labels/label-set.ts'
import { mergeWithinBudget, sortWithinBudget } from '../../platform/event-loop/sort-within-budget.ts'
import type { TimeBudget } from '../../platform/event-loop/time-budget.ts'
import type { GroupView } from '../api-deps.ts'
import type { BodyPart } from '../response/chunk-buffer.ts'
import type { AlertCache } from './alert-cache.ts'
import { AlertChunk } from './alert-chunk.ts'
import { type CachedAlert, compareCachedAlerts } from './cached-alert.ts'

/** The current state of a group, with the source of its chunks. */
export interface ListedGroup {
  readonly group: GroupView
  readonly chunks: GroupChunks
}

export interface GroupChunks {
  /** Returns the current alerts of the group, in the order of notifications. */
  of(group: GroupView, budget: TimeBudget): Promise<Iterable<AlertChunk>>
  /** Returns the result of `groupFooter`. */
  footer(group: GroupView): BodyPart
}

export class ChunksByGroup {
  readonly #alerts: AlertCache
  /** The groups of the last response, in the order of that response. */
  #groups: readonly ListedGroup[] = []

  constructor(alerts: AlertCache) {
    this.#alerts = alerts
  }

  /** Returns the groups sorted by labels, then by receiver. Follows Groups in Alertmanager's dispatch/dispatch.go. */
  async sort(groups: readonly GroupView[], budget: TimeBudget): Promise<readonly ListedGroup[]> {
    const open = new Map<object, GroupView>()
    for (const group of groups) {
      if (budget.countItem()) await budget.yield()
      open.set(group.identity, group)
    }
    const known: ListedGroup[] = []
    for (const { group: previous, chunks } of this.#groups) {
      if (budget.countItem()) await budget.yield()
      const group = open.get(previous.identity)
      // A reload can change the receiver of a group, and with it the group's place in the order.
      if (group?.receiver !== previous.receiver) continue
      known.push({ group, chunks })
      open.delete(group.identity)
    }
    const added: ListedGroup[] = []
    for (const group of open.values()) {
      if (budget.countItem()) await budget.yield()
      added.push({ group, chunks: new CachedGroupChunks(this.#alerts) })
    }
    this.#groups = await mergeWithinBudget(known, await sortWithinBudget(added, compareGroups, budget), {
      compare: compareGroups,
      budget,
    })
    return this.#groups
  }
}

/** Compares groups for their order in GET /alerts/groups. */
export function compareGroups({ group: a }: ListedGroup, { group: b }: ListedGroup): number {
  return a.labels.compare(b.labels) || compareUtf8(a.receiver, b.receiver)
}

class CachedGroupChunks implements GroupChunks {
  readonly #alerts: AlertCache
  #sorted: readonly CachedAlert[] = []
  #chunks: readonly AlertChunk[] = []
  /** The `version` of the group and the `deletions` of the alert cache when the chunks were created. */
  #groupVersion = -1
  #deletions = -1
  #footer: { readonly routeLabels: LabelSet; readonly bytes: Buffer } | undefined

  constructor(alerts: AlertCache) {
    this.#alerts = alerts
  }

  async of(group: GroupView, budget: TimeBudget): Promise<readonly AlertChunk[]> {
    const isCurrent = this.#groupVersion === group.version && this.#deletions === this.#alerts.deletions
    if (!isCurrent) await this.#refresh(group, budget)
    return this.#chunks
  }

  async #refresh(group: GroupView, budget: TimeBudget): Promise<void> {
    const { version } = group
    const { deletions } = this.#alerts
    const present = new Set<CachedAlert>()
    for (const alert of [...group.alerts()]) {
      present.add(this.#alerts.find(alert))
      if (budget.countItem()) await budget.yield()
    }
    const known = this.#sorted.filter((alert) => present.delete(alert))
    const added = await sortWithinBudget([...present], compareCachedAlerts, budget)
    this.#sorted = await mergeWithinBudget(known, added, { compare: compareCachedAlerts, budget })
    this.#chunks = splitIntoChunks(this.#sorted, this.#chunks)
    this.#groupVersion = version
    this.#deletions = deletions
  }

  footer(group: GroupView): Buffer {
    if (!this.#footer?.routeLabels.equals(group.routeLabels)) {
      const text = groupFooter(group)
      // `Buffer.from` would return a slice of Node.js' pool, and keep all of its 64 KiB for as long as the group is
      // open.
      this.#footer = { routeLabels: group.routeLabels, bytes: Buffer.alloc(Buffer.byteLength(text), text) }
    }
    return this.#footer.bytes
  }
}

/** Returns the end of a group's JSON, which follows the list of alerts. */
export function groupFooter({ labels, receiver, routeLabels }: GroupView): string {
  return `],"labels":${goJsonLabels(labels)},"receiver":{"name":${goJsonString(receiver)}},"routeLabels":${goJsonLabels(routeLabels)}}`
}

/**
 * Splits sorted alerts into chunks of about 64 alerts. Reuses each old chunk that has exactly the same alerts. Whether
 * a chunk ends at an alert depends only on the fingerprint of that alert. A new alert therefore changes only its own
 * chunk.
 */
function splitIntoChunks(alerts: readonly CachedAlert[], old: readonly AlertChunk[]): readonly AlertChunk[] {
  const oldByFirstAlert = new Map(old.map((chunk) => [chunk.alerts[0], chunk]))
  const chunks: AlertChunk[] = []
  let start = 0
  for (const [index, alert] of alerts.entries()) {
    if (!isBoundary(alert) && index < alerts.length - 1) continue
    const content = alerts.slice(start, index + 1)
    const candidate = oldByFirstAlert.get(content[0])
    chunks.push(candidate !== undefined && hasAlerts(candidate, content) ? candidate : new AlertChunk(content))
    start = index + 1
  }
  // The copy has no spare capacity.
  return chunks.slice()
}

/** True if a chunk ends at this alert, which is the case for about one alert in 64. */
function isBoundary({ alert }: CachedAlert): boolean {
  return /[048c]0$/.test(alert.labels.fingerprint)
}

function hasAlerts({ alerts }: AlertChunk, expected: readonly CachedAlert[]): boolean {
  return alerts.length === expected.length && alerts.every((alert, i) => alert === expected[i])
}
