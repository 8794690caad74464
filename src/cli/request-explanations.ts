// Asks a running server to explain alerts.

import type { WireExplanation, WireHistory } from '../api/tocsin/schema.ts'
import type { WireAlert } from '../api/v2/schema.ts'
import { CommandLineError } from '../app/options/command-line.ts'
import { formatMatchers, type Matcher } from '../model/matchers/matcher.ts'
import type { AlertSelection } from './alert-selection.ts'
import type { ApiClient, Parameters } from './client/api-client.ts'

export interface ExplanationRequest {
  readonly api: ApiClient
  readonly alerts: AlertSelection
  /** A time in RFC 3339 format. Undefined means now. */
  readonly at: string | undefined
}

/** How many alerts are explained at most. */
const maxAlerts = 20

/** Returns an explanation for each alert. Throws a CommandLineError if the server refuses a request, or cannot be reached. */
export async function requestExplanations({
  api,
  alerts,
  at,
}: ExplanationRequest): Promise<readonly WireExplanation[]> {
  const time: Parameters = at === undefined ? [] : [['at', at]]
  const explain = (...parameters: Parameters): Promise<WireExplanation> =>
    api.get('api/tocsin/v1/explain', [...parameters, ...time])
  if ('fingerprint' in alerts) return [await explain(['fingerprint', alerts.fingerprint])]
  const { matchers } = alerts
  const fingerprints = await findAlerts(api, matchers, at)
  if (fingerprints.length > maxAlerts) {
    throw new CommandLineError(`${fingerprints.length} alerts match: add matchers until there are at most ${maxAlerts}`)
  }
  if (fingerprints.length > 0)
    return Promise.all(fingerprints.map((fingerprint) => explain(['fingerprint', fingerprint])))
  const other = matchers.find(({ type }) => type !== '=')
  if (other !== undefined) {
    throw new CommandLineError(
      `no alert matches ${formatMatchers(matchers)}. To find out what would happen to one, use = instead of ${other}`,
    )
  }
  return [await explain(['labels', formatMatchers(matchers)])]
}

/** Returns the fingerprints of the alerts that match now, or that began to fire before `at`. */
async function findAlerts(
  api: ApiClient,
  matchers: readonly Matcher[],
  at: string | undefined,
): Promise<readonly string[]> {
  const filter = matchers.map((matcher) => ['filter', String(matcher)] as const)
  const found =
    at === undefined
      ? await api.get<readonly WireAlert[]>('api/v2/alerts', filter)
      : (
          await api.get<WireHistory>('api/tocsin/v1/history', [
            ...filter,
            ['kind', 'alert firing'],
            ['to', at],
            ['limit', '1000'],
          ])
        ).entries.flatMap(({ alerts }) => alerts)
  return [...new Set(found.map(({ fingerprint }) => fingerprint))]
}
