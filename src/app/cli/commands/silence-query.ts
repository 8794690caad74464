// `silence query`: lists silences.

import type { WireAlert, WireSilence } from '../../../api/v2/schema.ts'
import { namesOn } from '../../../model/silence-names.ts'
import type { Instant } from '../../../model/time/instant.ts'
import { duration, text, toggle } from '../../../platform/command-line/flag-kinds.ts'
import { SystemClock } from '../../../platform/event-loop/clock.ts'
import { type ApiClient, connect } from '../client/api-client.ts'
import { defineCommand } from '../command.ts'
import { printSilences, silenceTimes } from '../output/format-silences.ts'
import { isTerminal, printNote, printRemark } from '../output/terminal.ts'
import { matcherMode, withAlertName } from '../read-arguments.ts'
import { findSuccessor } from '../silence-by-id.ts'

export const silenceQuery = defineCommand({
  name: 'query',
  isDefault: true,
  summary: 'List silences.',
  details: `  tocsin silence query                        silences that have not expired
  tocsin silence query DiskFull               silences with the matcher alertname="DiskFull"
  tocsin silence query --within=8h            silences that expire within 8 hours
  tocsin silence query --expired --within=2h  silences that expired in the last 2 hours`,
  operandName: 'matchers',
  maxOperands: Number.POSITIVE_INFINITY,
  flags: {
    expired: toggle({ help: 'List only expired silences.' }),
    quiet: toggle({ short: 'q', help: 'Print only the ids.' }),
    'created-by': text({ placeholder: 'AUTHOR', help: 'List only silences with this creator or author.' }),
    id: text({ placeholder: 'ID', help: 'List only the silence with this id.' }),
    within: duration({
      default: '0s',
      help: 'List only silences that expire within this time or, with --expired, expired within it.',
    }),
  },
  run: async ({ flags, operands, io, isAmtool }) => {
    const filters = withAlertName(operands, matcherMode(flags), { isAmtool, io }).map(
      (filter) => ['filter', filter] as const,
    )
    await using api = await connect({ flags, io })
    const silences = await api.get<readonly WireSilence[]>('api/v2/silences', 'list', filters)
    const now = new SystemClock().now()
    const selected = silences.filter(
      (silence) =>
        endsInRange(silence, flags, now) &&
        (flags['created-by'] === '' || namesOn(silence).includes(flags['created-by'])) &&
        (flags.id === '' || silence.id === flags.id),
    )
    const form = printSilences(selected, { io, flags })
    const successor = flags.id !== '' && selected.length === 0 && !isAmtool && (await findSuccessor(api, flags.id))
    if (successor) printRemark(io, `${flags.id} has ended, and continues as ${successor}.`)
    if (selected.length === 0 && operands.length > 0 && isTerminal(io, 'stdout'))
      printNote(io, await noSilenceText(api, filters))
    // amtool's table has no column for the start.
    const pending =
      flags.output === 'simple' && form === 'table' ? selected.filter(({ startsAt }) => Date.parse(startsAt) > now) : []
    for (const { id, startsAt } of pending)
      printNote(io, `${id} is not active yet: it starts at ${silenceTimes({ io, flags })(startsAt)}.`)
    return 0
  },
})

/** The query compares matchers, as amtool's does. A silence with other matchers may still cover the alerts. */
async function noSilenceText(api: ApiClient, filters: readonly (readonly [string, string])[]): Promise<string> {
  const alerts = await api.get<readonly WireAlert[]>('api/v2/alerts', 'list', filters).catch(() => [])
  const ids = [...new Set(alerts.flatMap(({ status }) => status.silencedBy))]
  return ids.length === 0
    ? 'No silence has these matchers. `silence query` lists all silences, and `silence add` creates one.'
    : `No silence has these matchers, but such alerts are silenced by ${ids.join(', ')}. \`silence query --id=ID\` shows one.`
}

function endsInRange(
  { endsAt }: WireSilence,
  { expired, within }: { readonly expired: boolean; readonly within: number },
  now: Instant,
): boolean {
  const end = Date.parse(endsAt)
  const hasEnded = end <= now
  return hasEnded === expired && (within <= 0 || Math.abs(end - now) <= within)
}
