// `config routes`: prints the route tree, and the receivers of a label set.

import { errorMessage } from '../../../model/error-message.ts'
import { type MatcherMode, parseMatcher } from '../../../model/matchers/matcher-parser.ts'
import { CommandLineError } from '../../../platform/command-line/command-line.ts'
import { text, toggle } from '../../../platform/command-line/flag-kinds.ts'
import { SystemClock } from '../../../platform/event-loop/clock.ts'
import { defineCommand, defineGroup } from '../command.ts'
import { jsonLine, localTimes } from '../output/output-format.ts'
import { matcherMode, readPairs } from '../read-arguments.ts'

const routeFlags = {
  'config.file': text({
    placeholder: 'PATH',
    help: 'Configuration file to read. Defaults to the configuration of the server at --alertmanager.url.',
  }),
  'config.overlay': text({ placeholder: 'PATH', help: 'Overlay for that file.' }),
}

const show = defineCommand({
  name: 'show',
  isDefault: true,
  summary: 'Print the route tree.',
  flags: routeFlags,
  run: async (invocation) => {
    const { loadRoutes, formatRoutes, routeJson, shiftActivities } = await import('../output/route-trees.ts')
    const rules = await loadRoutes(invocation)
    const activities = shiftActivities(rules, new SystemClock().now())
    invocation.io.stdout(
      invocation.asksForJson
        ? jsonLine(routeJson(rules.route, activities))
        : formatRoutes(rules.route, activities, localTimes(invocation.flags)),
    )
    return 0
  },
})

const test = defineCommand({
  name: 'test',
  summary: 'Print the receivers for an alert with the given labels.',
  details: `  tocsin config routes test --config.file=alertmanager.yml --verify.receivers=team-db team=db severity=critical`,
  operandName: 'labels',
  maxOperands: Number.POSITIVE_INFINITY,
  flags: {
    ...routeFlags,
    'verify.receivers': text({
      placeholder: 'NAMES',
      help: 'Fail unless exactly these receivers match. Comma-separated, in route tree order.',
    }),
    tree: toggle({ help: 'Also print the matching routes.' }),
  },
  run: async (invocation) => {
    const { flags, operands, io } = invocation
    const mode = matcherMode(flags)
    if (invocation.isAmtool) checkLikeAmtool(operands, mode)
    const labels = readPairs(operands, { what: 'labels', mode })
    const { loadRoutes, formatMatchingRoutes, receiversOf } = await import('../output/route-trees.ts')
    const { route: root } = await loadRoutes(invocation)
    const receivers = receiversOf(root, labels)
    const isExpected = ['', receivers.join(',')].includes(flags['verify.receivers'])
    if (invocation.asksForJson) io.stdout(jsonLine({ receivers }))
    else {
      if (flags.tree) io.stdout(formatMatchingRoutes(root, labels))
      io.stdout(`${receivers.join(',')}\n`)
      if (!isExpected) io.stdout('WARNING: Expected receivers did not match resolved receivers.\n')
    }
    return isExpected ? 0 : 1
  },
})

/** Throws amtool's error for an operand that is no matcher (cli/test_routing.go). */
function checkLikeAmtool(operands: readonly string[], mode: MatcherMode): void {
  try {
    for (const operand of operands) parseMatcher(operand, mode)
  } catch (error) {
    throw new CommandLineError(`Failed to parse labels: ${errorMessage(error)}\n`)
  }
}

export const configRoutes = defineGroup({
  name: 'routes',
  summary: 'Print the route tree, and the receivers for a label set.',
  flags: routeFlags,
  commands: [show, test],
})
