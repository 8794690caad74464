// Collects the problems and warnings of a file while it is decoded. Problems quote lines of the file, in which secrets
// are masked.

import type { Problem, Severity } from './config-error.ts'
import type { SourceText } from './source-text.ts'
import type { ContentNode, Located, Range, ScalarNode, YamlNode } from './yaml/yaml-node.ts'

/** A mistake at a position of the file. */
export interface Finding extends Located {
  readonly message: string
  /** How to correct the mistake: one or more whole sentences. */
  readonly hint: string
  /** How the line should look. Undefined if the line may contain a secret, or if the correction is unknown. */
  readonly corrected?: string
}

/**
 * Thrown to stop the decoding of a file whose aliases expand to too many values, or that has too many problems. The
 * reason has been reported before.
 */
export class DecodingAborted extends Error {}

/** How many characters of a node are searched for the cause of its problem. */
const maxSearchLength = 4096

interface PlacedSource {
  readonly source: SourceText
  readonly offset: number
}

export class Diagnostics {
  /** The file, and those that `addSource` has added, each with the offset at which its positions begin. */
  readonly #sources: [PlacedSource, ...PlacedSource[]]
  readonly #maskMessage: (message: string) => string
  /**
   * The errors and warnings, and their positions in the file. The keys of the map consist of offset and message, so
   * that equal problems are listed once.
   */
  readonly #found = new Map<string, { range: Range; problem: Problem }>()
  readonly #maxProblems: number
  #problemCount = 0
  #problemsInScope = 0

  /**
   * @param maskMessage removes secrets from messages and hints
   * @param maxProblems after this many errors, `report` throws DecodingAborted
   */
  constructor(
    source: SourceText,
    maskMessage: (message: string) => string = (message) => message,
    maxProblems = Number.POSITIVE_INFINITY,
  ) {
    this.#maxProblems = maxProblems
    this.#sources = [{ source, offset: 0 }]
    this.#maskMessage = maskMessage
  }

  /** Adds a file that is decoded together with the first. Returns the offset to add to all of its positions. */
  addSource(source: SourceText): number {
    const last = this.#sources.at(-1) as PlacedSource // there is a first one
    // A position may be just behind the end of a text.
    const offset = last.offset + last.source.text.length + 2
    this.#sources.push({ source, offset })
    return offset
  }

  /** Returns the path of the added file that a node is in, or undefined for a node of the first file. */
  addedFileOf(at: Located): string | undefined {
    const { source, offset } = this.#place(at.range)
    return offset === 0 ? undefined : source.file
  }

  /** All errors so far, in the order of the file. */
  get problems(): readonly Problem[] {
    return this.#ofSeverity('error')
  }

  get problemCount(): number {
    return this.#problemCount
  }

  /** All warnings so far, in the order of the file. */
  get warnings(): readonly Problem[] {
    return this.#ofSeverity('warning')
  }

  /**
   * The number of problems that were reported for the object that is being decoded, without those of the objects inside
   * it.
   */
  get problemsInScope(): number {
    return this.#problemsInScope
  }

  /**
   * Runs `read`, which decodes one object. Its problems do not count in the `problemsInScope` of the object around it.
   */
  inScope(read: () => void): void {
    const outer = this.#problemsInScope
    this.#problemsInScope = 0
    read()
    this.#problemsInScope = outer
  }

  /**
   * Reports a problem at a node. The same problem at the same position is listed once, even if aliases lead to the node
   * several times.
   */
  report(at: Located | YamlNode, message: string, hint: string): void {
    if (this.#problemCount >= this.#maxProblems) {
      const summary = `there are more than ${this.#maxProblems} problems`
      this.#add('error', { range: at.range, message: summary, hint: 'Correct these to see the others.' })
      throw new DecodingAborted()
    }
    this.#problemsInScope++
    const finding = this.#falseBlankNear(at) ?? (this.#isContinued(at) ? continuedValue : { message, hint })
    if (this.#add('error', { range: at.range, ...finding })) this.#problemCount++
  }

  /** Adds a warning. The same warning at the same position is listed once. */
  warn(at: Located, message: string, hint: string): void {
    if (this.#found.size < this.#maxProblems) this.#add('warning', { range: at.range, message, hint })
  }

  /** Converts a finding to a problem with a line and a column. Does not add it to the collected problems. */
  locate(severity: Severity, { message, hint, corrected, ...finding }: Finding): Problem {
    const { source, range } = this.#place(finding.range)
    const { start, end } = range
    const firstLine = source.text.slice(start, end).split('\n', 1)[0] as string
    return {
      severity,
      file: source.file,
      ...source.position(start),
      message: this.#maskMessage(source.withoutSecret(message, range)),
      hint: this.#maskMessage(hint),
      source: new LazyLine(source, start, Math.max(1, [...firstLine.trimEnd()].length), corrected),
    }
  }

  /** True if there is an error at a position for which `isAffected` returns true. */
  hasError(isAffected: (range: Range) => boolean): boolean {
    return [...this.#found.values()].some(({ range, problem }) => problem.severity === 'error' && isAffected(range))
  }

  /** Removes the errors that `isFollowUp` selects by their position, and reports their causes instead. */
  replaceErrors(isFollowUp: (range: Range) => boolean, causes: readonly Finding[]): void {
    for (const [key, { range, problem }] of this.#found) {
      if (problem.severity === 'error' && isFollowUp(range)) this.#found.delete(key)
    }
    for (const cause of causes) this.#add('error', cause)
    this.#problemCount = this.problems.length
  }

  /** Returns the number of the line in which a node begins, from 1. */
  lineOf(at: Located): number {
    const { source, range } = this.#place(at.range)
    return source.lineOf(range.start)
  }

  /** Returns the position of a whole word inside a node, or undefined. */
  find(word: string, at: Located): Range | undefined {
    const { source, offset, range } = this.#place(at.range)
    const { text } = source
    for (let start = text.indexOf(word, range.start); start >= 0; start = text.indexOf(word, start + 1)) {
      const end = start + word.length
      if (end > range.end) return undefined
      if (!/[\w$]/.test(text.charAt(start - 1)) && !/\w/.test(text.charAt(end)))
        return { start: offset + start, end: offset + end }
    }
    return undefined
  }

  /**
   * Returns the position of the character at `index` in a node's text. The file has the same characters in the same
   * order, with indentation, quotes and backslashes between them. Undefined if it lacks one, as with `\u00e9`.
   */
  findCharacter(node: ScalarNode, index: number): Range | undefined {
    const { source, offset, range } = this.#place(node.range)
    let end = range.start
    for (const character of node.text.slice(0, index + 1).replace(/\s+/g, '')) {
      end = source.text.indexOf(character, end) + 1
      if (end === 0 || end > range.end) return undefined
    }
    return { start: offset + Math.max(end - 1, range.start), end: offset + end }
  }

  /**
   * Finds a no-break space, or its like, where YAML needs a blank: in the lines of a node, or in the line before them.
   * Web pages put it into pasted text.
   */
  #falseBlankNear(at: Located): Finding | undefined {
    const { source, offset, range } = this.#place(at.range)
    const { text } = source
    const lineStart = text.lastIndexOf('\n', range.start - 1)
    const from = text.lastIndexOf('\n', lineStart - 1) + 1
    const lines = text.slice(from, text.indexOf('\n', range.end) + 1 || undefined).slice(0, maxSearchLength)
    const found = /^(?:[ -]*|[ -]*[\w"']+: *)(?=[\u00a0\u2000-\u200a\u202f\u3000])/m.exec(lines)
    if (found === null) return undefined
    const index = found.index + found[0].length
    const code = lines.charCodeAt(index).toString(16).toUpperCase().padStart(4, '0')
    return {
      range: { start: offset + from + index, end: offset + from + index + 1 },
      message: `this is ${code === '00A0' ? 'a no-break space' : 'a special space'} (U+${code}), which YAML does not take for a blank`,
      hint: 'Replace it, and any others like it, with an ordinary space. Text pasted from a web page or chat often contains them.',
    }
  }

  /** Whether a node is a value without quotes that goes on in the next line. */
  #isContinued(at: Located | YamlNode): boolean {
    const { source, range } = this.#place(at.range)
    return 'plain' in at && at.plain && source.text.slice(range.start, range.end).includes('\n')
  }

  /** Returns the file of a range, and the range within that file. */
  #place({ start, end }: Range): PlacedSource & Located {
    const { source, offset } = this.#sources.findLast((each) => each.offset <= start) ?? this.#sources[0]
    return { source, offset, range: { start: start - offset, end: end - offset } }
  }

  #add(severity: Severity, finding: Finding): boolean {
    const { range } = finding
    const key = `${range.start} ${finding.message}`
    if (this.#found.has(key)) return false
    this.#found.set(key, { range, problem: this.locate(severity, finding) })
    return true
  }

  #ofSeverity(severity: Severity): readonly Problem[] {
    return [...this.#found.values()]
      .filter(({ problem }) => problem.severity === severity)
      .sort((a, b) => a.range.start - b.range.start)
      .map(({ problem }) => problem)
  }

  /**
   * Reports a node of the wrong kind. `expected` names the right kind, such as `a list` or `a mapping`.
   * @param options.holdsNames true for a list of texts that are no secrets. A name without its brackets, as in
   * `group_by: alertname`, is then quoted.
   */
  reportKind(at: ContentNode, expected: string, { holdsNames = false } = {}): void {
    // The content may be a secret in the wrong place, such as `password:hunter2` without a blank.
    if (!(holdsNames && at.kind === 'scalar' && /^[\w., -]+$/.test(at.text))) this.mask(at)
    const found = at.kind === 'scalar' ? 'a single value' : at.kind === 'mapping' ? 'a mapping' : 'a list'
    if (expected === 'a list' && at.kind === 'mapping') {
      this.report(at, 'expected a list, found a mapping', 'Start each list item with a dash and a space.')
      return
    }
    const lacksBlank = expected === 'a mapping' && at.kind === 'scalar' && /^\w+:\S/.test(at.text)
    const hint = lacksBlank ? 'Add a space after the colon: `key: value`.' : kindHints[expected]
    this.report(at, `expected ${expected}, found ${found}`, hint ?? 'Write a single value.')
  }

  /** Masks a node in all quoted lines, including the lines that earlier problems quote. */
  mask(node: Located): void {
    const { source, range } = this.#place(node.range)
    source.mask(range)
  }

  /** Lets problems quote the values that are not masked in the file of a node. See SourceText.showValues. */
  showValues(at: Located): void {
    this.#place(at.range).source.showValues()
  }
}

/**
 * The message and hint for an invalid value that goes on in the next line. The next line is probably a key with a wrong
 * indentation, so a message about the value would not help. It could also quote a password.
 */
const continuedValue = {
  message: 'this value goes on in the next line',
  hint: 'If the next line is a key, indent it like this one, and put a space after its colon. Otherwise, put the value in quotes.',
}

const kindHints: Readonly<Record<string, string>> = {
  'a list': 'Put it in brackets, such as [a, b]. Or put each item on its own line, starting with a dash.',
  'a mapping': 'Write `key: value` on indented lines.',
}

/**
 * The line that a problem quotes. The line is read only when the problem is printed, because the decoder may find more
 * secrets after the problem was reported, and must mask them in this line too.
 */
class LazyLine {
  readonly width: number
  readonly corrected?: string
  readonly #source: SourceText
  readonly #offset: number

  constructor(source: SourceText, offset: number, width: number, corrected: string | undefined) {
    if (corrected !== undefined) this.corrected = corrected
    this.#source = source
    this.#offset = offset
    this.width = width
  }

  get line(): string {
    return this.#source.lineAt(this.#offset)
  }
}
