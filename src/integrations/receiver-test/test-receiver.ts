// Tests the integrations of a receiver at the same time.

import { randomUUID } from 'node:crypto'
import type { Clock } from '../../event-loop/clock.ts'
import type { WireReceiverTest, WireTestAttempt } from '../../features/receiver-test/schema.ts'
import { integrationName } from '../../model/integration-name.ts'
import type { TemplateSet } from '../../template/template-set.ts'
import type { IntegrationConfig } from '../integration.ts'
import { rendererFactory } from '../rendering/renderers.ts'
import type { Transports } from './restricted-transports.ts'
import { testIntegration } from './test-integration.ts'

interface TestContext extends Transports {
  readonly clock: Clock
  readonly externalURL: string
  readonly config: {
    readonly templateSet: TemplateSet
    readonly receivers: readonly { readonly name: string; readonly integrations: readonly IntegrationConfig[] }[]
  }
}

/** Returns the attempts in the order of the integrations, and closes the transports. No route needs to refer to the receiver. */
export async function testReceiver(
  test: WireReceiverTest,
  { config, ...context }: TestContext,
): Promise<readonly WireTestAttempt[]> {
  const all = config.receivers.find(({ name }) => name === test.receiver)?.integrations ?? []
  const entries = all.filter(
    ({ name, index }) => !test.integration || test.integration === integrationName({ name, index }),
  )
  const createRenderers = rendererFactory(config.templateSet)
  const attempts = await Promise.all(
    entries.map((entry) => {
      const sample = { ...test, id: randomUUID(), now: context.clock.now() }
      return testIntegration(entry, { ...context, createRenderers, sample })
    }),
  )
  await context.mail.close?.()
  return attempts.flat()
}
