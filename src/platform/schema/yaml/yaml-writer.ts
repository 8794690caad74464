// Prints a value as YAML, byte for byte as Alertmanager prints its configuration in /api/v2/status. The `yaml` package
// cannot do that, because it quotes and wraps strings differently.

import { columnAfter, formatString, lineBreak, type Position, wrapColumn } from './format-string.ts'
import { type Layout, layoutOf, type Pair } from './layout.ts'
import { quotingOf } from './quoting.ts'
import type { YamlValue } from './yaml-value.ts'

const step = '  '
const extensionHeading = '# In force, but unknown to Alertmanager:\n'

/** A longer key is introduced by `?`. */
const maxImplicitKeyBytes = 128

/** Returns the YAML text of a value. */
export function writeYaml(value: YamlValue): string {
  const root = layoutOf(value)
  return block(root, { column: 0, margin: isBlockCollection(root) ? '' : step })
}

/** Returns a text that `writeYaml` has printed, with Tocsin's own keys no longer commented out. */
export function withExtensions(printed: string): string {
  const section = new RegExp(`^([ -]*)${extensionHeading}( *)(# .*\\n(?:\\2# .*\\n)*)(?:\\2\\{\\}\\n)?`, 'gm')
  // Such a key may contain further ones.
  return printed.replace(section, (_, lead: string, _margin, lines: string) =>
    withExtensions(lead + lines.replace(/^( *)# /gm, '$1')),
  )
}

function isBlockCollection(node: Layout): boolean {
  return 'flow' in node && !node.flow
}

/** Formats a value that is not inside brackets or braces, up to and including its last line break. */
function block(node: Layout, position: Position): string {
  const { margin } = position
  if (node.kind === 'list' && !node.flow) {
    const items = node.items.map((item) => prefixed('- ', item, margin))
    return align(items, margin)
  }
  if (node.kind === 'mapping' && !node.flow) return blockMapping(node.pairs, margin)
  if (node.kind !== 'text') return `${flow(node, position)}\n`
  const quoting = quotingOf(node.text, false)
  return formatString(node.text, quoting, position) + (quoting === 'block' ? '' : '\n')
}

/** Formats a value that begins on the same line as a prefix, such as `- ` or `receiver: `. */
function prefixed(prefix: string, node: Layout, margin: string): string {
  return prefix + block(node, { column: margin.length + prefix.length, margin: margin + step })
}

/** Tocsin's own keys are commented out, so that amtool can read the result. */
function blockMapping(pairs: readonly Pair[], margin: string): string {
  const parts = pairs.map((pair, i) => {
    if (!pair.isExtension) return blockPair(pair, margin)
    const heading = pairs[i - 1]?.isExtension ? '' : extensionHeading + margin
    return heading + commentOut(blockPair(pair, ''), margin)
  })
  // Comments alone would be read as null.
  if (pairs.every(({ isExtension }) => isExtension)) parts.push('{}\n')
  return align(parts, margin)
}

/** Puts the margin before each part but the first. `join` would copy the text again at every level of nesting. */
function align(parts: readonly string[], margin: string): string {
  let aligned = ''
  for (const part of parts) aligned += aligned === '' ? part : margin + part
  return aligned
}

function commentOut(printed: string, margin: string): string {
  const lines = printed.trimEnd().split(lineBreak)
  return lines.map((line) => `# ${line}\n`).join(margin)
}

function blockPair({ key, value }: Pair, margin: string): string {
  const name = implicitKey(key, false)
  if (name === undefined) return prefixed('? ', key, margin) + margin + prefixed(': ', value, margin)
  if (!isBlockCollection(value)) return prefixed(`${name}: `, value, margin)
  // The dashes of a list are aligned with its key.
  const inner = value.kind === 'list' ? margin : margin + step
  return `${name}:\n${inner}${block(value, { column: inner.length, margin: inner })}`
}

/** Formats the key for `key: value`. Returns undefined if the key needs the explicit form, `? key : value`. */
function implicitKey(key: Layout, inFlow: boolean): string | undefined {
  if (!('text' in key) || lineBreak.test(key.text) || Buffer.byteLength(key.text) > maxImplicitKeyBytes)
    return undefined
  return key.kind === 'literal' ? key.text : formatString(key.text, quotingOf(key.text, inFlow))
}

/** Formats a value in flow style, without a line break at its end. */
function flow(node: Layout, position: Position): string {
  if (node.kind === 'literal') return node.text
  if (node.kind === 'text') return formatString(node.text, quotingOf(node.text, true), position)
  if (node.kind === 'list') return `[${commaSeparated(node.items, flowItem, position)}]`
  const pairs = node.pairs.filter(({ isExtension }) => !isExtension)
  return `{${commaSeparated(pairs, flowPair, position)}}`
}

/** Formats the content of a flow collection whose opening bracket is at `position`. */
function commaSeparated<T>(items: readonly T[], format: (item: T, at: Position) => string, position: Position): string {
  const pieces: string[] = []
  let next = advance(position, '[')
  for (const item of items) {
    const gap = breakIfFull(next) ?? (pieces.length === 0 ? '' : ' ')
    const piece = gap + format(item, advance(next, gap))
    pieces.push(piece)
    next = advance(next, `${piece},`)
  }
  return pieces.join(',')
}

function flowItem(node: Layout, { column, margin }: Position): string {
  return flow(node, { column, margin: margin + step })
}

function flowPair({ key, value }: Pair, position: Position): string {
  const prefix = `${implicitKey(key, true) ?? explicitFlowKey(key, position)}: `
  return prefix + flowItem(value, advance(position, prefix))
}

function explicitFlowKey(key: Layout, position: Position): string {
  const printed = `? ${flowItem(key, advance(position, '? '))}`
  return printed + (breakIfFull(advance(position, printed)) ?? ' ')
}

function breakIfFull({ column, margin }: Position): string | undefined {
  return column > wrapColumn ? `\n${margin}` : undefined
}

function advance({ column, margin }: Position, printed: string): Position {
  return { column: columnAfter(printed, column), margin }
}
