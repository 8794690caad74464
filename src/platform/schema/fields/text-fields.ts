// Fields that are decoded from the text of a scalar: strings, secrets, paths, durations and choices.

import { Regexp } from '../../../model/matchers/regexp.ts'
import { formatDuration, formatGoDuration, parseDuration, parseGoDuration } from '../../../model/time/duration.ts'
import type { Duration } from '../../../model/time/instant.ts'
import type { DecodeContext } from '../decode-context.ts'
import type { Field, TextFormat } from '../field.ts'
import { Secret, secretMark } from '../secret.ts'
import type { ContentNode } from '../yaml/yaml-node.ts'
import { scalarText } from '../yaml/yaml-scalar.ts'
import { yamlText } from '../yaml/yaml-value.ts'

/** Returns the text of a scalar. Reports a list or a mapping, and returns undefined for it. */
export function readText(node: ContentNode, context: DecodeContext): string | undefined {
  if (node.kind === 'scalar') return scalarText(node, context.diagnostics)
  context.diagnostics.reportKind(node, 'a string')
  return undefined
}

/** A string. Also accepts a number or a boolean, and returns it as it is written in the file. '' when absent. */
export const text: Field<string> = {
  shape: { type: 'text' },
  zero: '',
  decode: (node, context) => readText(node, context) ?? '',
  encode: yamlText,
  isZero: (value) => value === '',
}

/** A string that is never displayed. Undefined when empty. */
export const secret: Field<Secret | undefined> = {
  shape: { type: 'text', secret: true },
  zero: undefined,
  decode(node, context) {
    context.diagnostics.mask(node)
    const value = readText(node, context)
    return value ? new Secret(value) : undefined
  },
  encode: (value) => (value === undefined ? { kind: 'literal', text: 'null' } : yamlText(secretMark)),
  isZero: (value) => value === undefined,
}

/** Like `secret`, but for keys where an empty secret differs from an absent one. Wrap this field in `optional`. */
export const nullableSecret: Field<Secret> = {
  shape: { type: 'text', secret: true },
  zero: new Secret(''),
  decode(node, context) {
    context.diagnostics.mask(node)
    return new Secret(readText(node, context) ?? '')
  },
  encode: (value) => (value.reveal() === '' ? { kind: 'literal', text: 'null' } : yamlText(secretMark)),
  isZero: () => false,
}

/**
 * Makes a field mask its value in the lines that problems quote. Use this for a value that may contain a secret, but
 * that is not masked in the printed configuration, as in Alertmanager.
 */
export function masked<T>(field: Field<T>): Field<T> {
  return {
    ...field,
    decode(node, context) {
      context.diagnostics.mask(node)
      return field.decode(node, context)
    },
  }
}

/**
 * Like `filePath`, but without a check that the file can be read. Use this for a path that may be a pattern such as
 * `*.tmpl`, or whose file may not exist yet. '' when absent.
 */
export const relativePath: Field<string> = {
  ...text,
  shape: { type: 'text', format: 'file' },
  decode: (node, context) => context.resolvePath(readText(node, context) ?? '', node),
}

/** A path. A relative path is resolved against the folder of the configuration file. '' when absent. */
export const filePath: Field<string> = recordingFile('configuration')

/** A path. A relative path is resolved against the working directory, as in Alertmanager. '' when absent. */
export const workingDirectoryPath: Field<string> = recordingFile('working directory')

/** Returns a field that adds its path to `context.files`. A later check finds out whether the file can be read. */
function recordingFile(base: 'configuration' | 'working directory'): Field<string> {
  return {
    ...relativePath,
    decode(node, context) {
      const isMasked = node.kind === 'scalar' && !looksLikePath(node.text)
      if (isMasked) context.diagnostics.mask(node)
      const path = (base === 'configuration' ? relativePath : text).decode(node, context)
      const usesWorkingDirectory = base === 'working directory' && !path.startsWith('/')
      const folder = usesWorkingDirectory && { configFolder: context.resolvePath('.', node) }
      if (path !== '') context.files.push({ range: node.range, path, isMasked, ...folder })
      return path
    },
  }
}

/**
 * Returns false for a text that may be a secret, written by mistake where the path of a file with the secret belongs.
 */
function looksLikePath(text: string): boolean {
  return /^\.{0,2}\/|^[\w/-]+\.\w{1,5}$/.test(text)
}

/** A duration in Prometheus's format, such as `1h30m`. 0 when absent. */
export const duration: Field<Duration> = parsedText({
  format: 'duration',
  zero: 0,
  parse: parseDuration,
  print: formatDuration,
  isZero: (value) => value === 0,
  hint: 'Use whole numbers with units (ms, s, m, h, d, w, y), such as 30s or 1h30m.',
})

/** A duration in Go's format, such as `1m30s`. Unlike in goDuration, a number needs a unit. 0 when absent. */
export const goDurationText: Field<Duration> = parsedText({
  format: 'go-duration',
  zero: 0,
  parse: parseGoDuration,
  print: formatGoDuration,
  isZero: (value) => value === 0,
  hint: 'Use numbers with units (ns, us, ms, s, m, h), such as 30s or 1m30s.',
})

/** A regular expression in RE2's syntax, anchored at both ends. Undefined when absent. */
export const regexp: Field<Regexp | undefined> = parsedText<Regexp | undefined>({
  format: 'regexp',
  zero: undefined,
  parse: (source) => new Regexp(source),
  print: (value) => value?.source ?? '',
  isZero: (value) => value === undefined,
  hint: 'Use RE2 syntax (https://github.com/google/re2/wiki/Syntax), which does not support lookaround or backreferences.',
})

/** One of several strings. '' when absent. */
export function choice<V extends string>(values: readonly V[], options: { readonly what: string }): Field<V | ''> {
  const known: readonly string[] = values
  return {
    shape: { type: 'text', values },
    zero: '',
    decode(node, context) {
      const value = readText(node, context)
      if (value === undefined) return ''
      if (known.includes(value)) return value as V
      context.diagnostics.report(
        node,
        `${JSON.stringify(value)} is not a ${options.what}`,
        `Use one of: ${values.join(', ')}.`,
      )
      return ''
    },
    encode: yamlText,
    isZero: (value) => value === '',
  }
}

/** A string that `parse` converts. If `parse` throws an Error, its message is reported as a problem. */
export function parsedText<T>(options: {
  readonly format: TextFormat
  readonly zero: T
  readonly parse: (text: string, context: DecodeContext, node: ContentNode) => T
  readonly print: (value: T) => string
  readonly isZero: (value: T) => boolean
  readonly hint: string
}): Field<T> {
  const { format, zero, parse, print, isZero, hint } = options
  return {
    shape: { type: 'text', format },
    zero,
    decode(node, context) {
      const source = readText(node, context)
      if (source === undefined) return zero
      try {
        return parse(source, context, node)
      } catch (error) {
        context.diagnostics.report(node, (error as Error).message, hint)
        return zero
      }
    },
    encode: (value) => yamlText(print(value)),
    isZero,
  }
}
