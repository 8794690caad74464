// Simulations: a configuration runs in virtual time, with the history or with tests. The server offers the first kind,
// and the commands both.

import type { MatcherMode } from '../../model/matchers/matcher-parser.ts'
import type { Contribution, Services } from '../feature.ts'
import { historyFeature } from '../history/history-feature.ts'
import { simulationRoutes } from './api/simulation-routes.ts'
import { SimulationWorkers } from './api/simulation-workers.ts'

interface Needs
  extends Pick<Services, 'clock' | 'alerts' | 'silences' | 'coordinator' | 'membership' | 'installed' | 'externalURL'> {
  readonly options: { readonly expandsEnvironment: boolean; readonly features: { readonly matcherMode: MatcherMode } }
}

export function simulationFeature({
  coordinator,
  membership,
  installed,
  options,
  ...needs
}: Needs): Contribution & { readonly workers: SimulationWorkers } {
  const sources = { ...needs, history: installed.of(historyFeature).reader, config: () => coordinator.config }
  const workers = new SimulationWorkers({
    ...sources,
    acknowledgements: coordinator.acknowledgements,
    mode: options.features.matcherMode,
    expandsEnvironment: options.expandsEnvironment,
    isClustered: () => membership.cluster.members.length > 1,
  })
  return { workers, routes: simulationRoutes(workers, sources), dispose: () => workers[Symbol.asyncDispose]() }
}
