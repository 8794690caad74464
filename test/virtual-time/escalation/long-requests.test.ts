// Explanations and calendars let other work run while they are computed.

import { expect, onTestFinished, test, vi } from 'vitest'
import { hour, minute } from '../../../src/model/time/instant.ts'
import { TimeBudget } from '../../../src/platform/event-loop/time-budget.ts'
import { ManualClock } from '../../support/manual-clock.ts'
import { scratchDirectory } from '../../support/scratch-directory.ts'
import { virtualApp } from '../../support/virtual-app.ts'

const configuration = `
route: { receiver: first, repeat_interval: 1h, escalate: [{ after: 2h, receiver: rota }] }
receivers:
  - { name: first, webhook_configs: [{ url: 'http://first.invalid' }] }
  - { name: second, webhook_configs: [{ url: 'http://second.invalid' }] }
  - { name: rota, rota: { rotations: [{ from: '2026-01-01 09:00', every: 7d, receivers: [first, second] }] } }
`

async function serverWithAlert() {
  const scratch = await scratchDirectory()
  const clock = new ManualClock()
  const app = await virtualApp([`--config.file=${await scratch.write('am.yml', configuration)}`], { clock })
  onTestFinished(async () => {
    await app.close()
    await scratch[Symbol.asyncDispose]()
  })
  const alerts = [{ labels: { alertname: 'A' }, endsAt: new Date(clock.now() + hour) }]
  await app.server.inject({ method: 'POST', url: '/api/v2/alerts', body: alerts })
  await clock.advance(minute)
  return {
    clock,
    /** Sends a GET while each reading of the clock takes 50 ms, and runs `meanwhile` at each yield. */
    async getSlowly(path: string, meanwhile: (count: number) => unknown = () => {}) {
      let now = clock.now()
      let yields = 0
      using _clock = vi.spyOn(clock, 'now').mockImplementation(() => (now += 50))
      using _budget = vi
        .spyOn(TimeBudget.prototype, 'yield')
        .mockImplementation(async () => void (await meanwhile(++yields)))
      const { statusCode } = await app.server.inject(`/api/tocsin/v1/${path}`)
      return { statusCode, yields }
    },
    async removeReceivers() {
      await scratch.write('am.yml', 'route: { receiver: other }\nreceivers: [{ name: other }]')
      await app.server.inject({ method: 'POST', url: '/-/reload' })
    },
  }
}

const explainPath = (at: number): string => `explain?labels=alertname=A&at=${new Date(at).toISOString()}`

test('a long explanation yields between the flushes that it simulates', async () => {
  const { clock, getSlowly } = await serverWithAlert()
  const { statusCode, yields } = await getSlowly(explainPath(clock.now() + 48 * hour))
  expect(statusCode).toBe(200)
  expect(yields).toBeGreaterThan(40)
})

test.each([1, 2, 4, 8, 12, 16, 20])('an explanation survives a reload at its yield %i', async (when) => {
  const { clock, getSlowly, removeReceivers } = await serverWithAlert()
  const { statusCode, yields } = await getSlowly(
    explainPath(clock.now() + 3 * hour),
    (count) => count === when && removeReceivers(),
  )
  expect(statusCode).toBe(200)
  expect(yields).toBeGreaterThanOrEqual(when)
})

test.each(['json', 'ics'])(
  'the 53 shifts of a year yield while they are listed, and while they are printed as %s',
  async (format) => {
    const { getSlowly } = await serverWithAlert()
    expect((await getSlowly(`shifts?format=${format}`)).yields).toBeGreaterThanOrEqual(2 * 53)
  },
)
