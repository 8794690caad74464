// Builds the integrations of a configuration.

import { MessageComposer, type RunComposeJob } from '../../integrations/composing/message-composer.ts'
import type { Integration, IntegrationConfig, IntegrationContext } from '../../integrations/integration.ts'
import { rendererFactory } from '../../integrations/rendering/renderers.ts'
import type { AcknowledgementStore } from '../acknowledgements/acknowledgement-store.ts'
import type { Config } from '../config/config.ts'
import { receiversReachedBy } from '../config/receiver-references.ts'
import { withAcknowledgements } from '../escalation/with-acknowledgements.ts'

export interface ReceiverOptions extends Pick<IntegrationContext, 'clock' | 'traceAttempt'> {
  /** Connects an entry of a receiver to the network, or to a simulated service. */
  readonly buildIntegration: (
    entry: IntegrationConfig,
    context: Omit<IntegrationContext, 'network' | 'mail'>,
  ) => Integration
  /** Composes a large message in a worker thread. If undefined, all messages are composed in the main thread. */
  readonly runComposeJob: RunComposeJob | undefined
  /**
   * Returns the external URL. The coordinator calls this for each notification, because the default URL is final only
   * after the server has started to listen.
   */
  readonly externalURL: () => string
}

/**
 * Returns the integrations of all receivers that are in use, and the composer that they share.
 * @param options.receiversWithIncidents stay in use for their resolutions, even if no route refers to them
 */
export function buildReceivers(
  config: Config,
  options: ReceiverOptions & {
    readonly receiversWithIncidents: Iterable<string>
    readonly acknowledgements: Pick<AcknowledgementStore, 'find'>
  },
): { readonly receivers: ReadonlyMap<string, readonly Integration[]>; readonly composer: MessageComposer | undefined } {
  const { clock, acknowledgements, buildIntegration, externalURL, traceAttempt, runComposeJob: runJob } = options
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
  const withIncidents = receiversReachedBy(options.receiversWithIncidents, config.receivers)
  const receivers = config.receivers
    .filter(({ name }) => config.receiversInUse.has(name) || withIncidents.has(name))
    .map(({ name, integrations, acknowledgeLinks }) => {
      const sources = { acknowledgements, externalURL: acknowledgeLinks ? externalURL : undefined }
      return [
        name,
        integrations.map((entry) => withAcknowledgements(buildIntegration(entry, context), sources)),
      ] as const
    })
  return { receivers: new Map(receivers), composer }
}
