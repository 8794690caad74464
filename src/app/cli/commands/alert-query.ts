// `alert query`: lists alerts.

import type { WireAlert } from '../../../api/v2/schema.ts'
import type { WireAcknowledgement } from '../../../features/acknowledgements/schema.ts'
import { type Duration, second } from '../../../model/time/instant.ts'
import { text, toggle } from '../../../platform/command-line/flag-kinds.ts'
import { type ApiClient, connect, type Parameters } from '../client/api-client.ts'
import { defineCommand } from '../command.ts'
import { printAlerts } from '../output/format-alerts.ts'
import { printNote } from '../output/terminal.ts'
import { matcherMode, withAlertName } from '../read-arguments.ts'

/** How long the list waits for its acknowledgements. */
const acknowledgementsTimeout: Duration = 3 * second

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
    const acknowledgers = io.screen && alerts.length > 0 ? await findAcknowledgers(api) : new Map()
    printAlerts(alerts, acknowledgers, { io, flags })
    if (alerts.length > 0) return 0
    if (filters.length > 0)
      printNote(io, 'No alert matches. `tocsin explain` also finds silenced, inhibited, resolved and similar alerts.')
    else if (io.screen) printNote(io, 'No alerts to list.')
    if (receiver !== '' && io.screen) printNote(io, receiverNote(receiver))
    return 0
  },
})

/** Returns who has acknowledged each fingerprint. Empty if the request fails, as it does at an Alertmanager. */
async function findAcknowledgers(api: ApiClient): Promise<ReadonlyMap<string, string>> {
  api.limitTime(acknowledgementsTimeout)
  const all = await api.get<readonly WireAcknowledgement[]>('api/tocsin/v1/acknowledgements', 'list').catch(() => [])
  return new Map(all.map(({ fingerprint, createdBy }) => [fingerprint, createdBy]))
}

/** `history` takes a name, and no regular expression. */
function receiverNote(pattern: string): string {
  const name = /^[\p{L}\p{N}_./@-]+$/u.test(pattern) ? pattern : 'NAME'
  return `--receiver matches only a route's own receiver, so pages through rotas, escalation steps and fallbacks are not counted. \`tocsin history --receiver=${name}\` shows them.`
}
