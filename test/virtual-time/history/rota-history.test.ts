// The history of a rota has the notifications to its members, although their entries have the member's name.

import { expect, test } from 'vitest'
import type { WireHistory, WireHistorySummary } from '../../../src/features/history/schema.ts'
import { withScriptedServices } from '../../support/scripted-services.ts'
import { webhook } from '../../support/timeline/timeline-words.ts'

const rota = (name: string, receivers: string[]) => ({
  name,
  rota: { rotations: [{ from: '2026-01-05 12:00', every: '1h', receivers }] },
})
const members = [webhook('a'), webhook('b')]
const rotas = ['primary', 'primary-db', '值班 "1"']

async function afterHandover() {
  const server = await withScriptedServices(
    {
      route: {
        receiver: 'a',
        routes: rotas.map((receiver, index) => ({ receiver, match: { alertname: `Alert${index}` } })),
      },
      receivers: [...members, ...rotas.map((name) => rota(name, ['a', 'b']))],
    },
    {},
  )
  await server.fire('Alert0 Alert1 Alert2 AlertDirect')
  await server.until(3700)
  const get = (path: string, receiver: string) =>
    server.call('GET', `/api/tocsin/v1/${path}receiver=${encodeURIComponent(receiver)}`)
  return Object.assign(server, {
    async sentTo(name: string) {
      const { entries }: WireHistory = await get('history?kind=notification sent&', name)
      return entries.map(({ receiver, alerts }) => `${receiver} ${alerts[0]?.labels.alertname}`).sort()
    },
    async summaryOf(name: string) {
      const { integrations }: WireHistorySummary = await get('history/summary?', name)
      return integrations.map(({ receiver, sent }) => `${receiver} ${sent}`).sort()
    },
  })
}

test.each(rotas)('the list and the summary of the rota %s have only its own notifications', async (name) => {
  await using server = await afterHandover()
  const alert = `Alert${rotas.indexOf(name)}`
  expect(await server.sentTo(name)).toEqual([`a ${alert}`, `b ${alert}`])
  expect(await server.summaryOf(name)).toEqual(['a 1', 'b 1'])
})

test("a member's history has all of its rotas", async () => {
  await using server = await afterHandover()
  expect(await server.sentTo('a')).toEqual(['a Alert0', 'a Alert1', 'a Alert2', 'a AlertDirect'])
  expect(await server.summaryOf('a')).toEqual(['a 4'])
})

test('a rota that a reload has removed keeps its history', async () => {
  await using server = await afterHandover()
  await server.reload({ route: { receiver: 'a' }, receivers: members })
  expect(await server.sentTo('primary')).toEqual(['a Alert0', 'b Alert0'])
})
