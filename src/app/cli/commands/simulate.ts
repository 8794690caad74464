// `simulate`: what another configuration would have sent.

import { CommandLineError } from '../../../platform/command-line/command-line.ts'
import { duration, text } from '../../../platform/command-line/flag-kinds.ts'
import { serverFlags } from '../../options/flag-table.ts'
import { connect } from '../client/api-client.ts'
import { defineCommand } from '../command.ts'
import { localTimes } from '../output/output-format.ts'
import { matcherMode, readPastTime } from '../read-arguments.ts'

export const simulate = defineCommand({
  name: 'simulate',
  summary:
    'Replay the history with another configuration, and show how the notifications would differ. Nothing is sent.',
  details: `  tocsin simulate --config.file=new.yml                               the server's last 24 hours
  tocsin simulate --config.file=new.yml --last=7d --history.file=h.db  the last week in a file

The simulation runs in this process. The server only supplies its history.`,
  flags: {
    'config.file': text({ placeholder: 'PATH', help: 'The configuration to simulate.' }),
    'config.overlay': serverFlags['config.overlay'],
    'config.expand-env': serverFlags['config.expand-env'],
    'history.file': text({
      placeholder: 'PATH',
      help: 'Read the history from this file instead of a server: a JSON Lines export, or a history.db.',
    }),
    last: duration({ default: '1d', positive: true, help: 'Length of the time range.' }),
    to: text({
      placeholder: 'TIME',
      help: 'End of the time range, such as `2026-01-31T03:00:00Z` or `-2h`. Defaults to the end of the history.',
    }),
    timeout: duration({
      default: '5m',
      positive: true,
      help: 'Stop the simulation after this long and show the results so far.',
    }),
  },
  run: async ({ flags, io }) => {
    if (!flags['config.file'])
      throw new CommandLineError('expected a configuration, such as: tocsin simulate --config.file=new.yml')
    const to = readPastTime('to', flags.to)
    const { runSimulation } = await import('../simulation/run-simulation.ts')
    const options = {
      configFile: flags['config.file'],
      overlayFile: flags['config.overlay'],
      mode: matcherMode(flags),
      environment: flags['config.expand-env'] ? io.environment : undefined,
      historyFile: flags['history.file'],
      connect: () => connect({ flags, io }),
      last: flags.last,
      to: to === undefined ? Number.POSITIVE_INFINITY : Date.parse(to),
      timeout: flags.timeout,
      localTime: localTimes(flags),
      isJson: flags.output === 'json',
    }
    return runSimulation(options, io)
  },
})
