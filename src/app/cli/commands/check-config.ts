// `check-config`: checks configuration files.

import { toggle } from '../../../platform/command-line/flag-kinds.ts'
import { serverFlags } from '../../options/flag-table.ts'
import { defineCommand } from '../command.ts'
import { matcherMode } from '../read-arguments.ts'

export const checkConfig = defineCommand({
  name: 'check-config',
  summary: 'Check configuration files, all .yml and .yaml files in a folder, or standard input.',
  details: `Web configurations and views files are recognized and checked accordingly.
With --output=json, prints a list of all errors and warnings, for editors and scripts.`,
  operandName: 'files',
  maxOperands: Number.POSITIVE_INFINITY,
  flags: {
    strict: toggle({ help: 'Fail if there are warnings.' }),
    'config.overlay': serverFlags['config.overlay'],
    'config.expand-env': serverFlags['config.expand-env'],
  },
  run: async ({ flags, operands, io }) => {
    const { checkConfigFiles } = await import('../check-config-files.ts')
    return checkConfigFiles(
      {
        paths: operands,
        mode: matcherMode(flags),
        isJson: flags.output === 'json',
        overlayFile: flags['config.overlay'],
        isStrict: flags.strict,
        expandsEnvironment: flags['config.expand-env'],
      },
      io,
    )
  },
})
