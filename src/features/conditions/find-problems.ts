// Finds out which conditions hold, from the state of the server.

import { operationOf } from '../../api/tocsin/operation.ts'
import type { Problems } from '../../model/conditions.ts'
import type { IntegrationRef } from '../../model/integration-name.ts'
import { maxResendWait } from '../../model/longest-waits.ts'
import { minute } from '../../model/time/instant.ts'
import type { Services } from '../feature.ts'

export type ProblemSources = Pick<
  Services,
  'clock' | 'api' | 'coordinator' | 'membership' | 'webConfig' | 'views' | 'installed'
>

/** Returns the details of each condition that holds. */
export function findProblems(sources: ProblemSources): Problems {
  const { clock, api, coordinator, membership, webConfig, views, installed } = sources
  const { config, cluster, storage, clockDifference } = operationOf(api)
  const { isStalled, clockDifference: lastEnded } = api.operation()
  const isRecent = (lastEnded?.at ?? 0) + maxResendWait + minute > clock.now()
  const receivers = [...coordinator.current.receivers]
  const failing = receivers.filter(([receiver, integrations]) =>
    integrations.some(({ name, index }) => isFailing({ receiver, name, index }, api)),
  )
  const replaced = receivers.filter(([name]) => coordinator.deliveries.fallbacks.standsInSince(name) !== undefined)
  return {
    TocsinAlertsRefused: api.refusals.problem,
    TocsinAlertsArriveEnded: isRecent ? `by at least ${clockDifference} s` : undefined,
    TocsinConfigurationRefused: config.refused?.file,
    TocsinWebConfigurationRefused: webConfig?.problem,
    TocsinViewsRefused: views.problem,
    TocsinConfigurationPartRefused: listOf(config.parts?.flatMap(({ name, error }) => (error ? name : []))),
    TocsinKubernetesRequestsFailing: config.kubernetesProblem,
    TocsinNotificationsFailing: listOf(failing.map(([name]) => name)),
    TocsinFallbackActive: listOf(replaced.map(([name]) => name)),
    [isStalled ? 'TocsinDiskStalled' : 'TocsinCannotWrite']: isStalled ? storage.directory : storage.problem,
    TocsinStateQuarantined: listOf(storage.quarantined.map(({ file }) => file)),
    TocsinClusterDegraded: membership.cluster.problem,
    TocsinEngineDown: cluster?.engine?.problem,
    TocsinConfigurationsDiffer: listOf(membership.differingInstances),
    TocsinClockWrong: cluster?.clockOffset === undefined ? undefined : `by ${-cluster.clockOffset} s`,
    ...Object.assign({}, ...installed.all.map((feature) => feature.problems?.())),
  }
}

/** Whether the last notification of an integration has failed entirely, and nothing has repaired it since. */
export function isFailing(integration: IntegrationRef, api: ProblemSources['api']): boolean {
  const { lastSent, lastFailed } = api.integrationRecord(integration)
  return lastFailed !== undefined && !lastFailed.isPartial && lastFailed.at > (lastSent?.at ?? 0)
}

function listOf(names: readonly string[] = []): string | undefined {
  const more = names.length > 10 ? `, and ${names.length - 10} more` : ''
  return names.length === 0 ? undefined : names.slice(0, 10).join(', ') + more
}
