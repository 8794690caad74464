// Finds the places at which a configuration names receivers, and the receivers that can be notified.

import type { RouteConfig } from '../routing/route-schema.ts'
import type { ConfigFile } from './schema/config-schema.ts'
import { passesTo, type ReceiverConfig, rotaMembers } from './schema/receiver-schema.ts'

/** The name of a receiver, as the value of `key` in the decoded object `owner`. An empty name refers to no receiver. */
export interface ReceiverReference {
  readonly name: string
  readonly owner: object
  readonly key: string
}

/** Returns all references to receivers, except for fallbacks and the members of rotas. */
export function* receiverReferences(file: ConfigFile): Generator<ReceiverReference> {
  if (file.route !== undefined) yield* referencesOfRoute(file.route)
  for (const owner of file.silenceEvents) yield { name: owner.receiver, owner, key: 'receiver' }
  for (const { name, rota } of file.receivers)
    for (const owner of rota?.notices ?? []) yield { name: owner.receiver || name, owner, key: 'receiver' }
}

function* referencesOfRoute(route: RouteConfig): Generator<ReceiverReference> {
  yield { name: route.receiver, owner: route, key: 'receiver' }
  for (const step of route.escalate ?? []) yield { name: step.receiver, owner: step, key: 'receiver' }
  for (const child of route.routes) yield* referencesOfRoute(child)
}

/** Returns the names of the receivers that something refers to, of the members of all rotas, and of their fallbacks. */
export function receiversInUse(file: ConfigFile): ReadonlySet<string> {
  // A part may begin to use any receiver of the main file, so all of them have to work.
  if (file.include.length > 0) return new Set(file.receivers.map(({ name }) => name))
  const named = Array.from(receiverReferences(file), ({ name }) => name)
  // An override can put the member of one rota on call in another.
  const members = file.receivers.flatMap(rotaMembers)
  return receiversReachedBy(
    [...named, ...members].filter((name) => name !== ''),
    file.receivers.map((receiver) => ({ name: receiver.name, passesTo: passesTo(receiver) })),
  )
}

/** Returns these names, and those of all receivers to which their notifications may be passed on. */
export function receiversReachedBy(
  names: Iterable<string>,
  receivers: readonly Pick<ReceiverConfig, 'name' | 'passesTo'>[],
): ReadonlySet<string> {
  const byName = new Map(receivers.map((receiver) => [receiver.name, receiver]))
  const reached = new Set(names)
  // The loop also visits the names that it adds.
  for (const name of reached) for (const other of byName.get(name)?.passesTo ?? []) reached.add(other)
  return reached
}
