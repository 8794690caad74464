// Parses the first YAML document of a file into nodes, which the fields decode.

import {
  Composer,
  type Document,
  isAlias,
  isMap,
  isScalar,
  isSeq,
  Lexer,
  type Node,
  Parser,
  type Scalar,
  type YAMLError,
} from 'yaml'
import { withLineFeeds } from '../../../formats/line-feeds.ts'
import { type Chunked, runSync } from '../../event-loop/chunked.ts'
import type { Finding } from '../diagnostics.ts'
import { blockScalarText } from './block-scalar.ts'
import { CommentFinder } from './comments.ts'
import { CutAfterEscapedQuote, type IndentedText, indentContinuedLines, withoutIndentation } from './continued-lines.ts'
import { findMarkdownFence } from './markdown-fence.ts'
import { findForbiddenTab } from './tab-indentation.ts'
import type { AliasNode, MappingNode, Range, ScalarNode, SequenceNode, YamlNode } from './yaml-node.ts'

/** The result of parsing a file. The root is undefined for an empty file and for a file with syntax errors. */
export interface YamlDocument {
  readonly root: YamlNode | undefined
  readonly problems: readonly Finding[]
  /** The position of the first syntax error in the text. `problems` may name its cause instead, which is elsewhere. */
  readonly stoppedAt?: number | undefined
  /** See `CommentFinder`. The positions are without `offset`. After a syntax error, all of the text may be one. */
  readonly comments: readonly Range[]
}

type Composed = Document.Parsed & Pick<YamlDocument, 'comments'>

/** Converts the text of a scalar that is a value, and not a key. */
export type ConvertValue = (text: string, range: Range) => string

/**
 * Parses the first document of a text. Ignores all other documents, as Alertmanager does: `findSecondDocument` finds
 * them.
 */
export function readYaml(text: string): YamlDocument {
  return runSync(readYamlChunked(text))
}

/**
 * Like readYaml, but works in chunks, so that a large file does not block the event loop.
 * @param offset is added to all positions: see `Diagnostics.addSource`
 */
export function* readYamlChunked(written: string, convertValue?: ConvertValue, offset = 0): Chunked<YamlDocument> {
  // A carriage return alone is a line break in YAML and in Go's yaml.v2, but not in the yaml package.
  const text = withLineFeeds(written)
  const refuse = (problems: readonly Finding[]): YamlDocument => ({
    root: undefined,
    comments: [{ start: 0, end: text.length }],
    problems: problems.map((each) => ({
      ...each,
      range: { start: offset + each.range.start, end: offset + each.range.end },
    })),
  })
  const control = controlCharacter(text)
  if (control !== undefined) return refuse([control])
  const document = yield* compose(text)
  const repaired = document.errors.length === 0 ? undefined : yield* indentContinuedLines(text, compose)
  if (repaired === undefined && document.errors.length > 0) {
    const problems = syntaxProblems(document.errors, text)
    const fence = findMarkdownFence(text)
    return { ...refuse(fence ? [fence] : problems), stoppedAt: problems[0]?.range.start }
  }
  const indented = repaired ?? withoutIndentation(text)
  const composed = indented.text === text ? document : yield* compose(indented.text)
  yield 'long'
  const { originalOffset } = indented
  return {
    ...convert(composed, { ...indented, originalOffset: (at) => offset + originalOffset(at) }, convertValue),
    comments: composed.comments.map(({ start, end }) => ({ start: originalOffset(start), end: originalOffset(end) })),
  }
}

function* compose(text: string): Chunked<Composed> {
  const cuts: CutAfterEscapedQuote[] = []
  const comments = new CommentFinder(text)
  const document = yield* parseFirstDocument(text, comments, (cut) => cuts.push(cut))
  document.errors = document.errors.filter(({ message }) => !ignoredErrors.test(message))
  // The errors after a cut may only follow from it.
  const [cut] = cuts
  if (cut) document.errors.splice(document.errors.filter(({ pos }) => pos[0] < cut.pos[0]).length, 0, cut)
  return Object.assign(document, { comments: comments.ranges })
}

/** Parses the first document of a text, and does not read the rest. */
function* parseFirstDocument(
  text: string,
  comments: CommentFinder,
  onCut: (cut: CutAfterEscapedQuote) => void,
): Chunked<Document.Parsed> {
  const parser = new Parser()
  // With the failsafe schema, all scalars remain strings. The fields resolve their types later.
  const composer = new Composer({
    version: '1.1',
    schema: 'failsafe',
    uniqueKeys: false,
    merge: false,
    prettyErrors: false,
    logLevel: 'silent',
  })
  for (const lexeme of new Lexer().lex(text)) {
    const start = parser.offset
    for (const token of parser.next(lexeme)) {
      for (const document of composer.next(token)) {
        comments.addUnread(start)
        return document
      }
    }
    comments.add(lexeme, parser.offset)
    const cut = CutAfterEscapedQuote.in(lexeme, parser.offset)
    if (cut) onCut(cut)
    yield 'short'
  }
  for (const token of parser.end()) {
    // If the text has only one document, this token contains all of it, so the next step takes long.
    yield 'long'
    for (const document of composer.next(token)) return document
  }
  for (const document of composer.end(true, text.length)) return document
  throw new Error('the YAML parser returned no document')
}

/** The yaml package reports a comment directly after a bracket or a quote as an error, but Go's yaml.v2 accepts it. */
const ignoredErrors = /^Comments must be separated from other tokens/

function convert(
  document: Document.Parsed,
  { text, originalOffset }: IndentedText,
  convertValue: ConvertValue = (value) => value,
): Pick<YamlDocument, 'root' | 'problems'> {
  const problems: Finding[] = []
  const tab = findForbiddenTab(text, document)
  if (tab !== undefined) {
    const start = originalOffset(tab)
    problems.push({
      range: { start, end: start + 1 },
      message: 'YAML: Tabs are not allowed as indentation',
      hint: 'Indent with spaces. If the line is blank, remove the tab.',
    })
  }
  if (document.directives?.yaml.explicit && document.directives.yaml.version !== '1.1') {
    problems.push({
      range: { start: originalOffset(0), end: originalOffset(0) + 1 },
      message: 'only YAML 1.1 is supported',
      hint: 'Remove the %YAML line.',
    })
  }
  if (problems.length > 0 || document.contents === null) return { root: undefined, problems }
  const anchors = new Map<string, YamlNode>()

  function convertNode(node: Node | null, at: number, isKey = false): YamlNode {
    if (node === null) return emptyScalar(at)
    const range: Range = { start: originalOffset(node.range?.[0] ?? at), end: originalOffset(node.range?.[1] ?? at) }
    if (isAlias(node)) return convertAlias(node.source, range)
    if (isScalar(node)) {
      const plain = node.type === 'PLAIN' || node.type === undefined
      const isBlock = node.type === 'BLOCK_LITERAL' || node.type === 'BLOCK_FOLDED'
      const value = isBlock ? blockScalarText(node as Scalar.Parsed, text) : String(node.value ?? '')
      const scalar: ScalarNode = {
        kind: 'scalar',
        range,
        text: isKey ? value : convertValue(value, range),
        plain,
        tag: node.tag ?? '',
      }
      return anchored(node.anchor, scalar)
    }
    if (isSeq(node)) {
      const items: YamlNode[] = []
      // The anchor is registered before the items are converted, because an item may be an alias of this sequence.
      const sequence: SequenceNode = anchored(node.anchor, { kind: 'sequence', range, items })
      for (const item of node.items) items.push(convertNode(item as Node | null, range.start))
      return sequence
    }
    const pairs: { key: YamlNode; value: YamlNode }[] = []
    const mapping: MappingNode = anchored(node.anchor, { kind: 'mapping', range, entries: pairs })
    if (!isMap(node)) return mapping
    for (const pair of node.items) {
      const key = convertNode(pair.key as Node | null, range.start, true)
      pairs.push({ key, value: convertNode(pair.value as Node | null, key.range.end) })
    }
    return mapping
  }

  function anchored<N extends YamlNode>(name: string | undefined, node: N): N {
    if (name !== undefined) anchors.set(name, node)
    return node
  }

  function convertAlias(name: string, range: Range): YamlNode {
    const target = anchors.get(name)
    if (target !== undefined) return { kind: 'alias', range, name, target } satisfies AliasNode
    problems.push({
      range,
      // The message does not contain the name, because the alias may be a password that begins with a star.
      message: 'unknown anchor',
      hint: 'Put the value in quotes if it starts with an asterisk. Otherwise, define the anchor above this line.',
    })
    return emptyScalar(range.start)
  }

  const root = convertNode(document.contents as Node, originalOffset(0))
  return problems.length > 0 ? { root: undefined, problems } : { root, problems }
}

function emptyScalar(at: number): ScalarNode {
  return { kind: 'scalar', range: { start: at, end: at }, text: '', plain: true, tag: '' }
}

/**
 * Converts the errors of the yaml package. Keeps only the first error of each line, because it usually causes the
 * others.
 */
function syntaxProblems(errors: readonly YAMLError[], text: string): readonly Finding[] {
  const problems: Finding[] = []
  for (const error of errors) {
    const previous = problems.at(-1)
    const isFollowUp = previous !== undefined && !text.slice(previous.range.start, error.pos[0]).includes('\n')
    if (!isFollowUp) problems.push(syntaxProblem(error, text))
  }
  return problems
}

function syntaxProblem(error: YAMLError, text: string): Finding {
  const [start, end] = error.pos
  if (error.code === 'BLOCK_AS_IMPLICIT_KEY') return nestedMapping(start, text)
  const bracket = /must be sufficiently indented and end with a (.)/.exec(error.message)?.[1]
  if (bracket !== undefined) {
    const message = 'YAML: a bracket above this line is not closed'
    return { range: { start, end: start + 1 }, message, hint: `Add the missing ${bracket} above.` }
  }
  return {
    range: { start, end: Math.max(end, start + 1) },
    message: `YAML: ${withoutSource(error.message)}`,
    hint: syntaxHints[error.code] ?? 'Correct the syntax, or put the value in quotes.',
  }
}

/**
 * Describes the error that a value seems to contain a key. The cause is a colon in a text, or a next line that is
 * indented too much.
 */
function nestedMapping(start: number, text: string): Finding {
  const lineEnd = (text.indexOf('\n', start) + 1 || text.length + 1) - 1
  if (/:(?:\s|$)/.test(text.slice(start, lineEnd))) {
    return {
      range: { start, end: lineEnd },
      message: 'YAML: a text that contains a colon and a blank needs quotes',
      hint: 'Put the whole value in quotes.',
    }
  }
  const next = lineEnd + text.slice(lineEnd).search(/\S|$/)
  return {
    range: { start: next, end: next + 1 },
    message: 'YAML: this line is indented too much, because the key above it has a value already',
    hint: 'Align it with the keys above it.',
  }
}

/**
 * Removes the text of the file from a message of the yaml package, because it may be secret. The text is at the end,
 * after a colon or after `Invalid escape sequence`.
 */
function withoutSource(message: string): string {
  return message.replace(/(?<=\S): .*$|(?<=^Invalid escape sequence) .*$/s, '')
}

const syntaxHints: Partial<Record<YAMLError['code'], string>> = {
  BAD_DQ_ESCAPE: String.raw`Inside double quotes, write each backslash twice, as in "\\d+".`,
  BAD_INDENT: 'Check the indentation of this line and the one before it.',
  BAD_SCALAR_START: 'Put the value in quotes.',
  BLOCK_IN_FLOW: 'Close the bracket or brace first.',
  MISSING_CHAR: 'Add the missing colon, comma, quote or bracket before this position, or correct the indentation.',
  MULTILINE_IMPLICIT_KEY: 'Is the colon missing, or is something left unclosed on the previous line?',
  TAB_AS_INDENT: 'Indent with spaces, not with tabs.',
  UNEXPECTED_TOKEN: 'If this is part of the value, put the value in quotes.',
}

/**
 * Finds a character that YAML does not allow anywhere (yaml.v2 readerc.go). A byte order mark is allowed only at the
 * start.
 */
function controlCharacter(text: string): Finding | undefined {
  const body = text.replace(/^\ufeff/, '')
  const at = body.search(/[^\t\n\r\x20-\x7e\x85\xa0-\ud7ff\ue000-\ufefe\uff00-\ufffd\u{10000}-\u{10ffff}]/u)
  if (at < 0) return undefined
  const start = at + text.length - body.length
  const code = (text.codePointAt(start) ?? 0).toString(16).toUpperCase().padStart(4, '0')
  return {
    range: { start, end: start + 1 },
    message: `YAML: the character U+${code} is not allowed`,
    hint: 'Remove it, or use an escape sequence inside double quotes.',
  }
}
