// `silence add`: creates a silence.

import type { WirePostableSilence } from '../../../api/v2/schema.ts'
import { CommandLineError } from '../../../platform/command-line/command-line.ts'
import { text, texts, toggle } from '../../../platform/command-line/flag-kinds.ts'
import { SystemClock } from '../../../platform/event-loop/clock.ts'
import { connect } from '../client/api-client.ts'
import { defineCommand } from '../command.ts'
import { jsonLine } from '../output/output-format.ts'
import { isTerminal, printRemark } from '../output/terminal.ts'
import {
  matcherMode,
  readMatcher,
  readPairs,
  userName,
  wireMatcher,
  wireTime,
  withAlertName,
} from '../read-arguments.ts'
import { describeEffect } from '../silence-effect.ts'
import { endOfSilence, reportStart, startOfSilence } from '../silence-period.ts'

export const silenceAdd = defineCommand({
  name: 'add',
  summary: 'Create a silence and print its id.',
  details: `  tocsin silence add DiskFull instance=~'db-.*' --comment='The new disks are on their way' --duration=4h`,
  operandName: 'matchers',
  maxOperands: Number.POSITIVE_INFINITY,
  flags: {
    author: text({
      short: 'a',
      placeholder: 'AUTHOR',
      help: 'Author of the silence. Defaults to your login, or else your username.',
    }),
    'require-comment': toggle({ default: 'true', hidden: true, help: 'Whether --comment is required.' }),
    duration: text({ short: 'd', default: '1h', help: 'Duration of the silence, such as 30m, 4h or 1d12h.' }),
    start: text({
      placeholder: 'TIME',
      help: 'Start time, such as `22:00`, `2026-01-31 22:00` or `+2h`. Defaults to now.',
    }),
    end: text({ placeholder: 'TIME', help: 'End time. Overrides --duration.' }),
    comment: text({ short: 'c', placeholder: 'COMMENT', help: 'Comment, such as the reason for the silence.' }),
    annotation: texts({ placeholder: 'NAME=VALUE', help: 'Annotation. Repeatable.' }),
  },
  run: async ({ flags, operands, io, isAmtool, asksForJson }) => {
    const mode = matcherMode(flags)
    const matchers = withAlertName(operands, mode, { isAmtool, io }).map((each) => readMatcher(each, mode))
    if (matchers.length === 0) throw new CommandLineError('no matchers specified')
    const clock = new SystemClock()
    const startsAt = startOfSilence(flags) ?? wireTime(clock.now())
    const endsAt = endOfSilence({ startsAt, end: flags.end, duration: flags.duration })
    if (flags['require-comment'] && flags.comment === '') {
      throw new CommandLineError('a comment is required: add --comment="the reason"')
    }
    const silence: WirePostableSilence = {
      matchers: matchers.map(wireMatcher),
      startsAt,
      endsAt,
      createdBy: flags.author || userName(),
      comment: flags.comment,
      ...(flags.annotation.length > 0 && {
        annotations: readPairs(flags.annotation, { what: 'annotations', mode }),
      }),
    }
    await using api = await connect({ flags, io })
    if (flags.author === '') api.actAs(silence.createdBy)
    const { silenceID } = await api.post<{ readonly silenceID: string }>('api/v2/silences', silence, {
      key: 'silenceID',
    })
    io.stdout(asksForJson ? jsonLine({ silenceID }) : `${silenceID}\n`)
    reportStart(startsAt, { flags, io })
    // With `ID=$(tocsin silence add …)`, a person still reads stderr.
    if (!isTerminal(io, 'stderr')) return 0
    // The silence exists, whatever becomes of this question.
    printRemark(io, await describeEffect(api, matchers).catch(() => 'The silence is saved.'))
    return 0
  },
})
