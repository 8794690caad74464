// GET /api/tocsin/v1/explain: why receivers are or are not notified of an alert, now, at a later time, or in the past.

import { invalidRequest, refusal } from '../../api/api-route.ts'
import { errorResponse } from '../../api/response/api-response.ts'
import { defineRoute, type TocsinRoute, timeParameter } from '../../api/tocsin/tocsin-route.ts'
import * as w from '../../api/wire.ts'
import { LabelSet } from '../../model/labels/label-set.ts'
import { type MatcherMode, parseMatchers } from '../../model/matchers/matcher-parser.ts'
import { reportIfBug } from '../../platform/bug-reports.ts'
import { historyIsOff } from '../history/history-routes.ts'
import type { ExplainDeps } from './explain-deps.ts'
import { WireExplanation } from './schema.ts'

export function explainRoute(deps: ExplainDeps): TocsinRoute {
  const schema = w.extended(
    WireExplanation,
    deps.sections.map(({ fields = {} }) => fields),
  )
  return defineRoute({
    method: 'GET',
    path: '/explain',
    permission: 'read',
    summary: 'Explain why receivers are or are not notified of an alert',
    query: {
      fingerprint: w.optional(w.text, 'The fingerprint of an alert.'),
      labels: w.optional(
        w.text,
        'The labels of an alert that need not exist, such as `alertname="DiskFull",team="db"`.',
      ),
      at: timeParameter(
        'Another time than now. What happens later is computed; what happened earlier is in the history.',
      ),
    },
    responses: {
      200: { description: 'The explanation', schema },
      400: invalidRequest,
      404: refusal('The time is in the past, and the history is off'),
      503: refusal('The windows of a schedule could not be computed for that time'),
    },
    async handle({ query: { at, labels: text, fingerprint } }) {
      if (at !== undefined && at < deps.clock.now() && deps.history === undefined) return historyIsOff
      if ((text === undefined) === (fingerprint === undefined))
        return errorResponse(
          400,
          'the parameter labels or the parameter fingerprint is needed, such as labels=alertname="DiskFull",team="db"',
        )
      const labels =
        text === undefined ? await findLabels(deps, fingerprint ?? '') : parseLabels(text, deps.options.matcherMode)
      if (typeof labels === 'string') return errorResponse(400, labels)
      using held = new DisposableStack()
      for (const section of deps.sections) {
        const prepared = await section.prepare?.(labels, at ?? deps.clock.now())
        if (prepared && 'problem' in prepared) return errorResponse(503, prepared.problem)
        held.use(prepared)
      }
      const { explainSubject } = await import('./explain-subject.ts')
      return { json: await explainSubject(deps, labels, at) }
    },
  })
}

/**
 * Returns the labels of an alert that is in the store or in the history. Returns an error message if the alert is in
 * neither.
 */
async function findLabels({ alerts, history }: ExplainDeps, fingerprint: string): Promise<LabelSet | string> {
  const alert = alerts.get(fingerprint)
  if (alert !== undefined) return alert.labels
  const { entries = [] } = (await history?.search({ fingerprint, limit: 1 })) ?? {}
  const labels = entries[0]?.alerts.find((known) => known.fingerprint === fingerprint)?.labels
  return labels === undefined ? `there is no alert with the fingerprint ${fingerprint}` : LabelSet.fromRecord(labels)
}

function parseLabels(text: string, mode: MatcherMode): LabelSet | string {
  try {
    const matchers = parseMatchers(text, mode)
    const other = matchers.find(({ type }) => type !== '=')
    if (other !== undefined) return `labels must have the form name="value", not ${other}`
    return LabelSet.fromEntries(matchers.map(({ name, value }) => [name, value]))
  } catch (error) {
    if (!(error instanceof Error)) throw error
    return reportIfBug(error, 'matchers')
  }
}
