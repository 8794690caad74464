// Renders the labels of a route on demand. They are templates, and can use each other with `routeLabels "team"`.

import type { Value } from '../../formats/go/value/value.ts'
import { routeLabelTexts } from './data.ts'

type Resolver = (name: string) => string

/**
 * Returns a function that returns the value of a route label, or '' if the label does not exist. Each label is rendered
 * at most once. The function throws an Error if labels refer to each other in a cycle.
 * @param render renders a label's text, and asks `resolve` for the labels that the text uses
 */
export function lazyRouteLabels(data: Value, render: (text: string, resolve: Resolver) => string): Resolver {
  const { labels, areRendered } = routeLabelTexts(data)
  const textOf: Resolver = (name) => String(labels.get(name) ?? '')
  if (areRendered) return textOf
  const values = new Map<string, string>()

  /** @param dependents the labels that wait for this one, outermost first */
  function valueFor(dependents: readonly string[], name: string): string {
    const chain = [...dependents, name]
    if (dependents.includes(name)) throw new Error(`route label cycle detected: ${chain.join(' -> ')}`)
    return values.getOrInsertComputed(name, () => render(textOf(name), (used) => valueFor(chain, used)))
  }
  return (name) => valueFor([], name)
}
