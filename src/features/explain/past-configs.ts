// Decodes the configurations of earlier times, which the history stores without their secrets.

import { decodeAlertRules, type PastRules, type RuleOptions } from '../../alerting/config/alert-rules.ts'
import { groupKeyFor } from '../../alerting/dispatch/group.ts'
import {
  type ExplainedGroup,
  type ExplainedSuppression,
  hypotheticalAlert,
  locateSuppression,
} from '../../alerting/explain/explain-alert.ts'
import { Inhibitor } from '../../alerting/inhibition/inhibitor.ts'
import { groupLabelsFor, matchRoutes, type Route } from '../../alerting/routing/route.ts'
import { type RouteTrace, traceRoutes } from '../../alerting/routing/trace-routes.ts'
import type { LabelSet } from '../../model/labels/label-set.ts'
import type { Instant } from '../../model/time/instant.ts'
import { runChunked } from '../../platform/event-loop/chunked.ts'
import type { HistoryStore, StoredConfig } from '../history/history-entry.ts'

/** How an alert was routed by the configuration that was in force at a time in the past. */
export interface PastRouting {
  readonly config: Pick<StoredConfig, 'at' | 'file'>
  readonly routes: RouteTrace
  /** The groups to which the alert belonged while it was firing. */
  readonly groups: readonly Pick<ExplainedGroup, 'route' | 'groupKey' | 'labels'>[]
  /** The names of the receivers that had no integrations. */
  readonly emptyReceivers: ReadonlySet<string>
  /**
   * Adds to a suppression of that time which inhibition rule applied, or until when the time intervals muted the group.
   */
  locate(
    suppression: ExplainedSuppression,
    context: { readonly route: Route; readonly source: LabelSet | undefined },
  ): ExplainedSuppression
}

export class PastConfigs {
  readonly #history: Pick<HistoryStore, 'configAt'>
  readonly #options: Omit<RuleOptions, 'file'>
  /** The last decoded configuration. Explanations for the same time need it again. */
  #last: { readonly hash: number; readonly rules: PastRules | undefined } | undefined

  constructor(history: Pick<HistoryStore, 'configAt'>, options: Omit<RuleOptions, 'file'>) {
    this.#history = history
    this.#options = options
  }

  /** Routes an alert by the configuration that was in force at `at`. Undefined if that configuration is unknown. */
  async route(labels: LabelSet, at: Instant): Promise<PastRouting | undefined> {
    const config = await this.#history.configAt(at)
    if (config === undefined) return undefined
    const { file, hash, text } = config
    if (this.#last?.hash !== hash) {
      this.#last = { hash, rules: await runChunked(decodeAlertRules(text, { ...this.#options, file })) }
    }
    const { rules } = this.#last
    if (rules === undefined) return undefined
    return {
      config,
      emptyReceivers: rules.emptyReceivers,
      routes: traceRoutes(rules.route, labels),
      groups: matchRoutes(rules.route, labels).map((route) => {
        const groupLabels = groupLabelsFor(route, labels)
        return { route, labels: groupLabels, groupKey: groupKeyFor(route, groupLabels) }
      }),
      locate(suppression, { route, source }) {
        const inhibitor = new Inhibitor(rules.inhibitRules)
        if (source !== undefined) inhibitor.alertChanged(hypotheticalAlert(source, at), at)
        return locateSuppression(suppression, { labels, route, rules, inhibitor, now: at, at })
      },
    }
  }
}
