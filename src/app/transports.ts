// The clients through which integrations send notifications.

import type { Config } from '../config/config.ts'
import type { Logger } from '../telemetry/log/logger.ts'
import type { Ports } from './ports.ts'

/** Returns the network with a sending thread, or undefined if the main thread sends all notifications. */
export function openThreadedNetwork({ openThreadedNetwork: open }: Ports, logger: Logger) {
  return open?.((err) =>
    logger.warn('The thread that sends notifications has failed. The main thread takes over', { err }),
  )
}

/**
 * Loads the client code that the configured integrations need. This happens after the server has started to listen, so it does not delay
 * the start. The code is not loaded at the first notification, because an update of the installed package may have replaced its files by
 * then.
 */
export function prepareToSend({ receivers, outboundHeartbeat }: Config, { network, mail }: Ports): void {
  const names = new Set(receivers.flatMap(({ integrations }) => integrations.map(({ name }) => name)))
  if (names.delete('email')) void mail.prepare?.()
  if (names.size > 0 || outboundHeartbeat !== undefined) void network.prepare?.()
}
