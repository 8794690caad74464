// Sends to every vendor what the real Alertmanager was recorded to send (record-integrations.ts), over real
// connections, and compares the requests.

import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { buildIntegration, type IntegrationConfig } from '../../../src/integrations/integration.ts'
import type { DeliveryData } from '../../../src/model/notification.ts'
import { SystemClock } from '../../../src/platform/event-loop/clock.ts'
import { HttpNetwork } from '../../../src/platform/network/http-client/http-network.ts'
import { bareContext } from '../../support/integrations/bare-context.ts'
import { defaultRenderers } from '../../support/integrations/default-renderers.ts'
import { vendorServer } from '../../support/integrations/vendor-server.ts'
import { parseConfig } from '../../support/parse-config.ts'
import { postedDeliveries } from '../../support/posted-alerts.ts'
import { vendorCases } from './cases/all.ts'
import {
  type CaseAddresses,
  configurationFor,
  externalURL,
  firing,
  type IntegrationCase,
  type IntegrationRecording,
  plain,
  receiverName,
  type VendorCases,
} from './cases/integration-case.ts'

/** More attempts than any case needs until it succeeds. */
const mostAttempts = 5

describe.each(vendorCases.map((vendor) => [vendor.vendor, vendor] as const))('%s', (name, vendor) => {
  const path = join(import.meta.dirname, `${name}.json`)
  const recording = JSON.parse(readFileSync(path, 'utf8')) as IntegrationRecording

  test('the recording has every case that there is now', () => {
    expect(Object.keys(recording.cases)).toEqual(vendor.cases.map((one) => one.name))
  })

  for (const one of vendor.cases)
    test(one.name, async () => {
      const recorded = recording.cases[one.name] ?? []
      await using server = await vendorServer(vendor, { ...one, responses: one.ours?.responses ?? one.responses ?? [] })
      await sendAll(vendor, one, server.addresses)
      if (one.repair) return expect(server.requests()).toEqual(await requestsAfterRepair(vendor, one, one.repair))
      const expected = one.ours?.requests(recorded) ?? recorded
      expect(server.requests()).toEqual(vendor.ours?.requests(expected, one) ?? expected)
    })
})

async function requestsAfterRepair(
  vendor: VendorCases,
  one: IntegrationCase,
  [mistake, replacement]: NonNullable<IntegrationCase['repair']>,
) {
  const config = one.config.replaceAll(mistake, replacement)
  expect(config).not.toBe(one.config)
  await using server = await vendorServer(vendor, one)
  await sendAll(vendor, { ...one, config }, server.addresses)
  expect(server.requests()).not.toEqual([])
  return server.requests()
}

/** Sends every step until it is taken or given up, handing on what the integration remembers. */
async function sendAll(vendor: VendorCases, one: IntegrationCase, addresses: CaseAddresses): Promise<void> {
  const entry = entryOf(vendor, one, addresses)
  const clock = new SystemClock()
  const integration = buildIntegration(entry, {
    ...bareContext,
    externalURL,
    clock,
    network: new HttpNetwork({ clock, version: '0.0.0', environment: {} }),
    ...defaultRenderers(),
  })
  const deliveries = postedDeliveries({
    receiver: receiverName(one),
    label: one.name,
    groupBy: one.groupBy ?? ['alertname'],
    sendResolved: entry.sendResolved,
    steps: one.steps ?? [firing(plain)],
  })
  let data: DeliveryData | undefined
  try {
    for (const delivery of deliveries) {
      if (delivery.reason === 'first notification') data = undefined
      for (let attempts = 0; attempts < mostAttempts; attempts++) {
        const previous = data === undefined ? {} : { previous: data }
        const result = await integration.send({ ...delivery, ...previous }, new AbortController().signal)
        if (result.sent) data = result.data ?? data
        if (result.sent || !result.retry) break
      }
    }
  } finally {
    await integration.close()
  }
}

/** The entry as the configuration gives it, with what `global` fills in. */
function entryOf(vendor: VendorCases, one: IntegrationCase, addresses: CaseAddresses): IntegrationConfig {
  const text = configurationFor(vendor.vendor, [{ one, addresses }])
  const { receivers } = parseConfig(text, { file: 'alertmanager.yml', mode: 'fallback' })
  const entry = receivers.find((receiver) => receiver.name === receiverName(one))?.integrations[0]
  if (entry === undefined) throw new Error(`${vendor.vendor}: ${one.name} has no integration`)
  return entry
}
