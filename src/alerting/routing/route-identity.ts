// Names routes so that they can be recognized after a reload or a restart. A group's name starts with the name of its
// route, and the group's timer is persisted under the group's name.

import type { LabelSet } from '../../model/labels/label-set.ts'
import { type Route, walkRoutes } from './route.ts'

/**
 * Returns a unique name for each route of a tree. The name consists of the route's key and receiver. Routes with equal
 * keys and receivers are numbered. A route keeps its name when it moves to another position or when its timings change.
 */
export function routeIdentities(root: Route): ReadonlyMap<Route, string> {
  const identities = new Map<Route, string>()
  const counts = new Map<string, number>()
  for (const route of walkRoutes(root)) {
    const name = plainName(route)
    const count = counts.get(name) ?? 0
    counts.set(name, count + 1)
    identities.set(route, count === 0 ? name : `${name} (${count + 1})`)
  }
  return identities
}

/** Returns the name of a route's group, given the `routeIdentities` of its tree. */
export function groupName(identities: ReadonlyMap<Route, string>, route: Route, labels: LabelSet): string {
  return `${identities.get(route)}:${labels}`
}

/** Returns the suffix, such as ` (2)`, that tells a route from earlier ones with the same key and receiver, or ''. */
export function duplicateNumber(route: Route, name: string): string {
  const { length } = plainName(route)
  return name.slice(length, name.indexOf(':', length))
}

/** Only a quoted text in the key of a route can contain an arrow. */
const nameOfGroup = /^((?:"(?:[^"\\]|\\.)*"|[^"])*?) -> (.*?)(?: \(\d+\))?:(\{.*\})$/s

/** Takes the name of a group apart. Returns undefined if it is none. */
export function readGroupName(name: string): Readonly<Record<'groupKey' | 'receiver' | 'labels', string>> | undefined {
  const [, routeKey, receiver = '', labels = ''] = nameOfGroup.exec(name) ?? []
  return routeKey === undefined ? undefined : { groupKey: `${routeKey}:${labels}`, receiver, labels }
}

function plainName({ key, receiver }: Route): string {
  return `${key} -> ${receiver}`
}
