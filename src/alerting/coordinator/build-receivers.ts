// Builds the integrations of a configuration.

import { MessageComposer, type RunComposeJob } from '../../integrations/composing/message-composer.ts'
import type { Integration, IntegrationConfig, IntegrationContext } from '../../integrations/integration.ts'
import { rendererFactory } from '../../integrations/rendering/renderers.ts'
import type { Config } from '../config/config.ts'

export interface ReceiverOptions extends Pick<IntegrationContext, 'clock' | 'traceAttempt'> {
  /** Connects an entry of a receiver to the network, or to a simulated service. */
  readonly buildIntegration: (entry: IntegrationConfig, context: Omit<IntegrationContext, 'network'>) => Integration
  /** Composes a large message in a worker thread. If undefined, all messages are composed in the main thread. */
  readonly runComposeJob: RunComposeJob | undefined
  /**
   * Returns the external URL. The coordinator calls this for each notification, because the default URL is final only after
   * the server has started to listen.
   */
  readonly externalURL: () => string
}

/** Returns the integrations of all receivers that are in use, and the composer that they share. */
export function buildReceivers(
  config: Config,
  { clock, buildIntegration, externalURL, traceAttempt, runComposeJob: runJob }: ReceiverOptions,
): { readonly receivers: ReadonlyMap<string, readonly Integration[]>; readonly composer: MessageComposer | undefined } {
  const entries = config.receivers.flatMap(({ integrations }) => integrations)
  const composer = runJob && new MessageComposer({ templates: config.templateSet, entries, runJob })
  const context = {
    clock,
    createRenderers: rendererFactory(config.templateSet),
    secrets: config.expandedValues,
    traceAttempt,
    ...(composer && { composer }),
    get externalURL() {
      return externalURL()
    },
  }
  const receivers = config.receivers
    .filter(({ name }) => config.receiversInUse.has(name))
    .map(({ name, integrations }) => [name, integrations.map((entry) => buildIntegration(entry, context))] as const)
  return { receivers: new Map(receivers), composer }
}
