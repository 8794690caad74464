// Asks a running server to explain alerts.

import type { WireAlert } from '../../api/v2/schema.ts'
import type { WireExplanation } from '../../features/explain/schema.ts'
import type { WireHistory } from '../../features/history/schema.ts'
import { formatMatchers, type Matcher } from '../../model/matchers/matcher.ts'
import { CommandLineError } from '../../platform/command-line/command-line.ts'
import { SystemClock } from '../../platform/event-loop/clock.ts'
import type { AlertSelection } from './alert-selection.ts'
import { type ApiClient, ApiError, type Parameters } from './client/api-client.ts'
import { nearestAlerts } from './nearest-alerts.ts'

export interface ExplanationRequest {
  readonly api: ApiClient
  readonly alerts: AlertSelection
  /** A time in RFC 3339 format. Undefined means now. */
  readonly at: string | undefined
  /** Receives a text that names similar alerts, if none matches. */
  readonly suggest: (text: string) => void
}

type FoundAlert = Pick<WireAlert, 'fingerprint' | 'labels'>

/** How many alerts are explained at most. */
const maxAlerts = 20

/** How many alerts that have ended are explained at most, if none that matches is firing. */
const maxEndedAlerts = 5

/**
 * Returns an explanation for each alert. Throws a CommandLineError if the server refuses a request, or cannot be
 * reached.
 */
export async function requestExplanations({
  api,
  alerts,
  at,
  suggest,
}: ExplanationRequest): Promise<readonly WireExplanation[]> {
  const time: Parameters = at === undefined ? [] : [['at', at]]
  const explain = (...parameters: Parameters): Promise<WireExplanation> =>
    api.get<WireExplanation>('api/tocsin/v1/explain', { key: 'summary' }, [...parameters, ...time])
  // One after the other, because the server refuses more than a few GET requests at a time.
  const explainEach = (some: readonly FoundAlert[]): Promise<WireExplanation[]> =>
    Array.fromAsync(some, ({ fingerprint }) => explain(['fingerprint', fingerprint]))
  if ('fingerprint' in alerts) return [await explain(['fingerprint', alerts.fingerprint])]
  const { matchers } = alerts
  const isPast = at !== undefined && Date.parse(at) < new SystemClock().now()
  const found = isPast ? await findInHistory(api, matchers, [['to', at]]) : await findFiring(api, matchers)
  if (found.length > maxAlerts) {
    throw new CommandLineError(
      `${found.length} alerts match: add matchers until there are at most ${maxAlerts}${nearestAlerts(found, matchers)}`,
    )
  }
  if (found.length > 0) return explainEach(found)
  // People mostly ask after an incident, when its alerts have ended.
  const lately = at === undefined ? await findInHistory(api, matchers, []).catch(withoutHistory) : []
  if (lately.length > 0) return explainEach(lately.slice(0, maxEndedAlerts))
  const known = await Promise.all([findFiring(api, []), findInHistory(api, [], []).catch(withoutHistory)])
  const nearest = nearestAlerts(known.flat(), matchers)
  if (nearest !== '') suggest(`No alert matches ${formatMatchers(matchers)}.${nearest}\n`)
  const other = matchers.find(({ type }) => type !== '=')
  if (other === undefined) return [await explain(['labels', formatMatchers(matchers)])]
  throw new CommandLineError(
    `no alert matches ${formatMatchers(matchers)}. To find out what would happen to one, use = instead of ${other}`,
  )
}

function findFiring(api: ApiClient, matchers: readonly Matcher[]): Promise<readonly FoundAlert[]> {
  return api.get<readonly WireAlert[]>('api/v2/alerts', 'list', filterOf(matchers))
}

/** Returns the matching alerts that have fired, the latest first. */
async function findInHistory(
  api: ApiClient,
  matchers: readonly Matcher[],
  range: Parameters,
): Promise<readonly FoundAlert[]> {
  const { entries } = await api.get<WireHistory>('api/tocsin/v1/history', { key: 'entries' }, [
    ...filterOf(matchers),
    ...range,
    ['kind', 'alert firing'],
    ['kind', 'alert resolved'],
    ['limit', '1000'],
  ])
  return [...new Map(entries.flatMap(({ alerts }) => alerts).map((alert) => [alert.fingerprint, alert])).values()]
}

/** A server whose history is off, or cannot be read, still explains the present. */
function withoutHistory(error: unknown): readonly FoundAlert[] {
  if (error instanceof ApiError) return []
  throw error
}

/** Returns the parameters that select the alerts with these matchers. */
export function filterOf(matchers: readonly Matcher[]): Parameters {
  return matchers.map((matcher) => ['filter', String(matcher)])
}
