// Keeps the failures of integrations with their destinations when the configuration is reloaded.

import type { Config } from '../alerting/config/config.ts'
import type { LastResults } from '../api/read-model/last-results.ts'
import { destinationKey } from '../integrations/destination.ts'
import type { IntegrationConfig } from '../integrations/integration.ts'
import type { EventBus } from '../model/events/event-bus.ts'

/** After each reload, tells `lastResults` which integrations have moved, have another destination, or are gone. */
export function trackDestinations({
  bus,
  coordinator,
  lastResults,
}: {
  readonly bus: EventBus
  readonly coordinator: { readonly config: Pick<Config, 'receivers'> }
  readonly lastResults: LastResults
}): void {
  let previous: Config['receivers'] = []
  bus.on('config loaded', () => {
    const { receivers } = coordinator.config
    for (const { name: receiver, integrations } of previous) {
      // Hashing the options of all receivers would slow down each reload.
      const records = integrations.map(({ name, index }) => lastResults.recordOf({ receiver, name, index }))
      if (!records.some(({ lastFailed, failedTest }) => lastFailed ?? failedTest)) continue
      const current = receivers.find(({ name }) => name === receiver)?.integrations ?? []
      lastResults.reconfigured(receiver, withKeys(integrations), withKeys(current))
    }
    previous = receivers
  })
}

function withKeys(entries: readonly IntegrationConfig[]) {
  return entries.map((entry) => ({ name: entry.name, index: entry.index, destination: destinationKey(entry) }))
}
