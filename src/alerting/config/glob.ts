// Finds files by a glob pattern, as Go's path/filepath.Glob does. Supports `*`, `?` and `[a-z]` within a path segment,
// and `\` to escape a character. There is no `**` and no `{a,b}`. `glob` also matches names that start with a dot.

import { readdir, stat } from 'node:fs/promises'
import { join, resolve } from 'node:path'

/** An invalid pattern. */
export class GlobError extends Error {
  override readonly name = 'GlobError'
}

/**
 * Returns the files and folders that match a pattern, sorted. Ignores folders that cannot be read.
 * @throws GlobError if the pattern is invalid
 */
export function glob(pattern: string): Promise<readonly string[]> {
  return find(pattern, segmentPattern)
}

/**
 * Like `glob`, but as in a shell, a name that starts with a dot is matched only by a segment that does. Tocsin's own
 * patterns use this, because Kubernetes and editors put hidden entries such as `..data` beside the files.
 */
export function globVisible(pattern: string): Promise<readonly string[]> {
  return find(pattern, visiblePattern)
}

async function find(pattern: string, compile: (segment: string) => RegExp): Promise<readonly string[]> {
  const [first = '', ...rest] = pattern.split('/')
  let found = [first === '' && pattern.startsWith('/') ? '/' : '']
  for (const segment of first === '' ? rest : [first, ...rest]) {
    if (segment === '') continue
    found = hasMagic(segment) ? await expand(found, compile(segment)) : found.map((path) => join(path, segment))
  }
  const present = await Promise.all(found.map((path) => exists(path)))
  return found.filter((_, index) => present[index])
}

/** Whether `globVisible` would find this path if it existed. */
export function matchesPattern(path: string, pattern: string): boolean {
  const names = resolve(path).split('/')
  const segments = resolve(pattern).split('/')
  return (
    names.length === segments.length && segments.every((segment, i) => visiblePattern(segment).test(names[i] ?? ''))
  )
}

function hasMagic(segment: string): boolean {
  return /[*?[\\]/.test(segment)
}

async function expand(folders: readonly string[], pattern: RegExp): Promise<string[]> {
  const found: string[] = []
  for (const folder of folders) {
    const names = await readdir(folder === '' ? '.' : folder).catch(() => [])
    for (const name of names.sort()) if (pattern.test(name)) found.push(join(folder, name))
  }
  return found
}

async function exists(path: string): Promise<boolean> {
  return (await stat(path).catch(() => undefined)) !== undefined
}

/**
 * Converts one path segment of a pattern to a regular expression. A RegExp may backtrack, which is harmless here
 * because file names are short.
 */
function segmentPattern(segment: string): RegExp {
  let source = ''
  for (let rest = segment; rest !== '';) {
    const [token, translated] = nextToken(rest)
    source += translated
    rest = rest.slice(token.length)
  }
  return new RegExp(`^${source}$`, 'su')
}

function visiblePattern(segment: string): RegExp {
  const pattern = segmentPattern(segment)
  return /^\\?\./.test(segment) ? pattern : new RegExp(`^(?!\\.)${pattern.source}`, pattern.flags)
}

/** Returns the next token of a pattern, and the regular expression for it. Follows Go's path.Match. */
function nextToken(rest: string): readonly [string, string] {
  if (rest.startsWith('*')) return ['*', '.*']
  if (rest.startsWith('?')) return ['?', '.']
  if (rest.startsWith('\\')) {
    const [, character] = /^\\(.)/su.exec(rest) ?? []
    if (character === undefined) throw new GlobError('syntax error in pattern: a trailing \\')
    return [`\\${character}`, escapeCharacter(character)]
  }
  if (rest.startsWith('[')) {
    const set = /^\[(\^?)((?:(?:\\.|[^\]\\-])(?:-(?:\\.|[^\]\\-]))?)+)\]/su.exec(rest)
    if (set === null) throw new GlobError('syntax error in pattern: an unclosed [ or an empty set')
    const members = (set[2] as string).replace(/\\?(.)(?:-\\?(.))?/gsu, (_, first, last = first) =>
      rangeOf(first, last),
    )
    return [set[0], `[${set[1]}${members}]`]
  }
  const character = String.fromCodePoint(rest.codePointAt(0) as number)
  return [character, escapeCharacter(character)]
}

/** In Go, a range that runs backwards, such as `m-a` in `[team-a]`, is valid and empty. */
function rangeOf(first: string, last: string): string {
  const from = first.codePointAt(0) ?? 0
  const to = last.codePointAt(0) ?? 0
  return from > to ? '' : `\\u{${from.toString(16)}}-\\u{${to.toString(16)}}`
}

function escapeCharacter(character: string): string {
  return /[\\^$.*+?()[\]{}|/]/.test(character) ? `\\${character}` : character
}
