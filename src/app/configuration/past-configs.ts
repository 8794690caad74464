// Decodes the configurations of earlier times, which the history stores without their secrets.

import type { PastRouting } from '../../api/api-deps.ts'
import { decodeAlertRules, type PastRules, type RuleOptions } from '../../config/alert-rules.ts'
import { runChunked } from '../../event-loop/chunked.ts'
import type { HistoryStore } from '../../history/history-entry.ts'
import type { LabelSet } from '../../model/labels/label-set.ts'
import type { Instant } from '../../model/time/instant.ts'
import { routePastAlert } from '../explain-alert.ts'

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
    return rules && { config, emptyReceivers: rules.emptyReceivers, ...routePastAlert(labels, { rules, now: at }) }
  }
}
