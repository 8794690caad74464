// Writes advice into the text of a configuration, in the style and with the indentation that its route has. Other lines
// stay as they are.

import {
  isCollection,
  isMap,
  isNode,
  isPair,
  isScalar,
  isSeq,
  LineCounter,
  type Node,
  parseDocument,
  stringify,
  type YAMLMap,
} from 'yaml'
import type { WireLineEdit, WireRouteEdit } from './schema.ts'

type RouteEdit = Pick<WireRouteEdit, 'line' | 'yaml'>

/** Returns undefined if one of the routes is not written at its line, or is not the only one there. */
export function editRoutes(text: string, edits: readonly RouteEdit[]): string | undefined {
  let edited: string | undefined = text
  // An edit moves the lines after it.
  for (const edit of edits.toSorted((a, b) => b.line - a.line)) edited &&= editRoute(edited, edit)
  return edited
}

/** Returns the lines that an edit adds or replaces. Undefined if it cannot be made. */
export function lineEdit(text: string, edit: RouteEdit): WireLineEdit | undefined {
  const before = text.split(/\r?\n/)
  const after = editRoute(text, edit)?.split(/\r?\n/)
  if (after === undefined) return undefined
  let start = 0
  let end = 0
  while (start < before.length && before[start] === after[start]) start++
  while (start + end < before.length && before.at(-1 - end) === after.at(-1 - end)) end++
  const lines = after.slice(start, after.length - end).join('\n')
  return { after: start, replaces: before.length - end - start, lines }
}

function editRoute(text: string, { line, yaml }: RouteEdit): string | undefined {
  const lineCounter = new LineCounter()
  // In this schema, all values are texts, and so stay as they are written.
  const document = parseDocument(text, { lineCounter, schema: 'failsafe' })
  const [route, other] = routesIn(document.get('route')).filter(
    (each) => lineCounter.linePos(startOf(each)).line === line,
  )
  const keys = parseDocument(yaml)
  const [[key, value] = []] = isMap(keys.contents) ? Object.entries(keys.toJS()) : []
  if (route === undefined || other !== undefined || key === undefined) return undefined
  // A route may get its children from an anchor.
  if (document.errors.length > 0 || route.has('<<')) return undefined
  const replace = (from: number, to: number, by: string): string => text.slice(0, from) + by + text.slice(to)

  /** Adds entries to the end of a mapping or a list, given in both styles. */
  function append(collection: Node & { items: unknown[]; flow?: boolean }, block: string, flow: string): string {
    const end = endOf(collection.items.at(-1))
    if (end === undefined) return replace(startOf(collection) + 1, startOf(collection) + 1, flow)
    if (collection.flow) return replace(end, end, `, ${flow}`)
    const indent = ' '.repeat(lineCounter.linePos(startOf(collection)).col - 1)
    const lineEnd = end + text.slice(end).search(/\r?\n|$/)
    return replace(lineEnd, lineEnd, `\n${block}`.replaceAll('\n', `\n${indent}`))
  }

  const known = route.get(key, true)
  if (known === undefined) return append(route, yaml, inFlow({ [key]: value }).slice(1, -1))
  if (key === 'routes')
    return isSeq(known)
      ? append(known, yaml.replace(/^routes:\n/, '').replace(/^ {2}/gm, ''), inFlow(value).slice(1, -1))
      : undefined
  const colon = text.lastIndexOf(':', startOf(known) - 1)
  return replace(colon + 1, endOf(known) ?? colon + 1, ` ${inFlow(value)}`)
}

function inFlow(value: unknown): string {
  return stringify(value, { collectionStyle: 'flow', flowCollectionPadding: false, lineWidth: 0 }).trimEnd()
}

function startOf({ range }: Node): number {
  return range?.[0] ?? 0
}

/**
 * Returns where the last value in a node or a pair ends. The range of a block also has the line break and the comments
 * after it.
 */
function endOf(item: unknown): number | undefined {
  if (isPair(item)) return endOf(item.value ?? item.key)
  if (isCollection(item) && !item.flow) return endOf(item.items.at(-1))
  if (!isNode(item) || !item.range) return undefined
  return item.range[1] - (isScalar(item) && item.type?.startsWith('BLOCK') ? 1 : 0)
}

function routesIn(node: unknown): readonly YAMLMap[] {
  if (isSeq(node)) return node.items.flatMap(routesIn)
  return isMap(node) ? [node, ...routesIn(node.get('routes'))] : []
}
