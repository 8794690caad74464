// `test`: tests of configurations.

import { choice, text, toggle } from '../../../platform/command-line/flag-kinds.ts'
import { serverFlags } from '../../options/flag-table.ts'
import { defineCommand } from '../command.ts'
import { matcherMode } from '../read-arguments.ts'

export const test = defineCommand({
  name: 'test',
  summary: 'Run configuration tests, which specify who is notified of which alerts. Nothing is sent.',
  details: `  tocsin test alertmanager.test.yml
  tocsin test --coverage tests/ 'teams/**/*.test.yml'`,
  operandName: 'files, folders or patterns',
  maxOperands: Number.POSITIVE_INFINITY,
  flags: {
    output: choice({
      short: 'o',
      default: 'simple',
      noun: 'output format',
      choices: ['simple', 'extended', 'json', 'junit', 'tap'] as const,
      help: 'Output format: simple, json, junit or tap.',
    }),
    junit: text({
      placeholder: 'PATH',
      help: 'Also write the results to this file in JUnit XML format, for CI systems.',
    }),
    coverage: toggle({ help: 'List the routes, inhibition rules, time intervals and receivers that no test reaches.' }),
    lcov: text({
      placeholder: 'PATH',
      help: 'Write the coverage to this file in lcov format, for code hosting services.',
    }),
    record: toggle({
      help: 'Rewrite the test files to expect what is sent now, and list any removed expectations.',
    }),
    'config.expand-env': serverFlags['config.expand-env'],
  },
  run: async ({ flags, operands, io }) => {
    const { runTests } = await import('../simulation/run-tests.ts')
    const options = {
      paths: operands,
      output: flags.output,
      junitFile: flags.junit,
      showsCoverage: flags.coverage,
      lcovFile: flags.lcov,
      isRecording: flags.record,
      mode: matcherMode(flags),
      environment: flags['config.expand-env'] ? io.environment : undefined,
    }
    return runTests(options, io)
  },
})
