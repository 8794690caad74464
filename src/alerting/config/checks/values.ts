// Finds values that YAML accepts, but that mean something else than their author thinks.

import type { Finding } from '../../../platform/schema/diagnostics.ts'
import { describePlaceholder, findPlaceholders } from '../mistakes/placeholders.ts'
import type { CheckedConfig } from './config-check.ts'

/**
 * Finds placeholders such as `${TOKEN}` in a configuration whose variables are not expanded. Reports only the first
 * one.
 */
export function* checkPlaceholders({ config, isExpanded }: CheckedConfig): Generator<Finding> {
  const first = isExpanded ? undefined : findPlaceholders(config.text)[0]
  if (first !== undefined) yield describePlaceholder(first)
}

/** A Slack channel without quotes, such as `channel: #alerts`. YAML reads the channel as a comment. */
const channel = /^ *(?:- +)*channel: +(#[\w-]+) *$/gm

export function* checkChannels({ config }: CheckedConfig): Generator<Finding> {
  for (const { 0: line, 1: name = '', index } of config.text.matchAll(channel)) {
    const start = index + line.indexOf(name)
    yield {
      range: { start, end: start + name.length },
      message: 'this channel is read as a comment, because it is not quoted',
      hint: `Write channel: '${name}'.`,
    }
  }
}
