// Converts posted alerts to alerts for the store. Labels, annotations and URLs that are already in memory are reused,
// so an alert that is resent takes little additional memory.

import { goQuote } from '../../../formats/go/text/quote.ts'
import type { Alert } from '../../../model/alert.ts'
import type { LabelSet } from '../../../model/labels/label-set.ts'
import type { LabelSetParser } from '../../../model/labels/label-set-parser.ts'
import { StringInterner } from '../../../model/labels/string-interner.ts'
import { isValidLabelName, type MatcherMode } from '../../../model/matchers/matcher-parser.ts'
import type { Duration, Instant } from '../../../model/time/instant.ts'
import { localTimestampOf } from '../../../model/time/timestamp.ts'
import type { ApiDeps } from '../../api-deps.ts'
import { jsonLimits } from '../json-body.ts'
import type { PostedAlert } from './posted-alert-parser.ts'

/** The values that all alerts of one request share. */
export interface IngestContext {
  readonly now: Instant
  readonly resolveTimeout: Duration
}

interface InvalidAlert {
  readonly alert: Alert
  readonly reason: string
}

export interface BuiltAlerts {
  readonly valid: readonly Alert[]
  readonly invalid: readonly InvalidAlert[]
  /**
   * How many alerts are firing. Invalid alerts are included, because Alertmanager counts alerts before it validates
   * them.
   */
  readonly firing: number
}

export interface AlertBuilderOptions {
  readonly store: Pick<ApiDeps['alerts'], 'get'>
  readonly labels: LabelSetParser
  readonly mode: MatcherMode
}

export class AlertBuilder {
  readonly #options: AlertBuilderOptions
  readonly #generatorURLs = new StringInterner()
  /**
   * The lists of label names and annotation names of the last valid alert. Most alerts share these lists, so their
   * names need no second check.
   */
  #validLabelNames: readonly string[] | undefined
  #validAnnotationNames: readonly string[] | undefined

  constructor(options: AlertBuilderOptions) {
    this.#options = options
  }

  /**
   * Converts and validates alerts. An alert without `endsAt` ends after resolve_timeout. An alert without `startsAt`
   * starts at the posted `endsAt`, or now if `endsAt` is absent too. Behaves like postAlertsHandler in Alertmanager's
   * api/v2/api.go.
   */
  build(posted: readonly PostedAlert[], { now, resolveTimeout }: IngestContext): BuiltAlerts {
    const receivedAt = localTimestampOf(now)
    const timeoutAt = localTimestampOf(now + resolveTimeout)
    const valid: Alert[] = []
    const invalid: InvalidAlert[] = []
    let firing = 0
    for (const item of posted) {
      const endsAt = item.endsAt ?? timeoutAt
      const { labels, annotations, generatorURL } = this.#intern(item)
      const alert: Alert = {
        labels,
        annotations,
        startsAt: item.startsAt ?? item.endsAt ?? receivedAt,
        endsAt,
        generatorURL,
        updatedAt: receivedAt,
        timeout: item.endsAt === undefined,
      }
      if (endsAt.at > now) firing++
      const reason = this.#validate(alert)
      if (reason === undefined) valid.push(alert)
      else invalid.push({ alert, reason })
    }
    return { valid, invalid, firing }
  }

  #intern({ labels, annotations, generatorURL }: PostedAlert): Pick<Alert, 'labels' | 'annotations' | 'generatorURL'> {
    const { store, labels: parser } = this.#options
    const known = store.get(labels.fingerprint)
    return {
      labels: known?.labels ?? parser.intern(labels),
      annotations: known?.annotations.equals(annotations) ? known.annotations : parser.intern(annotations),
      generatorURL:
        known?.generatorURL === generatorURL ? known.generatorURL : this.#generatorURLs.intern(generatorURL),
    }
  }

  /**
   * Returns an error message; undefined when the alert is valid. Behaves like Validate in Alertmanager's
   * alert/alert.go.
   */
  #validate({ startsAt, endsAt, labels, annotations }: Alert): string | undefined {
    if (endsAt.at < startsAt.at) return 'start time must be before end time'
    if (labels.size === 0) return 'at least one label pair required'
    if (labels.size > jsonLimits.members) return `an alert has more than ${jsonLimits.members} labels`
    if (labels.names === this.#validLabelNames && annotations.names === this.#validAnnotationNames) return undefined
    const invalidLabel = this.#findInvalidName(labels)
    if (invalidLabel !== undefined) return `invalid label set: invalid name ${goQuote(invalidLabel)}`
    const invalidAnnotation = this.#findInvalidName(annotations)
    if (invalidAnnotation !== undefined) return `invalid annotations: invalid name ${goQuote(invalidAnnotation)}`
    this.#validLabelNames = labels.names
    this.#validAnnotationNames = annotations.names
    return undefined
  }

  #findInvalidName({ names }: LabelSet): string | undefined {
    return names.find((name) => !isValidLabelName(name, this.#options.mode))
  }
}
