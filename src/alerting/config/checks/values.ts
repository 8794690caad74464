// Finds values that YAML accepts, but that mean something else than their author thinks.

import type { Finding } from '../../../platform/schema/diagnostics.ts'
import { secretMark } from '../../../platform/schema/secret.ts'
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

/** Finds a file that was saved from the status, which hides secrets. Reports only the first value. */
export function* checkHiddenSecrets({ context: { secretMarks } }: CheckedConfig): Generator<Finding> {
  const [first] = secretMarks
  if (first === undefined) return
  const values = secretMarks.size === 1 ? 'this value is' : `this value and ${secretMarks.size - 1} more are`
  yield {
    // With the whole range, the message would lose the value, like any secret.
    range: { start: first.start, end: first.start + 1 },
    message: `${values} ${secretMark}, which the status shows in place of a password, a key or a URL`,
    hint: `Use the original file, or replace each ${secretMark} with its real value. Notifications that need these values fail.`,
  }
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
