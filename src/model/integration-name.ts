// How people and programs refer to an integration of a receiver.

import type { IntegrationRef } from './notification.ts'

/** Returns a name such as `webhook[0]`: the type of the integration, and its index among the receiver's integrations of that type. */
export function integrationName({ name, index }: { readonly name: string; readonly index: number }): string {
  return `${name}[${index}]`
}

/** Returns the fields by which log lines and entries of the history name an integration. */
export function integrationFields(integration: IntegrationRef): { receiver: string; integration: string } {
  return { receiver: integration.receiver, integration: integrationName(integration) }
}
