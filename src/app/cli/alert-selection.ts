// Reads the operands with which commands select alerts.

import type { WireAlert } from '../../api/v2/schema.ts'
import { formatMatchers, type Matcher } from '../../model/matchers/matcher.ts'
import { type MatcherMode, parseMatchers } from '../../model/matchers/matcher-parser.ts'
import { CommandLineError } from '../../platform/command-line/command-line.ts'
import type { ApiClient } from './client/api-client.ts'
import { nearestAlerts } from './nearest-alerts.ts'
import { orMatcherError, withAlertName } from './read-arguments.ts'

/** Declares these operands for a command. */
export const selectsAlerts = { operandName: 'fingerprint or matchers', maxOperands: Number.POSITIVE_INFINITY }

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
    matchers: withAlertName(operands, mode).flatMap((text) => orMatcherError(text, () => parseMatchers(text, mode))),
  }
}

/** Asks the server which alerts are selected. Throws a CommandLineError if matchers select none. */
export async function findFingerprints(api: ApiClient, selection: AlertSelection): Promise<readonly string[]> {
  if ('fingerprint' in selection) return [selection.fingerprint]
  const filter = selection.matchers.map((matcher) => ['filter', String(matcher)] as const)
  const alerts = await api.get<readonly WireAlert[]>('api/v2/alerts', 'list', filter)
  if (alerts.length > 0) return alerts.map(({ fingerprint }) => fingerprint)
  const nearest = nearestAlerts(await api.get<readonly WireAlert[]>('api/v2/alerts', 'list'), selection.matchers)
  throw new CommandLineError(`no firing alert matches ${formatMatchers(selection.matchers)}${nearest}`)
}
