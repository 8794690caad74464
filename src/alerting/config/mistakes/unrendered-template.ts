// Recognises files that another program should have rendered first: a chart of Helm, a template of Ansible, Puppet or
// Terraform.

import type { Finding } from '../../../platform/schema/diagnostics.ts'
import { isNotificationTemplate } from './notification-template.ts'
import { outsideTexts, withoutComments } from './outside-texts.ts'

interface Engine {
  readonly name: string
  readonly hint: string
  /** Matches syntax of this engine that has no meaning in a configuration or in a template for notifications. */
  readonly pattern: RegExp
}

const engines: readonly Engine[] = [
  {
    name: 'a Helm template',
    hint: 'Check the output of helm template instead.',
    // `{{ .Values | join " " }}` is a template for notifications, which lists the values of labels.
    pattern: /\{\{-?[^}]*?(?<![\w)\]])\.(?:Values|Release|Chart|Capabilities|Files)\.|\{\{-? *(?:include|tpl|toYaml)\b/,
  },
  {
    name: 'a Jinja template',
    hint: 'Check the file that Ansible or Salt writes instead.',
    pattern: /\{%[-+]? *(?:if|for|set|raw|block|include|import|macro|extends)\b|\{\{ *lookup\(/,
  },
  {
    name: 'an ERB template',
    hint: 'Check the file that Puppet or Chef writes instead.',
    pattern: /<%[-=]? /,
  },
  {
    name: 'a Terraform template',
    hint: 'Check the file that Terraform writes instead.',
    pattern: /\$\{(?:var|local|data|module|each)\.\w|%\{~? *(?:if|for|else|end)/,
  },
]

/** Returns the first place that another program should have filled in, or undefined. */
export function findUnrenderedTemplate(text: string): Finding | undefined {
  const searched = withoutComments(text)
  const found = engines
    .map((engine) => ({ ...engine, match: engine.pattern.exec(searched) }))
    .filter(({ match }) => match !== null)
    .sort((a, b) => (a.match?.index ?? 0) - (b.match?.index ?? 0))[0]
  if (found?.match) return findingAt(found.match.index, found.match[0].length, found)
  const action = firstForeignAction(outsideTexts(text), text)
  if (action === undefined) return undefined
  return findingAt(action.start, action.length, {
    name: 'a template',
    hint: 'Check the file that Helm, Ansible or another program generates from it instead.',
  })
}

function findingAt(start: number, length: number, { name, hint }: Pick<Engine, 'name' | 'hint'>): Finding {
  return { range: { start, end: start + length }, message: `this file is ${name} that was not rendered`, hint }
}

/** Finds the first `{{` outside of strings that does not begin a template for notifications. */
function firstForeignAction(outside: string, text: string): { start: number; length: number } | undefined {
  for (const { index } of outside.matchAll(/\{\{/g)) {
    const lineStart = text.lastIndexOf('\n', index) + 1
    const line = text.slice(index).split('\n', 1)[0] ?? ''
    const isAlone = text.slice(lineStart, index).trim() === ''
    if (!isAlone && isNotificationTemplate(line)) return undefined
    return { start: index, length: line.trimEnd().length }
  }
  return undefined
}
