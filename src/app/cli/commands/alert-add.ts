// `alert add`: sends an alert to the server.

import type { WirePostableAlert } from '../../../api/v2/schema.ts'
import { text, texts } from '../../../platform/command-line/flag-kinds.ts'
import { SystemClock } from '../../../platform/event-loop/clock.ts'
import { connect } from '../client/api-client.ts'
import { defineCommand } from '../command.ts'
import { jsonLine } from '../output/output-format.ts'
import { matcherMode, readPairs, readPastTime, readTime, wireTime, withAlertName } from '../read-arguments.ts'

export const alertAdd = defineCommand({
  name: 'add',
  summary: 'Create an alert, for example to test a receiver.',
  details: `  tocsin alert add DiskFull instance=db-1 --annotation=summary='The disk is full' --end=+10m`,
  operandName: 'labels',
  maxOperands: Number.POSITIVE_INFINITY,
  flags: {
    'generator-url': text({ placeholder: 'URL', help: "URL of the alert's source." }),
    start: text({
      placeholder: 'TIME',
      help: 'Start time, such as `2026-01-31T03:00:00Z` or `-5m`. Defaults to now, or the end time if earlier.',
    }),
    end: text({
      placeholder: 'TIME',
      help: "End time. By default, the alert resolves after the server's resolve_timeout.",
    }),
    annotation: texts({ placeholder: 'NAME=VALUE', help: 'Annotation. Repeatable.' }),
  },
  run: async ({ flags, operands, io, isAmtool, asksForJson }) => {
    const mode = matcherMode(flags)
    const now = new SystemClock().now()
    const endsAt = readTime('end', flags.end)
    // The server takes the end for a missing start, even if the end is in the future.
    const startsAt = readPastTime('start', flags.start) ?? (Date.parse(endsAt ?? '') > now ? wireTime(now) : undefined)
    const alert: WirePostableAlert = {
      labels: readPairs(withAlertName(operands, mode, { isAmtool, io }), { what: 'labels', mode }),
      annotations: readPairs(flags.annotation, { what: 'annotations', mode }),
      ...(startsAt !== undefined && { startsAt }),
      ...(endsAt !== undefined && { endsAt }),
      ...(flags['generator-url'] !== '' && { generatorURL: flags['generator-url'] }),
    }
    await using api = await connect({ flags, io })
    await api.post('api/v2/alerts', [alert])
    if (asksForJson) io.stdout(jsonLine(alert))
    return 0
  },
})
