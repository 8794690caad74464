// Reads the operands with which commands select alerts.

import type { Matcher } from '../../model/matchers/matcher.ts'
import { type MatcherMode, parseMatchers } from '../../model/matchers/matcher-parser.ts'
import { CommandLineError } from '../../platform/command-line/command-line.ts'
import { orCommandLineError, withAlertName } from './read-arguments.ts'

/** An existing alert, or all alerts that match. */
export type AlertSelection = { readonly fingerprint: string } | { readonly matchers: readonly Matcher[] }

/** Throws a CommandLineError with an example for `command` if there are no operands. */
export function readAlertSelection(
  operands: readonly string[],
  { mode, command }: { readonly mode: MatcherMode; readonly command: string },
): AlertSelection {
  const [first, ...rest] = operands
  if (first === undefined) {
    throw new CommandLineError(`expected a fingerprint or matchers, such as: tocsin ${command} alertname=DiskFull`)
  }
  if (rest.length === 0 && /^[0-9a-f]{16}$/.test(first)) return { fingerprint: first }
  return {
    matchers: withAlertName(operands, mode).flatMap((text) => orCommandLineError(() => parseMatchers(text, mode))),
  }
}
