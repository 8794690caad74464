// `silence update`: changes the time or the comment of silences.

import type { WireSilence } from '../../../api/v2/schema.ts'
import { CommandLineError } from '../../../platform/command-line/command-line.ts'
import { text, toggle } from '../../../platform/command-line/flag-kinds.ts'
import { connect } from '../client/api-client.ts'
import { defineCommand } from '../command.ts'
import { printSilences } from '../output/format-silences.ts'
import { printRemark } from '../output/terminal.ts'
import { userName } from '../read-arguments.ts'
import { findSuccessor, silenceById } from '../silence-by-id.ts'
import { checkPeriod, endOfSilence, reportStart, startOfSilence } from '../silence-period.ts'

export const silenceUpdate = defineCommand({
  name: 'update',
  summary: 'Change the times or comments of silences.',
  details: `  tocsin silence update 0f2a4c1e-8d39-4c52-9a0e-6f1f3b7a52d1 --duration=8h`,
  operandName: 'ids',
  maxOperands: Number.POSITIVE_INFINITY,
  flags: {
    quiet: toggle({ short: 'q', help: 'Print only the ids.' }),
    duration: text({ short: 'd', placeholder: 'DURATION', help: 'New duration, counted from the start.' }),
    start: text({ placeholder: 'TIME', help: 'New start time, such as `2026-01-31T03:00:00Z` or `+2h`.' }),
    end: text({ placeholder: 'TIME', help: 'New end time. Overrides --duration.' }),
    comment: text({ short: 'c', placeholder: 'COMMENT', help: 'New comment.' }),
  },
  run: async ({ flags, operands, io, isAmtool }) => {
    if (operands.length === 0) throw new CommandLineError('no silence IDs specified')
    await using api = await connect({ flags, io })
    api.actAs(userName())
    const updated: WireSilence[] = []
    for (const operand of operands) {
      const silence = await silenceById(operand, (path) => api.get<WireSilence>(path, { key: 'matchers' }))
      const successor = silence.status.state === 'expired' && !isAmtool && (await findSuccessor(api, operand))
      if (successor)
        printRemark(
          io,
          `warning: ${operand} has ended, and continues as ${successor}, which is not changed: this creates another silence`,
        )
      const changed = { ...silence, ...changesOf(silence, flags) }
      const { silenceID } = await api.post<{ readonly silenceID: string }>('api/v2/silences', postable(changed), {
        key: 'silenceID',
      })
      updated.push({ ...changed, id: silenceID })
      if (flags.start !== '') reportStart(changed.startsAt, { flags, io })
    }
    printSilences(updated, { io, flags })
    return 0
  },
})

interface Changes {
  readonly start: string
  readonly end: string
  readonly duration: string
  readonly comment: string
}

function changesOf(silence: WireSilence, { start, end, duration, comment }: Changes): Partial<WireSilence> {
  const keepsEnd = end === '' && duration === ''
  const startsAt = startOfSilence({ start, end: keepsEnd ? silence.endsAt : end, duration }) ?? silence.startsAt
  const endsAt = keepsEnd ? silence.endsAt : endOfSilence({ startsAt, end, duration })
  checkPeriod(startsAt, endsAt)
  return { startsAt, endsAt, ...(comment !== '' && { comment }) }
}

/** Returns a silence with only the fields that POST /silences accepts. */
export function postable<S extends Partial<WireSilence>>(silence: S): Omit<S, 'status' | 'updatedAt'> {
  const { status: _, updatedAt: __, ...others } = silence
  return others
}
