// Parses the output of a template as YAML 1.1, like Go's yaml.v2, into a JSON value.

import type { JsonValue } from '../../formats/go/json.ts'
import { acceptsTrailingText } from '../../platform/schema/yaml/flow-tail.ts'
import { isMergeKey, type MappingNode, type ScalarNode, type YamlNode } from '../../platform/schema/yaml/yaml-node.ts'
import { readYaml } from '../../platform/schema/yaml/yaml-reader.ts'
import { resolvePlain } from '../../platform/schema/yaml/yaml-scalar.ts'

/**
 * Limits for the size and the depth of a value. Aliases can expand a short text into a huge value, and brackets can
 * nest deeply. No real payload reaches these limits. If a text has more characters than minNodeLimit, its value may
 * have one node for each character, because a text without aliases never has more nodes than that.
 */
const minNodeLimit = 100_000
const maxDepth = 1000

/** Returns the value of the first YAML document in a text, or undefined if the text is not valid YAML. */
export function parseRenderedValue(text: string): { readonly value: JsonValue } | undefined {
  if (isPlainScalar(text)) return { value: resolveText(text.trimEnd()).value }
  const json = parseJson(text)
  if (json !== undefined) return { value: json }
  if (isTooDeep(text)) return undefined
  try {
    const root = readRoot(text)
    return root === undefined
      ? undefined
      : { value: new ValueDecoder(Math.max(minNodeLimit, text.length)).decode(root, 0) }
  } catch (error) {
    // The parser throws a RangeError if its stack overflows, for example because of deeply nested brackets.
    if (error instanceof UndecodableYaml || error instanceof RangeError) return undefined
    throw error
  }
}

/**
 * Matches what JSON and YAML 1.1 read differently: white space between values, and unusual characters and escapes. Also
 * matches keys that consist of one escaped character, because JSON.parse in V8 13 confuses such keys with each other.
 */
const ambiguous =
  /[\t\n\r\u007f-\u009f\u2028\u2029\ufeff\ufffe\uffff]|\\(?:[^"\\bfnrtu]|u[dD][89a-fA-F])|"\\(?:u....|.)":/

/**
 * Parses JSON that has the same meaning in YAML, such as the output of `toJson`. Returns undefined for other texts.
 * Parsing the JSON of thousands of alerts as YAML would take seconds, and much memory.
 */
function parseJson(text: string): JsonValue | undefined {
  // A string of `toJson` may have characters that YAML does not allow, and must arrive as that string.
  if (!text.startsWith('"') && (!/^[[{]/.test(text) || ambiguous.test(text))) return undefined
  try {
    const value = JSON.parse(text) as JsonValue
    return isUnambiguous(value, 0) ? value : undefined
  } catch {
    return undefined
  }
}

/**
 * Returns true if a JSON value certainly has the same meaning in YAML. This is not certain for numbers, which have
 * other notations in YAML, and for long keys, because yaml.v2 limits their length.
 */
function isUnambiguous(value: JsonValue, level: number): boolean {
  if (typeof value === 'number' || level > 100) return false
  if (typeof value !== 'object' || value === null) return true
  return Object.entries(value).every(([key, member]) => key.length < 1000 && isUnambiguous(member, level + 1))
}

/** Whether a text contains no YAML syntax, and therefore needs no parser. This is true for most texts. */
function isPlainScalar(text: string): boolean {
  return /^[A-Za-z0-9][\w ./()%-]*$/.test(text)
}

/**
 * Whether brackets, or block indicators in one line (`- - -`), are nested too deeply. The parser would take seconds for
 * thousands of levels.
 */
function isTooDeep(text: string): boolean {
  const brackets = text.replace(/[^[\]{}]+/g, '')
  let level = 0
  for (const bracket of brackets) {
    level += bracket === '[' || bracket === '{' ? 1 : -1
    if (level > maxDepth) return true
  }
  return /(?:[-?:][ \t]+){1000}/.test(text)
}

function readRoot(text: string): YamlNode | undefined {
  const { root, problems, stoppedAt } = readYaml(text)
  const [problem] = problems
  if (problem === undefined)
    return root ?? { kind: 'scalar', range: { start: 0, end: 0 }, text: '', plain: true, tag: '' }
  // yaml.v2 ignores some texts after a list or map in brackets, but our parser reports them as a problem. In this case,
  // only the list or map is parsed again.
  const whole = text.slice(0, stoppedAt ?? problem.range.start).trimEnd()
  if (!/^\s*(\[[\s\S]*\]|\{[\s\S]*\})$/.test(whole)) return undefined
  const head = readYaml(whole)
  if (head.problems.length > 0 || head.root?.kind === 'scalar') return undefined
  return acceptsTrailingText(text.slice(whole.length), { oneLine: !whole.trim().includes('\n') })
    ? head.root
    : undefined
}

/** Thrown for valid YAML that yaml.v2 does not decode. */
class UndecodableYaml extends Error {}

class ValueDecoder {
  readonly #maxNodes: number
  #nodes = 0

  constructor(maxNodes: number) {
    this.#maxNodes = maxNodes
  }

  decode(node: YamlNode, level: number): JsonValue {
    if (++this.#nodes > this.#maxNodes || level > maxDepth) throw new UndecodableYaml()
    if (node.kind === 'alias') return this.decode(node.target, level + 1)
    if (node.kind === 'scalar') return scalarValue(node)
    if (node.kind === 'sequence') return node.items.map((item) => this.decode(item, level + 1))
    return this.#object(node, level)
  }

  /** Decodes a map. If a key is repeated, its last value counts. In the configuration file, that is an error. */
  #object(node: MappingNode, level: number): { readonly [key: string]: JsonValue } {
    const object: Record<string, JsonValue> = Object.create(null)
    for (const entry of node.entries) {
      if (isMergeKey(entry.key)) {
        Object.assign(object, this.#merged(entry.value, level + 1))
        continue
      }
      const key = this.decode(entry.key, level + 1)
      if (typeof key === 'object' && key !== null) throw new UndecodableYaml()
      // Alertmanager drops entries whose key is not a string (template.go normalizeYAMLValue).
      if (typeof key === 'string') object[key] = this.decode(entry.value, level + 1)
    }
    return object
  }

  /** Returns the entries that a merge key (`<<`) adds. If several maps have the same key, the first one wins. */
  #merged(node: YamlNode, level: number): { readonly [key: string]: JsonValue } {
    if (++this.#nodes > this.#maxNodes || level > maxDepth) throw new UndecodableYaml()
    if (node.kind === 'alias') return this.#merged(node.target, level + 1)
    if (node.kind === 'mapping') return this.#object(node, level)
    if (node.kind === 'scalar') throw new UndecodableYaml()
    return Object.assign({}, ...node.items.map((item) => this.#merged(item, level + 1)).reverse())
  }
}

const longTag = 'tag:yaml.org,2002:'

function scalarValue({ text, plain, tag }: ScalarNode): JsonValue {
  if (tag === '') return plain ? resolveText(text).value : text
  const wanted = { int: 'integer', float: 'float', bool: 'boolean', null: 'null' }[tag.replace(longTag, '')]
  if (wanted === undefined) return text
  const { type, value } = resolveText(text)
  if (type !== wanted && !(wanted === 'float' && type === 'integer')) throw new UndecodableYaml()
  return value
}

function resolveText(text: string): { readonly type: string; readonly value: JsonValue } {
  const { type, value } = resolvePlain(text)
  return { type, value: type === 'timestamp' ? text : value }
}
