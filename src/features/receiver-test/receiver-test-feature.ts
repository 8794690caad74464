// Tests of receivers: a sample alert is sent on request. Only receivers of the configuration can be tested: a client
// cannot post one.

import { invalidRequest, problem } from '../../api/api-route.ts'
import { errorResponse, problemResponse } from '../../api/response/api-response.ts'
import { defineRoute, type TocsinRoute } from '../../api/tocsin/tocsin-route.ts'
import * as w from '../../api/wire.ts'
import {
  integrationFields,
  integrationLabel,
  integrationName,
  parseIntegrationName,
} from '../../model/integration-name.ts'
import { Counter } from '../../platform/telemetry/instruments.ts'
import type { Contribution, Services } from '../feature.ts'
import { WireReceiverTest, WireTestAttempt } from './schema.ts'

interface Needs
  extends Pick<
    Services,
    'clock' | 'bus' | 'logger' | 'build' | 'network' | 'mail' | 'connections' | 'externalURL' | 'coordinator'
  > {
  readonly options: { readonly receiverTestAllow: readonly string[] }
}

export function receiverTestFeature(needs: Needs): Contribution {
  const tests = new Counter({
    name: 'tocsin_receiver_tests_total',
    help: 'The total number of tests of integrations.',
    labels: ['integration', 'result'],
  })
  return {
    routes: [testRoute(needs)],
    metrics: [tests],
    counts: {
      'receiver tested': ({ integration, error }) =>
        tests.add(1, integration.name, error === undefined ? 'success' : 'failure'),
    },
    logLines: {
      'receiver tested': ({ integration, error, author }) =>
        needs.logger.info('Receiver tested', { ...integrationFields(integration), author, err: error }),
    },
  }
}

/** It runs one test of each receiver at a time. */
function testRoute(needs: Needs): TocsinRoute {
  const running = new Set<string>()
  return defineRoute({
    method: 'POST',
    path: '/receivers/test',
    summary: 'Send a sample alert through a receiver',
    body: WireReceiverTest,
    responses: {
      200: { description: 'The attempts, whether or not they have succeeded', schema: w.list(WireTestAttempt) },
      400: invalidRequest,
      409: problem('The receiver is being tested'),
    },
    async handle({ body, caller }) {
      const receiver = needs.coordinator.rotas.resolve(body.receiver, needs.clock.now())
      const integrations = needs.coordinator.config.receivers.find(({ name }) => name === receiver)?.integrations
      if (integrations === undefined)
        return errorResponse(400, `the configuration has no receiver ${JSON.stringify(receiver)}`)
      if (integrations.length === 0)
        return errorResponse(400, `${receiver} has no integrations, so there is nothing to test`)
      if (running.has(receiver)) return problemResponse(409, `${receiver} is being tested: try again in a moment`)
      running.add(receiver)
      const attempts = await runTest({ ...body, receiver }, needs).finally(() => running.delete(receiver))
      const names = integrations.map(integrationLabel).join(', ')
      if (attempts.length === 0)
        return errorResponse(
          400,
          `${receiver} has no integration ${integrationLabel(parseIntegrationName(body.integration ?? ''))}, only ${names}`,
        )
      for (const own of Map.groupBy(attempts, integrationName).values()) {
        // A resolution that is accepted does not make up for an alert that was sent only in part.
        const { name, index, error } = own.reduce((worst, attempt) => (attempt.error === undefined ? worst : attempt))
        needs.bus.emit({
          type: 'receiver tested',
          integration: { receiver, name, index },
          error,
          author: caller?.identity?.name,
        })
      }
      return { json: attempts }
    },
  })
}

async function runTest(test: WireReceiverTest, needs: Needs): Promise<readonly WireTestAttempt[]> {
  const { restrictedTransports } = await import('./restricted-transports.ts')
  const { testReceiver } = await import('./test-receiver.ts')
  const { clock, build, connections, options, externalURL, coordinator } = needs
  const { network, mail } = connections
    ? restrictedTransports(options.receiverTestAllow, { ...connections, clock, version: build.version })
    : needs
  return testReceiver(test, { network, mail, clock, externalURL: externalURL(), config: coordinator.config })
}
