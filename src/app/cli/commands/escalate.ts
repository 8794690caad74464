// `escalate`: pages the next escalation step of firing alerts.

import type { WireRequestedStep } from '../../../features/escalation/schema.ts'
import type { WireExplanation, WireOutcome } from '../../../features/explain/schema.ts'
import { type Duration, second } from '../../../model/time/instant.ts'
import { text, texts } from '../../../platform/command-line/flag-kinds.ts'
import { pause, SystemClock } from '../../../platform/event-loop/clock.ts'
import { findFingerprints, readAlertSelection, selectsAlerts } from '../alert-selection.ts'
import { type ApiClient, connect } from '../client/api-client.ts'
import { defineCommand } from '../command.ts'
import { localTimes } from '../output/output-format.ts'
import { printList } from '../output/print-list.ts'
import { matcherMode, userName } from '../read-arguments.ts'
import { singleLine } from './single-line.ts'

/** A step may wait five seconds for the message to the route's receiver. */
const patience: Duration = 10 * second

/** The delivery is followed for this many alerts. Each of them takes a request. */
const maxFollowed = 10

const undelivered: readonly WireOutcome['state'][] = ['waiting', 'sending', 'failing', 'held']

export const escalate = defineCommand({
  name: 'escalate',
  summary: 'Escalate firing alerts to their next step now, and end their acknowledgements.',
  details: `  tocsin escalate DiskFull instance=db-7 --to=second-line

Waits up to ten seconds for the notification, and exits with 1 if the step has not accepted it by then.`,
  ...selectsAlerts,
  flags: {
    author: text({ short: 'a', placeholder: 'AUTHOR', help: 'Who is escalating. Defaults to your username.' }),
    comment: text({ short: 'c', placeholder: 'COMMENT', help: 'A note for the step.' }),
    to: texts({
      placeholder: 'RECEIVER',
      help: 'Escalate only if exactly these receivers are next, in case someone else has already escalated.',
    }),
  },
  run: async ({ flags, operands, io }) => {
    const selection = readAlertSelection(operands, { mode: matcherMode(flags), command: 'escalate' })
    await using api = await connect({ flags, io })
    const fingerprints = await findFingerprints(api, selection)
    // There are no batches, because a second request about a group would page a further step.
    const body = {
      fingerprints,
      createdBy: flags.author || userName(),
      ...(flags.comment && { comment: flags.comment }),
      ...(flags.to.length > 0 && { onRequest: flags.to }),
    }
    const steps = await api.post<readonly WireRequestedStep[]>('api/tocsin/v1/escalations', body, 'list')
    const rowOf = ({ from, receiver, alsoDue = [] }: WireRequestedStep) =>
      [from, [receiver, ...alsoDue].join(', ')].map(singleLine)
    printList(steps, { header: ['From', 'Escalated To'], rowOf }, { flags, io })
    const missed = await awaitDelivery(api, steps, fingerprints)
    const withLocalTimes = localTimes(flags)
    for (const line of new Set(missed.map(({ text }) => text)))
      io.stderr(`Not delivered: ${singleLine(withLocalTimes(line))}\n`)
    return missed.length > 0 ? 1 : 0
  },
})

/**
 * Returns the outcomes of the steps that have accepted nothing. Whoever has asked for help would otherwise believe that
 * it is coming.
 */
async function awaitDelivery(
  api: ApiClient,
  steps: readonly WireRequestedStep[],
  fingerprints: readonly string[],
): Promise<readonly WireOutcome[]> {
  const clock = new SystemClock()
  const deadline = clock.now() + patience
  for (;;) {
    await pause(clock, second / 2)
    const explanations = await Array.fromAsync(fingerprints.slice(0, maxFollowed), (fingerprint) =>
      api.get<WireExplanation>('api/tocsin/v1/explain', { key: 'summary' }, [['fingerprint', fingerprint]]),
    )
    const outcomes = explanations.flatMap((each) => each.outcomes)
    const missed = steps.flatMap(({ from, receiver }) => {
      const own = outcomes.filter((each) => (each.rota ?? each.receiver) === receiver && each.escalatedFrom === from)
      return own.some(({ state }) => state === 'notified') ? [] : own.filter(({ state }) => undelivered.includes(state))
    })
    if (missed.length === 0 || clock.now() >= deadline) return missed
  }
}
