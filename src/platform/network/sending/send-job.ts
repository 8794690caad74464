// Sends the requests of a ThreadedNetwork in a worker thread, with the same HTTP client as in the main thread.

import { once } from 'node:events'
import type { LookupFunction } from 'node:net'
import type { Clock } from '../../event-loop/clock.ts'
import { BatchedPort } from '../../event-loop/workers/batched-port.ts'
import type { HttpClientConfig } from '../../schema/http-client/http-client.ts'
import { fromCloneableConfig } from '../cloneable-config.ts'
import { HttpNetwork } from '../http-client/http-network.ts'
import type { Command, Reply, SendJobInput } from './send-protocol.ts'

interface Owner {
  readonly http: HttpClientConfig | undefined
}

/** Executes the commands that arrive on the port, and resolves when the port is closed. */
export async function sendRequests(
  { port, version }: SendJobInput,
  system: { readonly clock: Clock; readonly lookup: LookupFunction },
): Promise<void> {
  const network = new HttpNetwork({ ...system, version })
  const owners = new Map<number, Owner>()
  // A Map would keep ended requests in memory for longer: see docs/HAZARDS.md.
  const underWay: Partial<Record<number, AbortController>> = {}
  const closed = once(port, 'close')
  await network.prepare()
  const main = new BatchedPort<Reply, Command>(port, (command) => void execute(command))
  await closed

  async function execute(command: Command): Promise<void> {
    switch (command.type) {
      case 'open':
        owners.set(command.owner, { http: fromCloneableConfig(command.http) })
        break
      case 'request': {
        const { id, request } = command
        const owner = owners.get(command.owner) as Owner
        const abort = new AbortController()
        underWay[id] = abort
        const outcome = await network.request(request, { owner, http: owner.http, signal: abort.signal })
        delete underWay[id]
        main.send({ id, outcome })
        break
      }
      case 'abort':
        underWay[command.request]?.abort(new DOMException('', command.isTimeout ? 'TimeoutError' : 'AbortError'))
        break
      case 'release':
        await network.release(owners.get(command.owner) as Owner)
        owners.delete(command.owner)
        main.send({ id: command.id })
        break
      case 'ping':
        main.send({ id: command.id })
        break
      default:
        command satisfies never
    }
  }
}
