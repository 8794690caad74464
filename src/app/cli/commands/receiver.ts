// `receiver test`: lets a running server send a sample alert through a receiver, and prints what the services respond.
// `receiver preview`: prints what a receiver would be sent.

import type { WireReceiverTest, WireTestAttempt } from '../../../features/receiver-test/schema.ts'
import { integrationLabel, integrationName, parseIntegrationName } from '../../../model/integration-name.ts'
import { CommandLineError } from '../../../platform/command-line/command-line.ts'
import { text, texts, toggle } from '../../../platform/command-line/flag-kinds.ts'
import { serverFlags } from '../../options/flag-table.ts'
import { connect } from '../client/api-client.ts'
import { defineCommand, defineGroup } from '../command.ts'
import { jsonLine } from '../output/output-format.ts'
import { matcherMode, readMatcher, readPairs, withAlertName } from '../read-arguments.ts'
import { singleLine } from './single-line.ts'

const test = defineCommand({
  name: 'test',
  summary:
    'Send a sample alert through a receiver, as firing and as resolved. Fails unless every service accepts everything sent.',
  details: `  tocsin receiver test team-db --label=severity=critical

The notifications are real and may page someone. --output=extended also prints what was sent.`,
  operandName: 'receiver',
  maxOperands: 1,
  flags: {
    integration: text({
      placeholder: 'INTEGRATION',
      help: 'Test only this integration, such as `slack`, or `slack 2` for the second one.',
    }),
    label: texts({ placeholder: 'NAME=VALUE', help: 'Label for the sample alert. Repeatable.' }),
    annotation: texts({ placeholder: 'NAME=VALUE', help: 'Annotation for the sample alert. Repeatable.' }),
  },
  run: async ({ flags, operands: [name], io }) => {
    if (name === undefined) throw new CommandLineError('expected a receiver, such as: tocsin receiver test team-db')
    const mode = matcherMode(flags)
    const body: WireReceiverTest = {
      receiver: name,
      integration: flags.integration && integrationName(parseIntegrationName(flags.integration)),
      labels: readPairs(flags.label, { what: 'labels', mode }),
      annotations: readPairs(flags.annotation, { what: 'annotations', mode }),
    }
    await using api = await connect({ flags, io })
    const attempts = await api.post<readonly WireTestAttempt[]>('api/tocsin/v1/receivers/test', body, 'list')
    const hasPayload = flags.output === 'extended'
    io.stdout(flags.output === 'json' ? jsonLine(attempts) : attempts.map((each) => report(each, hasPayload)).join(''))
    return attempts.some(({ error }) => error !== undefined) ? 1 : 0
  },
})

const defaultUrl = 'http://localhost:9093'

const preview = defineCommand({
  name: 'preview',
  summary: "Show what each of a receiver's integrations would send. Nothing is sent. Fails on template errors.",
  details: `  tocsin receiver preview team-db DiskFull                       the server's configuration and alerts
  tocsin receiver preview team-db --config.file=new.yml --watch  a file, with sample alerts

With both --config.file and --alertmanager.url, previews the file using the server's alerts.`,
  operandName: 'receiver and matchers',
  maxOperands: Number.POSITIVE_INFINITY,
  flags: {
    'alertmanager.url': text({
      placeholder: 'URL',
      help: `Server URL. Without --config.file, defaults to ${defaultUrl}.`,
    }),
    'config.file': text({ placeholder: 'PATH', help: "The configuration to preview instead of the server's." }),
    'config.overlay': serverFlags['config.overlay'],
    'config.expand-env': serverFlags['config.expand-env'],
    html: text({ placeholder: 'FILE', help: 'Also write an HTML page showing emails as recipients see them.' }),
    watch: toggle({ help: 'Print again whenever --config.file or one of its templates changes.' }),
  },
  run: async ({ flags, operands: [name, ...matchers], io }) => {
    if (!name) throw new CommandLineError('expected a receiver, such as: tocsin receiver preview team-db')
    if (flags.watch && !flags['config.file'])
      throw new CommandLineError('--watch needs the file to watch: add --config.file=alertmanager.yml')
    const mode = matcherMode(flags)
    const url = flags['alertmanager.url'] || defaultUrl
    const { origin = '', pathname = '' } = URL.parse(url) ?? {}
    const { runPreview } = await import('../simulation/run-preview.ts')
    const options = {
      receiver: name,
      matchers: withAlertName(matchers, mode).map((each) => readMatcher(each, mode)),
      configFile: flags['config.file'],
      overlayFile: flags['config.overlay'],
      mode,
      environment: flags['config.expand-env'] ? io.environment : undefined,
      hasServer: flags['alertmanager.url'] !== '',
      connect: () => connect({ flags: { ...flags, 'alertmanager.url': url }, io }),
      externalURL: origin + pathname.replace(/\/$/, ''),
      output: flags.output,
      htmlFile: flags.html,
      isWatching: flags.watch,
    }
    return runPreview(options, io)
  },
})

export const receiver = defineGroup({
  name: 'receiver',
  summary: 'Test receivers and preview their messages.',
  commands: [test, preview],
})

/** Returns the lines that show the outcome of an attempt. */
export function report(attempt: WireTestAttempt, hasPayload: boolean): string {
  const { name, index, status, took, error, isPartial, payload, response } = attempt
  const failure = `${isPartial ? 'sent only in part' : 'failed'}: ${error}`
  const lines = [
    `${integrationLabel({ name, index })} ${status}: ${error === undefined ? `accepted in ${took} ms` : failure}`,
  ]
  if (hasPayload && payload !== undefined) lines.push(`sent: ${payload}`)
  // The error of a failure quotes the response, or at least its beginning.
  const isQuoted = !isPartial && !hasPayload && error?.includes(response?.body.trim().slice(0, 200) ?? '')
  if (response !== undefined && !isQuoted) lines.push(`response: ${response.status} ${response.body}`)
  return `${lines.map(singleLine).join('\n  ')}\n`
}
