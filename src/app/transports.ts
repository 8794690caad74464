// The clients through which integrations send notifications.

import { minFloodSize } from '../alerting/capacity/alert-tally.ts'
import type { Config } from '../alerting/config/config.ts'
import type { CoordinatorOptions } from '../alerting/coordinator/coordinator.ts'
import type { Services } from '../features/feature.ts'
import type { EmailConfig } from '../integrations/email/schema.ts'
import { buildIntegration } from '../integrations/integration.ts'
import type { Delivery } from '../model/notification.ts'
import { WorkerPool } from '../platform/event-loop/workers/worker-pool.ts'
import { workerFile } from '../platform/package-files.ts'
import type { WorkerJobs } from '../worker.ts'
import type { Ports } from './ports.ts'

/**
 * Returns the options with which the coordinator composes and sends notifications, and adds their threads to `opened`.
 */
export function openTransports(
  ports: Ports,
  { clock, logger, capacity }: Pick<Services, 'clock' | 'logger' | 'capacity'>,
  opened: AsyncDisposableStack,
): Pick<CoordinatorOptions, 'buildIntegration' | 'runComposeJob'> {
  const { network, mail, composerThreads: threads } = ports
  const composers = opened.use(new WorkerPool<WorkerJobs>({ clock, file: workerFile, threads }))
  const threaded = opened.use(
    ports.openThreadedNetwork?.((err) =>
      logger.warn('The thread that sends notifications has failed. The main thread takes over', { err }),
    ),
  )
  opened.defer(() => mail.close?.())
  // The thousands of small messages of a flood would take a fifth of its memory.
  const omitsPayload = ({ alerts }: Delivery): boolean => alerts.length < minFloodSize && capacity.isFlood(alerts[0])
  return {
    // A spread would copy the current value of the getter `externalURL`.
    buildIntegration: (entry, context) =>
      buildIntegration(entry, Object.assign(context, { network: threaded ?? network, mail, omitsPayload })),
    runComposeJob: threads > 0 ? (input, job) => composers.run('composeMessage', input, job) : undefined,
  }
}

/**
 * Loads the client code that the configured integrations need. This happens after the server has started to listen, so
 * it does not delay the start. The code is not loaded at the first notification, because an update of the installed
 * package may have replaced its files by then.
 */
export function prepareToSend({ receivers, outboundHeartbeat }: Config, { network, mail }: Ports): Promise<unknown> {
  const entries = receivers.flatMap(({ integrations }) => integrations)
  const forMail = entries.some(({ name }) => name === 'email') && mail.prepare?.()
  // The name determines the type.
  const usesHttp = entries.some(
    ({ name, config }) => name !== 'email' || (config as EmailConfig).authXoauth2 !== undefined,
  )
  const forHttp = (usesHttp || outboundHeartbeat !== undefined) && network.prepare?.()
  return Promise.allSettled([forMail, forHttp])
}
