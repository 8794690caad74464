// Tells whether two configured entries send to the same place, whatever their messages say.

import type { IntegrationConfig } from './integration.ts'
import { integrations } from './registry.ts'
import { serviceWith } from './service.ts'

/** Returns a text that is equal for entries with the same endpoint, login and recipients. It reveals no secret. */
export function destinationKey({ name, config }: IntegrationConfig): string {
  const definition = integrations.find((each) => each.name === name)
  return serviceWith([name, config.httpConfig, definition?.service?.(config), definition?.destination?.(config)]).key
}
