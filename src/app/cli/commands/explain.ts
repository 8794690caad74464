// `explain`: says why the receivers of alerts are or are not notified. A running server answers the question.

import { Location } from '../../../formats/go/time/location.ts'
import { laterToday } from '../../../model/time/typed-time.ts'
import { text } from '../../../platform/command-line/flag-kinds.ts'
import { SystemClock } from '../../../platform/event-loop/clock.ts'
import { readAlertSelection } from '../alert-selection.ts'
import { connect } from '../client/api-client.ts'
import { defineCommand } from '../command.ts'
import { explanationReport } from '../explanation-report.ts'
import { localTimes } from '../output/output-format.ts'
import { printRemark } from '../output/terminal.ts'
import { matcherMode, readPastTime } from '../read-arguments.ts'
import { requestExplanations } from '../request-explanations.ts'

export const explain = defineCommand({
  name: 'explain',
  summary: "Explain why an alert's receivers are or are not notified.",
  details: `  tocsin explain 6bc9f93b02613edd          the alert with this fingerprint
  tocsin explain DiskFull instance=~db-.*  alerts with this name and these labels

If no matching alert is firing, the command explains the last five that resolved. If there are none, it lists
the closest matches and shows what would happen to an alert with these labels.`,
  operandName: 'fingerprint or matchers',
  maxOperands: Number.POSITIVE_INFINITY,
  flags: {
    at: text({
      placeholder: 'TIME',
      help: "Explain another time, such as `11:42`, `2026-01-31T03:00:00Z`, `-2h` or `+10m`. A time of day is the last one that has passed, so add the date for tonight. Past times require the server's history.",
    }),
  },
  run: async ({ flags, operands, io }) => {
    const alerts = readAlertSelection(operands, { mode: matcherMode(flags), command: 'explain' })
    const now = new SystemClock().now()
    const at = readPastTime('at', flags.at, now)
    const today = laterToday(flags.at, { zone: Location.parse('Local'), now })
    if (today !== undefined) printRemark(io, `--at=${flags.at} means yesterday. For today, write:\n  --at='${today}'`)
    await using api = await connect({ flags, io })
    const suggest = (text: string): void => (flags.output === 'json' ? undefined : printRemark(io, text))
    const explanations = await requestExplanations({ api, alerts, at, suggest })
    io.stdout(
      flags.output === 'json'
        ? `${JSON.stringify(explanations, undefined, 2)}\n`
        : explanations.map((explanation) => explanationReport(explanation, localTimes(flags), io.screen)).join('\n'),
    )
    return 0
  },
})
