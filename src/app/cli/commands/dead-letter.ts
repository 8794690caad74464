// `dead-letter`: lists the notifications that were not delivered, and sends them again or discards them.

import type { WireDeadLetter, WireResend, WireResendResult } from '../../../features/dead-letters/schema.ts'
import { targetLabel } from '../../../model/integration-name.ts'
import { CommandLineError } from '../../../platform/command-line/command-line.ts'
import { toggle } from '../../../platform/command-line/flag-kinds.ts'
import { connect } from '../client/api-client.ts'
import { defineCommand, defineGroup } from '../command.ts'
import { jsonLine, localTimes } from '../output/output-format.ts'
import { printList } from '../output/print-list.ts'
import { styled } from '../output/terminal.ts'
import { singleLine } from './single-line.ts'

const path = 'api/tocsin/v1/dead-letters'

const takesIds = { operandName: 'ids', maxOperands: Number.POSITIVE_INFINITY, flags: {} }

const query = defineCommand({
  name: 'query',
  isDefault: true,
  summary: 'List undelivered notifications, with the reason for each.',
  flags: { quiet: toggle({ short: 'q', help: 'Print only the ids.' }) },
  run: async ({ flags, io }) => {
    await using api = await connect({ flags, io })
    const letters = await api.get<readonly WireDeadLetter[]>(path, 'list')
    const time = localTimes(flags)
    const rowOf = (letter: WireDeadLetter): readonly string[] => {
      const { id, refusedAt, receiver, integration, error } = letter
      return [id, time(refusedAt), targetLabel(receiver, integration), namesOf(letter, ' '), error].map(singleLine)
    }
    const header = ['ID', 'Refused At', 'Integration', 'Alerts', 'Error']
    const blockOf = (letter: WireDeadLetter): readonly string[] => [
      `${styled('bold', letter.id)}  ${targetLabel(letter.receiver, letter.integration)}`,
      `  ${countOf(letter)}: ${namesOf(letter, ', ')}`,
      `  refused at ${time(letter.refusedAt)}: ${letter.error}`,
    ]
    if (flags.quiet) io.stdout(letters.map(({ id }) => `${id}\n`).join(''))
    else printList(letters, { header, rowOf, blockOf }, { flags, io })
    return 0
  },
})

const resend = defineCommand({
  name: 'resend',
  summary: 'Resend dead letters. Fails unless all are accepted.',
  details: '  tocsin dead-letter resend $(tocsin dead-letter query --quiet)',
  ...takesIds,
  run: async ({ flags, operands, io }) => {
    await using api = await connect({ flags, io })
    let exitCode = 0
    for (const id of readIds(operands)) {
      const result = await api.post<WireResendResult>(`${path}/resend`, { id } satisfies WireResend, { key: 'sent' })
      const outcome = result.sent ? 'sent' : `not sent: ${singleLine(result.error ?? '')}`
      io.stdout(flags.output === 'json' ? jsonLine({ id, ...result }) : `${id} ${outcome}\n`)
      if (!result.sent) exitCode = 1
    }
    return exitCode
  },
})

const discard = defineCommand({
  name: 'discard',
  summary: 'Delete dead letters without sending them.',
  ...takesIds,
  run: async ({ flags, operands, io }) => {
    await using api = await connect({ flags, io })
    for (const id of readIds(operands)) await api.delete(`${path}?${new URLSearchParams({ id })}`)
    return 0
  },
})

export const deadLetter = defineGroup({
  name: 'dead-letter',
  summary: 'List and resend undelivered notifications.',
  commands: [query, resend, discard],
})

function countOf({ alerts: { length }, alertCount }: WireDeadLetter): string {
  return alertCount === 1 ? '1 alert' : `${length < alertCount ? `first ${length} of ` : ''}${alertCount} alerts`
}

function namesOf({ alerts, truncatedAlerts }: WireDeadLetter, separator: string): string {
  const missing = truncatedAlerts > 0 ? ` (${truncatedAlerts} more did not fit)` : ''
  return [...new Set(alerts.map(({ labels }) => labels.alertname))].join(separator) + missing
}

function readIds(operands: readonly string[]): readonly string[] {
  if (operands.length === 0)
    throw new CommandLineError('expected ids of dead letters, which `tocsin dead-letter query` lists')
  return operands
}
