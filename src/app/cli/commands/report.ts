// `report`: which alerts are noise, and what to change.

import type { WireReport } from '../../../features/report/schema.ts'
import { formatDuration } from '../../../model/time/duration.ts'
import { CommandLineError } from '../../../platform/command-line/command-line.ts'
import { duration, text, toggle } from '../../../platform/command-line/flag-kinds.ts'
import { connect } from '../client/api-client.ts'
import { defineCommand } from '../command.ts'
import { jsonLine, localTimes } from '../output/output-format.ts'
import { showProgress } from '../output/terminal.ts'
import { matcherMode, readMatcher, readPastTime, withAlertName, withMidnight } from '../read-arguments.ts'
import { filterOf } from '../request-explanations.ts'

export const report = defineCommand({
  name: 'report',
  summary: 'Show which alerts are noisy, what to change, and what that would have saved and cost. Nothing is changed.',
  details: `  tocsin report                                              the last week
  tocsin report --last=14d --receiver=pager team=db          what one receiver got for one team
  tocsin report --from=2026-12-01 --to=2027-01-01 --by=team  December, for each team

Dates, nights and weekends follow the local time zone, set by TZ.`,
  operandName: 'matchers',
  maxOperands: Number.POSITIVE_INFINITY,
  flags: {
    last: duration({ default: '7d', positive: true, help: 'Length of the period, in place of --from.' }),
    from: text({ placeholder: 'TIME', help: 'Start of the period, such as `2026-12-01` or `-2d`.' }),
    to: text({ placeholder: 'TIME', help: 'End of the period. A date means the start of that day. Defaults to now.' }),
    by: text({ placeholder: 'LABEL', help: 'Show one row for each value of this label, such as `team`.' }),
    receiver: text({ short: 'r', placeholder: 'NAME', help: 'Only notifications for this receiver.' }),
    replays: text({
      default: '10',
      help: 'Number of alerts to replay the advice for. With 0, only counts are reported.',
    }),
    csv: toggle({ help: 'Print CSV, for a spreadsheet.' }),
    timeout: duration({ default: '5m', positive: true, help: 'How long to wait for the report.' }),
  },
  run: async ({ flags, given, operands, io }) => {
    const mode = matcherMode(flags)
    const matchers = withAlertName(operands, mode).map((operand) => readMatcher(operand, mode))
    const from = readPastTime('from', withMidnight(flags.from))
    const to = readPastTime('to', withMidnight(flags.to))
    const last = from === undefined || given.has('last') ? formatDuration(flags.last) : undefined
    const optional = Object.entries({ last, from, to, by: flags.by })
    await using api = await connect({ flags, io })
    showProgress(io, 'Counting, and replaying the advice…')
    const result = await api
      .get<WireReport>('api/tocsin/v1/report', { key: 'alerts' }, [
        ...optional.filter((pair): pair is [string, string] => !!pair[1]),
        ['receiver', flags.receiver],
        ['replays', flags.replays],
        ['time_zone', new Intl.DateTimeFormat().resolvedOptions().timeZone ?? 'UTC'],
        ...filterOf(matchers),
      ])
      .finally(() => showProgress(io, ''))
    // An older server ignores parameters that it does not know, and lacks some figures.
    if (result.forgotten === undefined)
      throw new CommandLineError('the server is older than this command: upgrade it, or run its own `tocsin report`')
    const missing = result.gaps.find(({ cause }) => cause === 'no history')
    // A spreadsheet has no place for it.
    if (flags.csv && missing) io.stderr(`The history has nothing before ${localTimes(flags)(missing.to)}.\n`)
    if (flags.csv) io.stdout((await import('../../../features/report/report-csv.ts')).reportCsv(result))
    else if (flags.output === 'json') io.stdout(jsonLine(result))
    else io.stdout((await import('./format-report.ts')).formatReport(result, localTimes(flags), io.screen))
    return 0
  },
})
