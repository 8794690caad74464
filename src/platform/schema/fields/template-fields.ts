// Fields with templates. Decoding does not parse the templates, except those of URLs. checkTemplates in
// src/alerting/config/checks renders them later.

import { syntaxProblem } from '../../template/check-syntax.ts'
import type { DecodeContext, Decoder } from '../decode-context.ts'
import type { Field } from '../field.ts'
import { Secret, secretMark } from '../secret.ts'
import type { ContentNode, YamlNode } from '../yaml/yaml-node.ts'
import { yamlText } from '../yaml/yaml-value.ts'
import { readText, text } from './text-fields.ts'
import { parseHttpUrl } from './url-fields.ts'

/** A template. '' when absent. */
export const templateText: Field<string> = {
  ...withTemplates(text),
  shape: { type: 'text', format: 'template' },
}

/**
 * Makes a field add all strings with templates in its value to `context.templates`, including keys and nested values.
 */
export function withTemplates<T>(field: Field<T>): Field<T> {
  return {
    ...field,
    decode(node, context) {
      recordTemplates(node, context)
      return field.decode(node, context)
    },
  }
}

function recordTemplates(node: YamlNode, context: DecodeContext): void {
  if (node.kind === 'alias') {
    context.decode(recorder, node)
  } else if (node.kind === 'scalar') {
    if (node.text.includes('{{')) context.templates.push(node)
  } else if (node.kind === 'sequence') {
    for (const item of node.items) recordTemplates(item, context)
  } else {
    for (const { key, value } of node.entries) {
      recordTemplates(key, context)
      recordTemplates(value, context)
    }
  }
}

/**
 * Records the templates of the node that an alias refers to. It is a Decoder, because `context.decode` detects aliases
 * that contain themselves.
 */
const recorder: Decoder<undefined> = {
  zero: undefined,
  decode(node, context) {
    recordTemplates(node, context)
    return undefined
  },
}

/**
 * A secret http or https URL, or a template that produces one. An empty string counts as absent, and `<secret>` is
 * accepted. The template can use only the functions that are built into Go's templates, because the functions that
 * Alertmanager adds are missing when it validates the URL (config/common/url.go ContainsTemplating).
 */
export const templateUrl: Field<Secret | undefined> = {
  shape: { type: 'text', format: 'url', secret: true },
  zero: undefined,
  decode(node, context) {
    context.diagnostics.mask(node)
    const value = readText(node, context)
    if (value === undefined || value === '') return undefined
    if (value.includes('{{')) checkTemplate(node, value, context)
    else if (value !== secretMark) checkUrl(node, value, context)
    return new Secret(value)
  },
  encode: (value) => (value === undefined ? { kind: 'literal', text: 'null' } : yamlText(secretMark)),
  isZero: (value) => value === undefined,
}

function checkTemplate(node: ContentNode, value: string, context: DecodeContext): void {
  if (node.kind === 'scalar') context.secretTemplates.push(node)
  if (syntaxProblem(value, 'go') === undefined) return
  const hint =
    "A URL can use data such as .Status and .GroupLabels, and Go's own functions. In a url_file, all functions work."
  // The original error message is not reported, because it quotes parts of the URL.
  context.diagnostics.report(node, 'this URL has a syntax error in its template', hint)
}

function checkUrl(node: ContentNode, value: string, context: DecodeContext): void {
  try {
    parseHttpUrl(value)
  } catch (error) {
    const hint = 'Use a complete URL, such as https://example.org/path.'
    context.diagnostics.report(node, `invalid URL: ${(error as Error).message}`, hint)
  }
}
