// `alert query`: lists alerts.

import type { WireAlert } from '../../../api/v2/schema.ts'
import { text, toggle } from '../../../platform/command-line/flag-kinds.ts'
import { connect, type Parameters } from '../client/api-client.ts'
import { defineCommand } from '../command.ts'
import { printAlerts } from '../output/format-alerts.ts'
import { printNote } from '../output/terminal.ts'
import { matcherMode, withAlertName } from '../read-arguments.ts'

export const alertQuery = defineCommand({
  name: 'query',
  isDefault: true,
  summary: 'List alerts.',
  details: `  tocsin alert query                             active alerts
  tocsin alert query DiskFull instance=~'db-.*'  alerts with this name and these labels
  tocsin alert query --silenced --inhibited      alerts that are silenced or inhibited`,
  operandName: 'matchers',
  maxOperands: Number.POSITIVE_INFINITY,
  flags: {
    active: toggle({ short: 'a', help: 'List active alerts. The default if no state is given.' }),
    inhibited: toggle({ short: 'i', help: 'List inhibited alerts.' }),
    silenced: toggle({ short: 's', help: 'List silenced alerts.' }),
    unprocessed: toggle({ short: 'u', help: 'List alerts that have not been processed yet.' }),
    receiver: text({ short: 'r', placeholder: 'REGEXP', help: 'List only alerts for these receivers.' }),
  },
  run: async ({ flags, operands, io, isAmtool }) => {
    const { active, inhibited, silenced, unprocessed, receiver } = flags
    const filters = withAlertName(operands, matcherMode(flags), { isAmtool, io })
    const parameters: Parameters = [
      ['active', active || !(inhibited || silenced || unprocessed)],
      ['inhibited', inhibited],
      ['silenced', silenced],
      ['unprocessed', unprocessed],
      ['receiver', receiver],
      ...filters.map((filter) => ['filter', filter] as const),
    ]
    await using api = await connect({ flags, io })
    const alerts = await api.get<readonly WireAlert[]>('api/v2/alerts', 'list', parameters)
    printAlerts(alerts, { io, flags })
    if (alerts.length + filters.length === 0 && io.screen) printNote(io, 'No alerts to list.')
    if (alerts.length === 0 && filters.length > 0)
      printNote(io, 'No alert matches. `tocsin explain` also finds silenced, inhibited, resolved and similar alerts.')
    return 0
  },
})
