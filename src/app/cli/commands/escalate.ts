// `escalate`: pages the next escalation step of firing alerts.

import type { WireRequestedStep } from '../../../features/escalation/schema.ts'
import { text } from '../../../platform/command-line/flag-kinds.ts'
import { findFingerprints, readAlertSelection, selectsAlerts } from '../alert-selection.ts'
import { connect } from '../client/api-client.ts'
import { defineCommand } from '../command.ts'
import { formatTable } from '../output/align-columns.ts'
import { jsonLine } from '../output/output-format.ts'
import { printList } from '../output/terminal.ts'
import { matcherMode, userName } from '../read-arguments.ts'
import { singleLine } from './single-line.ts'

export const escalate = defineCommand({
  name: 'escalate',
  summary: 'Notify the next escalation step of firing alerts now, and end their acknowledgements.',
  details: '  tocsin escalate DiskFull instance=db-7',
  ...selectsAlerts,
  flags: { author: text({ short: 'a', placeholder: 'AUTHOR', help: 'Who asks for it. Your user name by default.' }) },
  run: async ({ flags, operands, io }) => {
    const selection = readAlertSelection(operands, { mode: matcherMode(flags), command: 'escalate' })
    await using api = await connect({ flags, io })
    // There are no batches, because a second request about a group would page a further step.
    const body = { fingerprints: await findFingerprints(api, selection), createdBy: flags.author || userName() }
    const steps = await api.post<readonly WireRequestedStep[]>('api/tocsin/v1/escalations', body, 'list')
    const rows = steps.map(({ from, receiver }) => [from, receiver].map(singleLine))
    printList(flags.output === 'json' ? jsonLine(steps) : formatTable(['From', 'Escalated To'], rows), { flags, io })
    return 0
  },
})
