// Limits the size of a bounded part. A part is decoded in one event loop iteration, and with aliases a short text can
// stand for a huge one.

import { findRegexps } from '../../../model/matchers/matcher-parser.ts'
import { regexpSize } from '../../../model/matchers/regexp.ts'
import type { Chunked } from '../../../platform/event-loop/chunked.ts'
import type { Substitute } from '../../../platform/schema/decode-context.ts'
import { DecodingAborted } from '../../../platform/schema/diagnostics.ts'
import type { Field } from '../../../platform/schema/field.ts'
import type { YamlNode } from '../../../platform/schema/yaml/yaml-node.ts'
import type { YamlDocument } from '../../../platform/schema/yaml/yaml-reader.ts'
import { scalarText } from '../../../platform/schema/yaml/yaml-scalar.ts'

/** The maximum length of a bounded part, and of all its template files together. */
export const maxPartSize = 256 * 1024

/**
 * Of all further uses of certificate authorities together. Several integrations often trust one bundle, which may
 * nearly fill a part.
 */
export const maxRepeatedAuthorities = 4 * 1024 * 1024

const maxNodes = 10_000
const maxParserSteps = 50_000
const maxMatchers = 1000
const maxDepth = 64

/** Of all regular expressions together, in instructions. `x{1000}` has a thousand. */
const maxRegexpSize = 10_000

/** Gives up parsing a text of too many tokens, because the last step converts all of them at once. */
export function* limitParsing(parsing: Chunked<YamlDocument>): Chunked<YamlDocument> {
  for (let steps = 0; steps < maxParserSteps; steps++) {
    const step = parsing.next()
    if (step.done) return step.value
    yield step.value
  }
  const problem = {
    message: 'this part is too large to parse',
    hint: 'Check its syntax, or split it into several parts.',
  }
  return { root: undefined, comments: [], problems: [{ range: { start: 0, end: 1 }, ...problem }] }
}

/** Returns the limit that a document exceeds when its aliases are expanded, or undefined. */
export function checkSize(root: YamlNode): string | undefined {
  const nodes = [{ node: root, depth: 0 }]
  const authorities = new Set<YamlNode>()
  let size = 0
  let repeated = 0
  for (const { node, depth } of nodes) {
    if (node.kind === 'scalar' && authorities.has(node)) repeated += node.text.length
    else if (node.kind === 'scalar') {
      size += node.text.length
      if (hasCertificates(node.text)) authorities.add(node)
    }
    for (const child of childrenOf(node)) nodes.push({ node: child, depth: depth + 1 })
    if (repeated > maxRepeatedAuthorities) return `${maxRepeatedAuthorities} characters of repeated certificates`
    if (size > maxPartSize) return `${maxPartSize} characters`
    if (nodes.length > maxNodes) return `${maxNodes} keys and values`
    if (depth > maxDepth) return `${maxDepth} levels`
  }
  return undefined
}

/** Whether a value is a bundle of certificates, rather than a template that has one in it. */
export function hasCertificates(text: string): boolean {
  return text.includes('-----BEGIN CERTIFICATE-----') && !text.includes('{{')
}

/**
 * Returns a Substitute that ends the decoding before it compiles too many or too large matchers, and otherwise calls
 * `next`.
 */
export function limitMatchers(next: Substitute = (node) => node): Substitute {
  let operators = 0
  let size = 0
  return (node, decoder, diagnostics) => {
    const { shape } = decoder as Partial<Field<unknown>> // Most decoders are fields.
    const format = shape?.type === 'text' && shape.format
    if (node.kind !== 'scalar' || (format !== 'matchers' && format !== 'regexp'))
      return next(node, decoder, diagnostics)
    const abort = (message: string, hint: string): never => {
      diagnostics.report(node, message, hint)
      throw new DecodingAborted()
    }
    const text = scalarText(node, diagnostics) ?? ''
    operators += text.match(/=|!~/g)?.length ?? 1
    if (operators > maxMatchers)
      abort(`this part has more than ${maxMatchers} matchers`, 'Split it into several parts.')
    for (const source of format === 'regexp' ? [text] : findRegexps(text)) size += regexpSize(source)
    if (size > maxRegexpSize)
      abort('the regular expressions of this part are too large', 'Use fewer repetitions such as {100}.')
    return next(node, decoder, diagnostics)
  }
}

function childrenOf(node: YamlNode): readonly YamlNode[] {
  if (node.kind === 'mapping') return node.entries.flatMap(({ key, value }) => [key, value])
  if (node.kind === 'sequence') return node.items
  return node.kind === 'alias' ? [node.target] : []
}
