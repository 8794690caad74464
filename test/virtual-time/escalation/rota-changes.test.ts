// What a subscribed calendar, the log and the Status tab show when a rota changes.

import ICAL from 'ical.js'
import { expect, onTestFinished, test } from 'vitest'
import { day, hour } from '../../../src/model/time/instant.ts'
import { ManualClock } from '../../support/manual-clock.ts'
import { scratchDirectory } from '../../support/scratch-directory.ts'
import { config, webhook } from '../../support/timeline/timeline-words.ts'
import { virtualApp } from '../../support/virtual-app.ts'

/** Starts a server on the Wednesday of the rota's third week. */
async function serverWith(members: string, name = 'primary') {
  const yaml = (receivers: string) =>
    config({
      route: { receiver: name },
      receivers: [
        { name, rota: { rotations: [{ from: '2026-01-05 09:00', every: '7d', receivers: [...receivers] }] } },
        ...['a', 'b', 'c', 'd'].map((member) => webhook(member)),
      ],
    })
  const scratch = await scratchDirectory()
  const clock = new ManualClock(Date.parse('2026-01-21T12:00:00Z'))
  const log: string[] = []
  const file = await scratch.write('am.yml', yaml(members))
  const app = await virtualApp([`--config.file=${file}`], { clock, logSink: { write: (line) => void log.push(line) } })
  onTestFinished(async () => {
    await app.close()
    await scratch[Symbol.asyncDispose]()
  })
  const { server } = app
  const feed = async () =>
    (await server.inject(`/api/tocsin/v1/shifts?format=ics&receiver=${encodeURIComponent(name)}`)).body
  return {
    clock,
    log,
    server,
    feed,
    async reload(receivers: string) {
      await scratch.write('am.yml', yaml(receivers))
      await server.inject({ method: 'POST', url: '/-/reload' })
    },
    async events() {
      const events = new ICAL.Component(ICAL.parse(await feed()))
        .getAllSubcomponents('vevent')
        .map((each) => new ICAL.Event(each))
      return events.map(({ uid, sequence, summary, startDate }) => ({
        uid,
        sequence,
        summary,
        start: startDate.toString(),
      }))
    },
    reassigned: async () => (await server.inject('/api/tocsin/v1/operation')).json().reassignedShifts,
  }
}

test('a shift keeps its id, and gets a higher sequence whenever an override or a reload changes it', async () => {
  const { server, events, reload } = await serverWith('abc')
  const nextWeek = async () => (await events()).find(({ start }) => start === '2026-01-26T09:00:00Z')
  const seen = [await nextWeek()]
  const payload = {
    receiver: 'a',
    by: 'b',
    startsAt: '2026-01-26T09:00:00Z',
    endsAt: '2026-02-02T09:00:00Z',
    createdBy: 'b',
  }
  const { id } = (await server.inject({ method: 'POST', url: '/api/tocsin/v1/overrides', payload })).json()
  seen.push(await nextWeek())
  await server.inject({ method: 'DELETE', url: `/api/tocsin/v1/overrides?id=${id}` })
  seen.push(await nextWeek())
  await reload('dbc')
  seen.push(await nextWeek())
  expect(seen.map((event) => event?.summary.slice('primary: '.length))).toEqual(['a', 'b instead of a', 'a', 'd'])
  expect(new Set(seen.map((event) => event?.uid)).size).toBe(1)
  for (const index of [1, 2, 3]) expect(seen[index]?.sequence).toBeGreaterThan(seen[index - 1]?.sequence ?? Number.NaN)
})

test('past shifts stay as they are, from the first rotation on', async () => {
  const { clock, events, reload } = await serverWith('abc')
  const before = await events()
  expect(before.map(({ start }) => start).sort()[0]).toBe('2026-01-05T09:00:00Z')
  await clock.advance(14 * day)
  await reload('abc')
  expect(await events()).toEqual(expect.arrayContaining(before))
})

test('the shift of a single member keeps its id', async () => {
  const { clock, events } = await serverWith('a')
  const [{ uid } = { uid: '' }] = await events()
  await clock.advance(hour)
  expect(await events()).toMatchObject([{ uid }])
})

test('the name of a rota stays text', async () => {
  const { feed, events } = await serverWith('ab', 'db, web; \\n\r\nEND:VCALENDAR')
  expect(await feed()).toContain(String.raw`NAME:On call: db\, web\; \\n\nEND:VCALENDAR`)
  expect((await events())[0]?.summary).toMatch(/^db, web; \\n\nEND:VCALENDAR: [ab]$/)
})

test('a reload that changes who is on call is a warning until the shift ends', async () => {
  const { clock, log, reload, reassigned } = await serverWith('abc')
  const warnings = () => log.filter((line) => line.includes('A reload has changed who is on call now'))
  await reload('dbc')
  expect([warnings(), await reassigned()]).toEqual([[], undefined])
  await reload('bc')
  expect(warnings()).toEqual([expect.stringMatching(/level=WARN.*rota=primary receiver=b previous=c/)])
  expect(await reassigned()).toEqual([{ rota: 'primary', receiver: 'b', previous: 'c' }])
  await clock.advance(5 * day)
  expect(await reassigned()).toBeUndefined()
})

test('the warning goes when the reload is undone', async () => {
  const { clock, reload, reassigned } = await serverWith('abc')
  await reload('bc')
  await clock.advance(hour)
  await reload('abc')
  expect(await reassigned()).toBeUndefined()
})
