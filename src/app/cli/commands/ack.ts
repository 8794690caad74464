// `ack`: acknowledges firing alerts, and lists and removes acknowledgements.

import type { WireAcknowledgement } from '../../../features/acknowledgements/schema.ts'
import { LabelSet } from '../../../model/labels/label-set.ts'
import { CommandLineError } from '../../../platform/command-line/command-line.ts'
import { duration, text, toggle } from '../../../platform/command-line/flag-kinds.ts'
import { SystemClock } from '../../../platform/event-loop/clock.ts'
import { findFingerprints, readAlertSelection, selectsAlerts } from '../alert-selection.ts'
import { connect } from '../client/api-client.ts'
import { defineCommand, defineGroup, type Invocation } from '../command.ts'
import { alertTitle, labelChooser, labelTexts } from '../output/alert-names.ts'
import { localTimes } from '../output/output-format.ts'
import { printList } from '../output/print-list.ts'
import { printRemark, styled } from '../output/terminal.ts'
import { matcherMode, readTime, userName, wireTime } from '../read-arguments.ts'
import { singleLine } from './single-line.ts'

const path = 'api/tocsin/v1/acknowledgements'

/** The number of alerts in one request. The server limits it, and proxies limit the length of URLs. */
const batchSize = 200

const add = defineCommand({
  name: 'add',
  isDefault: true,
  summary: 'Acknowledge firing alerts to stop their reminders.',
  details: `  tocsin ack DiskFull instance=db-7 --comment='Deleting old backups' --duration=2h`,
  ...selectsAlerts,
  flags: {
    author: text({
      short: 'a',
      placeholder: 'AUTHOR',
      help: 'Who is working on the alerts. Defaults to your username.',
    }),
    comment: text({ short: 'c', placeholder: 'COMMENT', help: 'A note for other people.' }),
    duration: duration({
      short: 'd',
      default: '0s',
      help: 'Duration, such as 30m or 4h. By default, as set in acknowledgement_defaults, or else until the alert resolves.',
    }),
    end: text({ placeholder: 'TIME', help: 'End time, such as `2026-01-31T03:00:00Z`. Overrides --duration.' }),
    group: toggle({
      help: 'Also cover alerts that join the same groups, unless the new alerts are more severe. Requires an end time.',
    }),
    'take-over': toggle({ help: "Also replace other people's acknowledgements and notes. By default, they are kept." }),
  },
  run: async ({ flags, operands, io }) => {
    if (operands.length === 0) io.stderr('Did you mean `tocsin ack query`?\n')
    const selection = readAlertSelection(operands, { mode: matcherMode(flags), command: 'ack' })
    const endsAt =
      readTime('end', flags.end) ??
      (flags.duration === 0 ? undefined : wireTime(new SystemClock().now() + flags.duration))
    if (flags.group && endsAt === undefined) throw new CommandLineError('--group needs --duration or --end')
    await using api = await connect({ flags, io })
    const fields = {
      createdBy: flags.author || userName(),
      comment: flags.comment,
      endsAt,
      group: flags.group || undefined,
      keepOthers: !flags['take-over'],
    }
    const selected = await findFingerprints(api, selection)
    // A busy server refuses GET requests first. That must not keep anyone from acknowledging.
    const before = await api.get<readonly WireAcknowledgement[]>(path, 'list').catch(() => [])
    const made: WireAcknowledgement[] = []
    try {
      for (const fingerprints of inBatches(selected))
        made.push(...(await api.post<readonly WireAcknowledgement[]>(path, { fingerprints, ...fields }, 'list')))
    } catch (error) {
      if (made.length > 0) printRemark(io, `Only ${made.length} of the ${selected.length} alerts were acknowledged.`)
      throw error
    }
    print(made, { flags, io })
    for (const line of [...takeovers(before, made), ...keptLines(made)]) printRemark(io, singleLine(line))
    return 0
  },
})

const query = defineCommand({
  name: 'query',
  summary: 'List acknowledged alerts.',
  flags: {},
  run: async ({ flags, io }) => {
    await using api = await connect({ flags, io })
    print(await api.get<readonly WireAcknowledgement[]>(path, 'list'), { flags, io })
    return 0
  },
})

const remove = defineCommand({
  name: 'remove',
  summary: 'Remove acknowledgements from alerts, so that reminders resume.',
  ...selectsAlerts,
  flags: {},
  run: async ({ flags, operands, io }) => {
    const selection = readAlertSelection(operands, { mode: matcherMode(flags), command: 'ack remove' })
    await using api = await connect({ flags, io })
    for (const fingerprints of inBatches(await findFingerprints(api, selection)))
      await api.delete(`${path}?${new URLSearchParams(fingerprints.map((each) => ['fingerprint', each]))}`)
    return 0
  },
})

export const ack = defineGroup({ name: 'ack', summary: 'Acknowledge alerts.', commands: [add, query, remove] })

/**
 * Says whose acknowledgements were replaced. They may still be working on the alerts, and their notes are gone from the
 * list.
 */
function takeovers(before: readonly WireAcknowledgement[], made: readonly WireAcknowledgement[]): ReadonlySet<string> {
  const authors = new Map(made.map(({ fingerprint, createdBy }) => [fingerprint, createdBy]))
  const replaced = before.filter(({ fingerprint, createdBy }) => (authors.get(fingerprint) ?? createdBy) !== createdBy)
  return new Set(
    replaced.map(
      ({ labels: { alertname = 'an alert' }, createdBy, comment }) =>
        `You have taken over ${alertname} from ${createdBy}${comment && `, whose note was: ${comment}`}`,
    ),
  )
}

/** Says whose acknowledgements were left alone, because the user's own note is not on these alerts. */
function keptLines(acknowledgements: readonly WireAcknowledgement[]): ReadonlySet<string> {
  const lines = acknowledgements
    .filter(({ kept }) => kept)
    .map(
      ({ labels: { alertname = 'An alert' }, createdBy, comment }) =>
        `${alertname} stays acknowledged by ${createdBy}${comment && `, whose note is: ${comment}`}`,
    )
  return new Set(lines.length === 0 ? [] : [...lines, 'To replace these acknowledgements, add --take-over.'])
}

function* inBatches(fingerprints: readonly string[]): Generator<readonly string[]> {
  for (let start = 0; start < fingerprints.length; start += batchSize)
    yield fingerprints.slice(start, start + batchSize)
}

function print(
  acknowledgements: readonly WireAcknowledgement[],
  { flags, io }: Pick<Invocation, 'flags' | 'io'>,
): void {
  const time = localTimes(flags)
  const { screen } = io
  const labelsOf = labelChooser(screen ? acknowledgements : [], { isPartial: true })
  const until = ({ endsAt }: WireAcknowledgement): string =>
    endsAt === undefined ? 'the alert resolves' : time(endsAt)
  const rowOf = (each: WireAcknowledgement): readonly string[] => {
    const { alertname = '', ...others } = each.labels
    const labels = screen
      ? [...labelsOf(each), ...labelTexts(others, ['severity'])].join(' ')
      : String(LabelSet.fromRecord(others))
    return [each.fingerprint, alertname, each.createdBy, until(each), each.comment, labels].map(singleLine)
  }
  const header = ['Fingerprint', 'Alertname', 'Acknowledged By', 'Until', 'Comment', 'Labels']
  const blockOf = (each: WireAcknowledgement): readonly string[] => [
    `${styled('bold', each.fingerprint)}  ${alertTitle(each.labels)}`,
    `  ${labelsOf(each).join(' ')}`,
    `  by ${each.createdBy} until ${until(each)}${each.comment && `: ${each.comment}`}`,
  ]
  printList(acknowledgements, { header, rowOf, blockOf }, { flags, io })
}
