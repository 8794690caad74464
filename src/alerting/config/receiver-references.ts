// Finds the places at which a configuration names receivers, and the receivers that can be notified.

import type { RouteConfig } from '../routing/route-schema.ts'
import type { ConfigFile } from './schema/config-schema.ts'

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
}

function* referencesOfRoute(route: RouteConfig): Generator<ReceiverReference> {
  yield { name: route.receiver, owner: route, key: 'receiver' }
  for (const step of route.escalate ?? []) yield { name: step.receiver, owner: step, key: 'receiver' }
  for (const child of route.routes) yield* referencesOfRoute(child)
}

/** Returns the names of the receivers that something refers to, and of their fallbacks and members. */
export function receiversInUse(file: ConfigFile): ReadonlySet<string> {
  // A part may begin to use any receiver of the main file, so all of them have to work.
  if (file.include.length > 0) return new Set(file.receivers.map(({ name }) => name))
  const further = new Map(
    file.receivers.map(({ name, fallback, rota }) => [
      name,
      [fallback, rota?.nextIn ?? '', ...(rota?.rotations.flatMap(({ receivers }) => receivers) ?? [])],
    ]),
  )
  const names = new Set(Array.from(receiverReferences(file), ({ name }) => name))
  // The loop also visits the names that it adds.
  for (const name of names) for (const other of further.get(name) ?? []) names.add(other)
  names.delete('')
  return names
}
