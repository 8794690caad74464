// What the explanations of the past and of the current have in common: their sources, their question and their result.

import type { AlertExplanation } from '../../alerting/explain/explain-alert.ts'
import type { ApiDeps } from '../../api/api-deps.ts'
import type { Alert } from '../../model/alert.ts'
import type { LabelSet } from '../../model/labels/label-set.ts'
import type { Instant } from '../../model/time/instant.ts'
import type { Chunked } from '../../platform/event-loop/chunked.ts'
import type { ExplanationAddition, ExplanationSection } from '../feature.ts'
import type { HistoryReader } from '../history/searchable-history.ts'
import type { PastDeps } from './explain-from-history.ts'
import type { AlertFacts, Outcome } from './outcome.ts'
import type { WireExplainedGroup, WireExplanation } from './schema.ts'

export interface ExplainDeps extends ApiDeps, Pick<PastDeps, 'routePast'> {
  readonly history: HistoryReader | undefined
  /** What other features add. */
  readonly sections: readonly ExplanationSection[]
  /** See `UnconfirmedAlerts.waitsUntil`. */
  waitsUntil(alert: Alert, at: Instant): Instant
  /** See `explainAlert`. */
  explain(labels: LabelSet, at: Instant): Chunked<AlertExplanation>
}

/** What to explain: an alert, and a time. */
export interface Subject {
  readonly labels: LabelSet
  readonly at: Instant
}

/** An explanation before it has its texts. */
export interface Findings extends Pick<WireExplanation, 'config' | 'routes'> {
  readonly facts: AlertFacts
  readonly outcomes: readonly Outcome[]
  readonly groups: readonly Omit<WireExplainedGroup, 'summary'>[]
  readonly additions?: readonly ExplanationAddition[]
}
